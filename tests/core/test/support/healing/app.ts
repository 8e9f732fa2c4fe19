import { Call, callsOf, type Failure } from "@gc/core/unstable/Calls"
import { participate } from "@gc/core/unstable/Features"
import * as Topics from "@gc/core/Topics"
import type { TopicLedger } from "@gc/harness/TopicLedger"
import * as Effect from "effect/Effect"
import * as Schema from "effect/Schema"
import * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import { on } from "../channels.ts"
import { follow, held, openNumbers } from "../presences.ts"
import type { TestNode } from "../world.ts"

export const job = "report"

const topic = "news"

/** A call that its server answers with its own name and the request. */
class Echo extends Call {
  /** `answered`, or what went wrong. It must get exactly one entry. */
  readonly ends: Array<string> = []

  onAnswer(_first: number, body: Uint8Array): boolean {
    this.ends.push(Buffer.from(body).toString() === `${this.target} ${String(this.body)}` ? "answered" : "wrong")
    return true
  }

  onFailure({ reason }: Failure): void {
    this.ends.push(reason)
  }
}

/** Starts what every node runs: a candidate, a presence, a procedure and a subscription. */
export const startApp = Effect.fnUntraced(function* (node: TestNode, ledger: TopicLedger) {
  const { name } = node.cluster.self
  const scope = yield* Effect.scope
  const fork = (effect: Effect.Effect<unknown, unknown>) =>
    Effect.forkScoped(Effect.ignoreCause(effect, { log: "Error" }), { startImmediately: true })

  const leader = yield* on(node, participate(job, {}))
  const terms = { begun: 0, ended: 0 }
  const term = Effect.acquireRelease(
    Effect.sync(() => terms.begun++),
    () => Effect.sync(() => terms.ended++)
  )
  // The terms have to follow the election, which is what heals, so they skip the pauses after crashes.
  yield* fork(leader.runUnguarded(Effect.scoped(Effect.andThen(term, Effect.never))))

  const presence = yield* openNumbers(node)
  const changes = yield* follow(presence)
  const entries = new Map<string, { readonly value: number; readonly end: Effect.Effect<void> }>()
  /** Sets an entry of the presence, or removes it. */
  const write = Effect.fnUntraced(
    function* (key: string, value: number | undefined) {
      const before = entries.get(key)
      if (value === undefined) entries.delete(key)
      else entries.set(key, { value, end: (yield* held(presence.publish(key, value))).end })
      if (before !== undefined) yield* before.end
    },
    Scope.provide(scope),
    Effect.uninterruptible
  )

  const engine = yield* callsOf(node.cluster)
  yield* engine.serve("test.echo", (served, body) => served.answer(0, `${name} ${Buffer.from(body).toString()}`))
  const calls: Array<Echo> = []
  const call = (host: string): Echo => {
    const echo = new Echo("test.echo", `${host}@${host}`, `${name} ${calls.length}`, false)
    calls.push(echo)
    engine.start(echo)
    return echo
  }

  const topics = yield* on(node, Topics.make("events", Schema.Finite))
  const publisher = { name }
  const publish = Effect.suspend(() => topics.publish(topic, ledger.publish(publisher, topic)))
  const { onGap, onMessage, onReady, record: received } = ledger.subscribe(topic)
  const reading = Effect.flatMap(topics.subscribe(topic), (events) => {
    onReady()
    return Stream.runForEach(events, (event) =>
      Effect.sync(() => (event._tag === "Gap" ? onGap(event.from) : onMessage(event.message)))
    )
  })
  yield* fork(Effect.scoped(reading))

  return { node, leader, terms, presence, changes, entries, write, calls, call, publisher, publish, received }
})

export type App = Effect.Success<ReturnType<typeof startApp>>
