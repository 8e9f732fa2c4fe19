/** Starts a team for each subject, and lets the teams take turns in some trials. */
import { chosenOf } from "../builds.ts"
import { now } from "../clock.ts"
import { askAll, saveProfiles } from "../cluster/workers.ts"
import { orderOf } from "../rounds.ts"
import type { Samples } from "../samples.ts"
import type { RunContext } from "../section.ts"
import { obstacleTo, versionOf } from "./brokers.ts"
import { type Subject, subjects } from "./subjects.ts"
import { type Shape, Team } from "./team.ts"
import type { Trial } from "./trials.ts"

interface Plan {
  readonly title: string
  readonly subjects: ReadonlyArray<Subject>
  readonly shape: Shape
  readonly trials: ReadonlyArray<Trial>
}

/** The subjects that can be measured here. It reports the others. */
export const available = (context: RunContext, all = subjects): ReadonlyArray<Subject> =>
  chosenOf(all, context, ({ name }) => name.startsWith("gc-"))
    .filter(({ rival }) => context.published || !rival)
    .filter((subject) => {
      const obstacle = subject.broker && obstacleTo(subject.broker)
      if (obstacle !== undefined) context.progress(`skipping ${subject.name}, because ${obstacle}`)
      return obstacle === undefined
    })

const sample = async (team: Team, { figures, run, what }: Trial, millis: number, samples: Samples): Promise<void> => {
  const { broker, name } = team.subject
  const version = broker && versionOf(broker)
  const writesBefore = await team.writes()
  const before = await team.cpu()
  const start = now()
  const result = await run(team, millis)
  const seconds = (now() - start) / 1_000
  const after = await team.cpu()
  const writes = (await team.writes()) - writesBefore
  const cpu = {
    publisher: after.publisher - before.publisher,
    subscribers: after.subscribers - before.subscribers,
    broker: after.broker - before.broker
  }
  for (const [unit, value] of Object.entries(figures(team, { ...result, seconds, writes }, cpu))) {
    samples.add(name, what, unit, value, version)
  }
}

const measure = async (
  context: RunContext,
  { title, trials }: Plan,
  teams: ReadonlyArray<Team>,
  samples: Samples
): Promise<void> => {
  const { cpuProf, progress, quick, rounds } = context
  const scale = quick ? 0.2 : 1
  // The subjects take turns in each trial, so that the two figures of a ratio are measured at nearly the same time.
  const inTurn = async (step: string, round: number, use: (team: Team, trial: Trial) => Promise<unknown>) => {
    progress(`${title}: ${step}`)
    for (const trial of trials) {
      for (const team of orderOf(teams, round)) if (team.subject.measures.includes(trial.kind)) await use(team, trial)
    }
  }
  await inTurn("warm-up", 1, (team, { run, warmUp }) => run(team, warmUp * scale))
  for (let round = 1; round <= rounds; round++) {
    await inTurn(`round ${round}`, round, (team, trial) => sample(team, trial, trial.millis * scale, samples))
  }
  if (cpuProf === undefined) return
  // The profiler slows the processes down, so it gets a round of its own.
  await inTurn("profiles", 1, async (team, { millis, run, what }) => {
    await askAll(team.processes, { order: "startProfile" })
    await run(team, 3 * millis * scale)
    await saveProfiles(team.processes, cpuProf, `${team.subject.name} ${what}`)
  })
}

export const measureTeams = async (context: RunContext, plan: Plan, samples: Samples): Promise<void> => {
  const { published, signal } = context
  const teams: Array<Team> = []
  const killAll = () => Promise.all(teams.map((team) => team.kill()))
  const abort = (): void => void killAll()
  signal.addEventListener("abort", abort)
  try {
    for (const subject of plan.subjects) {
      signal.throwIfAborted()
      const team = new Team(subject, plan.shape, published)
      teams.push(team)
      await team.connect()
    }
    if (teams.length > 0) await measure(context, plan, teams, samples)
  } finally {
    signal.removeEventListener("abort", abort)
    await killAll()
  }
}
