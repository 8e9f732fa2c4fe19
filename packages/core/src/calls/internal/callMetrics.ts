import { counter } from "../../metrics/NodeMetric.ts"
import type { FeatureNode } from "../../cluster/internal/extension/privateParts.ts"
import type { CallCounts } from "./callCounts.ts"

const outcomes = ["answered", "failed", "cancelled", "unserved"] as const

const calls = counter({
  name: "gc_calls_total",
  description: 'Calls, by the attributes "name" and "outcome": answered, failed, cancelled or unserved',
  values: { outcome: outcomes }
})
const notHeld = counter({
  name: "gc_calls_not_held_total",
  description: 'Calls and streams that this node made to a key of a registry that nobody held, by the attribute "name"'
})
const seconds = counter({
  name: "gc_call_seconds_total",
  description: 'Seconds that handlers took until their answer or its first part, by the attribute "name"'
})

/** The maximum number of call names that get their own metrics. All further names are counted together as "other". */
const maxNames = 128

/**
 * Reading the clock twice takes 2% of a quick call. After this many calls to a name within a second, only one in
 * `timingInterval` is therefore timed, and stands for the others. The interval is a prime, so that it doesn't follow
 * the rhythm of batches.
 */
const maxTimedCalls = 1_000
const timingInterval = 17

/** What the log says about each kind of failure. These aren't warnings, because the app is told of each one. */
const failureTexts = {
  failed: "failed on this node, and its caller has received the error",
  cancelled: "was cancelled or timed out before this node had answered it",
  unserved: "that this node made has reached no handler"
}

/** The name under which `@gc/effect-cluster` carries the calls to all entities. */
export const entityCalls = "rpc.effect-cluster"

/** Calls to entities fail whenever shards move, and are then repeated without their callers noticing. */
export const failureLevelOf = (name: string): "Debug" | "Info" => (name === entityCalls ? "Debug" : "Info")

/** The running totals of the calls to one name. */
export class Tally {
  answered = 0
  failed = 0
  cancelled = 0
  unserved = 0
  notHeld = 0
  running = 0
  /** The total time that the handlers have taken, in milliseconds. */
  time = 0
  /** The calls that have begun in this second. */
  recent = 0
  /** The latest request of this second that didn't match the server's schema. */
  mismatch: { readonly peer: string; readonly detail: string } | undefined = undefined

  /** Notes that a call has begun. Returns the number of calls that its time stands for, which is 0 if it isn't timed. */
  begin(): number {
    this.running++
    if (++this.recent <= maxTimedCalls) return 1
    return this.recent % timingInterval === 0 ? timingInterval : 0
  }
}

/** Counts calls in plain fields, because updating a metric costs more than a call. */
export class CallMetrics {
  readonly #node: FeatureNode
  readonly #rows = new Map<string, { readonly now: Tally; readonly reported: Tally }>()

  constructor(node: FeatureNode, isServed: (name: string) => boolean) {
    this.#node = node
    node.tools.addRows("calls", (): ReadonlyArray<CallCounts> =>
      Array.from(this.#rows, ([name, { now }]) => {
        const { answered, cancelled, failed, running, unserved } = now
        const time = Math.round(now.time * 1_000) / 1_000
        return {
          name,
          isServed: isServed(name),
          answered,
          failed,
          cancelled,
          unserved,
          running,
          time,
          ...(now.notHeld > 0 && { notHeld: now.notHeld })
        }
      })
    )
  }

  tallyOf(given: string): Tally {
    const name = this.#rows.has(given) || this.#rows.size < maxNames ? given : "other"
    let row = this.#rows.get(name)
    if (row === undefined) {
      this.#rows.set(name, (row = { now: new Tally(), reported: new Tally() }))
      for (const metric of [calls, seconds]) metric.start(this.#node.context, { name })
    }
    return row.now
  }

  #logFailure(name: string, outcome: keyof typeof failureTexts, tally: Tally): void {
    const { log } = this.#node
    if (outcome === "failed" && tally.mismatch !== undefined) {
      const text = `rejected a call to ${name}, because it does not match the schema on this node; use compatible schemas on both nodes`
      log("Warn", `mismatch ${name}`, text, tally.mismatch)
      tally.mismatch = undefined
    } else
      log(failureLevelOf(name), `${outcome} ${name}`, `a call to ${name} ${failureTexts[outcome]}`, {
        total: tally[outcome]
      })
  }

  /** Copies the totals to the metrics, and logs new failures. It runs each second, and when the node ends. */
  report(): void {
    const { context } = this.#node
    for (const [name, { now, reported }] of this.#rows) {
      now.recent = 0
      for (const outcome of outcomes) {
        if (now[outcome] === reported[outcome]) continue
        calls.add(context, now[outcome] - reported[outcome], { name, outcome })
        reported[outcome] = now[outcome]
        if (outcome !== "answered") this.#logFailure(name, outcome, now)
      }
      if (now.notHeld > reported.notHeld) notHeld.add(context, now.notHeld - reported.notHeld, { name })
      reported.notHeld = now.notHeld
      if (now.time === reported.time) continue
      seconds.add(context, (now.time - reported.time) / 1_000, { name })
      reported.time = now.time
    }
  }
}
