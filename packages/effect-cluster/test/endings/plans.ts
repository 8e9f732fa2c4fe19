/** Generates workflows from a seed. Their faults are aimed at moments of a workflow, because random times hardly ever hit one. */
import type { Moment } from "./history.ts"
import { calm, databaseFaults, diceOf, type Event, type Situation, times } from "./situation.ts"

export interface Step {
  /** A `child` works and a `sleeper` suspends. A `subscription` is a detached workflow, which runs until it is cancelled. */
  readonly kind: "activity" | "timer" | "deferred" | "child" | "sleeper" | "subscription"
  readonly takes: number
  /** What its compensation is. With `nested`, that is an activity inside an activity. */
  readonly undo?: "effect" | "activity" | "nested" | "child" | "sleeper" | "interrupt" | undefined
}

/** Chooses the first moment of this kind, in the given step or in any. */
export type Aim = Pick<Moment, "what" | "step">

export interface Plan {
  /** The steps of one stage run at once. The activity `last` follows the stages. */
  readonly stages: ReadonlyArray<ReadonlyArray<Step>>
  readonly fails?: boolean | undefined
  readonly finalizer?: "effect" | "activity" | undefined
  /** With `failing`, an activity after each stage looks for the cancellation. */
  readonly cancel?: (Aim & { readonly by: "interrupt" | "failing"; readonly after: number }) | undefined
  /** The time of these events counts from their moment, and they strike the node of that moment. */
  readonly events?: ReadonlyArray<Aim & Event> | undefined
}

/** Names each step after its stage, and its place in that stage. */
export const namedStages = ({ stages }: Plan) =>
  stages.map((steps, stage) => steps.map((step, place) => ({ ...step, name: `${stage}.${place}` })))

export const generateWorkflows = (seed: number): Situation => {
  const { below, chance, pick } = diceOf(`workflows ${seed}`)
  const databaseLatency = pick([0, 2, 10])
  const step = (): Step => {
    const kind = pick(["activity", "activity", "activity", "timer", "deferred", "child", "sleeper", "subscription"])
    const undo = pick([undefined, "effect", "effect", "activity", "activity", "child", pick(["nested", "sleeper"])])
    return { kind, takes: pick([20, 300, 1_000, 3_000]), undo: kind === "subscription" ? "interrupt" : undo }
  }
  const event = (at: number): Event => {
    const fault = pick(["refuse", "refuse", "stop", "join", pick(["kill", "stopAll", "cut", ...databaseFaults])])
    return { at, fault, lasts: chance(0.05) ? 45_000 : pick([500, 2_000, 3_000, 3_000]), isForAll: chance(0.7) }
  }
  const plan = (hasEvents: boolean): Plan => {
    const stages = times(1 + below(3), () => times(pick([1, 1, 1, 2, 3]), step))
    const inStep = (): Aim => ({
      what: pick(["start", "start", "finish"]),
      step: chance(0.3) ? "last" : `${below(stages.length)}.0`
    })
    const fails = chance(0.4)
    const by = pick([undefined, undefined, "interrupt", "interrupt", "interrupt", "failing"])
    const suspends = stages.flat().some(({ kind }) => ["timer", "deferred", "sleeper"].includes(kind))
    const aim = pick<Aim>([
      inStep(),
      { what: "end" },
      ...(suspends ? ([{ what: "suspension" }, { what: "suspension" }, { what: "replay" }] as const) : []),
      ...(by === "interrupt" ? ([{ what: "cancellation" }, { what: "cancellation" }] as const) : []),
      ...(fails || by !== undefined ? ([{ what: "undoing" }] as const) : [])
    ])
    const first = { ...aim, ...event(pick([0, 0, below(30), below(300)])) }
    const second = chance(0.5)
      ? { ...aim, ...event(first.at + below(pick([30, 300, 2_500]))) }
      : { what: pick(["replay", "suspension"]), ...event(pick([0, below(30)])) }
    const outage = { fault: "refuse", isForAll: true } as const
    const events = pick<Plan["events"]>([
      [first],
      [first],
      [first, second],
      [first, second],
      // Chance rarely stops a node during a long outage, or begins an outage between two statements of the next owner.
      [
        { ...first, ...outage, lasts: 45_000 },
        { ...first, at: first.at + below(2_500), fault: "stop" }
      ],
      [
        { what: "start", step: "last", at: 100, fault: "kill" },
        { ...outage, what: "takeover", at: (stages.length + 1 + below(3)) * databaseLatency + 1, lasts: 3_000 }
      ]
    ])
    return {
      stages,
      fails,
      finalizer: pick([undefined, undefined, "effect", "activity"]),
      cancel: by && { ...inStep(), by, after: pick([0, 0, 100]) },
      events: hasEvents ? events : []
    }
  }
  // A fault excuses some missing compensations, so some situations have none.
  const isCalm = chance(0.15)
  return {
    ...calm,
    seed,
    runners: pick([1, 1, 2]),
    databaseLatency,
    // Timers wait for a poll, and virtual time isn't free.
    config: chance(0.8) ? { entityMessagePollInterval: 1_000, refreshAssignmentsInterval: 250 } : {},
    plans: times(1 + below(2), (index) => plan(!isCalm && (index === 0 || chance(0.3))))
  }
}
