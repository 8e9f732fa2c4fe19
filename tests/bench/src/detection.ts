/** Forms clusters of ten processes, kills, stops and adds nodes, and measures when all others see it. */
import { now } from "./clock.ts"
import { chosen, type Subject, gc, libp2p, moleculer, raw } from "./cluster/subjects.ts"
import { ProcessGroup, type Process } from "./cluster/processes.ts"
import { limitRemark, Samples } from "./samples.ts"
import { formationRatios } from "./formation.ts"
import { valueOf, ratioOf } from "./report/statistics.ts"
import { roundsOf, schedule } from "./rounds.ts"
import { atLeast, atMost, type Ratio, type RunContext, type RunSection, type Target } from "./section.ts"
import { formationLabel, killLabel, units } from "./labels.ts"

/** The number of nodes at each fault. */
const size = 10

/** The timeouts for the formation and for each change, in milliseconds. */
const [formationTimeout, limit] = [40_000, 16_000]

const joined = `one joins ${size - 1}, until each sees all`
const killed = killLabel(size)
const stopped = `SIGSTOP of one of ${size}, until all others see it`
const left = `one of ${size} leaves, until all others see it`

interface Fault {
  readonly what: string
  readonly inject: (victim: Process) => void
}

const crash: Fault = { what: killed, inject: (victim) => victim.signal("SIGKILL") }
const leave: Fault = { what: left, inject: (victim) => victim.dismiss() }
const freeze: Fault = { what: stopped, inject: (victim) => victim.signal("SIGSTOP") }

/** Forms a cluster and injects faults. After each fault except the last one, a node joins. */
const runFaults = (
  { progress, published, signal }: RunContext,
  subject: Subject,
  faults: ReadonlyArray<Fault>,
  samples: Samples
): Promise<void> => {
  const { name } = subject
  const nodes = Array.from({ length: size - 1 + faults.length }, () => 1)
  return ProcessGroup.use({ contestant: subject, nodes, published, signal }, async (group) => {
    const later = group.processes.slice(size)
    let present = group.processes.slice(0, size)
    const startedAt = group.start(present)
    const formed = await group.sees(present, { up: present }, formationTimeout)
    samples.addTime(
      name,
      formationLabel(size),
      units.fromStart,
      formed === undefined ? undefined : formed - startedAt,
      formationTimeout
    )
    if (formed === undefined) return progress(`detection: ${name} did not form a cluster, and skips this round`)
    for (const [index, { inject, what }] of faults.entries()) {
      const [victim, ...others] = present as [Process, ...Array<Process>]
      const at = now()
      inject(victim)
      const seenAt = await group.sees(others, { gone: [victim] }, limit)
      samples.addTime(name, what, "ms", seenAt === undefined ? undefined : seenAt - at, limit)
      const newcomer = later[index]
      if (newcomer === undefined) return
      present = [...others, newcomer]
      const joinedAt = group.start([newcomer])
      const seen = await group.sees(present, { up: present }, limit)
      samples.addTime(name, joined, "ms", seen === undefined ? undefined : seen - joinedAt, limit)
    }
  })
}

const ratiosOf = (samples: Samples): ReadonlyArray<Ratio> => {
  const of = ({ name }: Subject, what: string) => samples.of(name, what, "ms")
  const compare = (what: string, target?: Target): ReadonlyArray<Ratio> =>
    [moleculer, libp2p].flatMap((rival) => {
      const pair = [of(rival, what), of(gc, what)] as const
      const text = { what, likeForLike: `each with its defaults${limitRemark(...pair)}` }
      return ratioOf(...pair, { ...text, ...(target !== undefined && { target }) })
    })
  const likeForLike = "the time in milliseconds"
  return [
    ...formationRatios(samples, size),
    ...valueOf(of(gc, killed), { what: killed, target: atMost(50), likeForLike }),
    ...compare(killed, atLeast(1)),
    ...valueOf(of(gc, stopped), { what: stopped, target: atMost(6_600), likeForLike }),
    ...compare(stopped),
    ...compare(left),
    ...compare(joined),
    ...ratioOf(of(gc, joined), of(raw, joined), {
      what: joined,
      likeForLike: "not alike: the bare mesh has no membership"
    })
  ]
}

export const detection: RunSection = async (context) => {
  const { progress, quick } = context
  const samples = new Samples("detection")
  const all = chosen(context).filter(({ rival }) => !quick || !rival)
  for (const [round, subject] of schedule(all, ({ rival }) => roundsOf(context, rival ? 1 : 3))) {
    progress(`detection: ${subject.name}, round ${round}`)
    // A bare mesh ignores missing heartbeats, so it cannot detect a stopped process. Detection is slow and varies little: one round is enough.
    const isStopped = !quick && subject !== raw && (round === 1 || context.against !== undefined)
    const faults = isStopped ? [crash, leave, freeze] : [crash, leave]
    await runFaults(context, subject, faults, samples)
  }
  return { name: "detection", measurements: samples.measurements, ratios: ratiosOf(samples) }
}
