import { assert, it } from "@effect/vitest"
import * as Peer from "@gc/core/Peer"
import * as Presence from "@gc/core/Presence"
import * as Effect from "effect/Effect"
import * as Schema from "effect/Schema"
import * as TestClock from "effect/testing/TestClock"
import { nameOf, on, openBytes } from "../support/channels.ts"
import { unreliable } from "../support/unreliable.ts"
import { addressOf, makeWorld } from "../support/world.ts"

/** Two nodes dial each other, and `a` publishes at some moment. Returns whether `b` has the entry in the end. */
const arrives = Effect.fnUntraced(function* (seed: number, dialAt: number, publishAt: number) {
  const world = yield* makeWorld({ seed, latency: "10 millis", jitter: "20 millis" })
  const a = yield* world.start("a")
  const b = yield* world.start("b")
  const read = yield* on(b, Presence.make("online", Schema.Null))
  const publish = Effect.flatMap(on(a, Presence.make("online", Schema.Null)), (own) => own.publish("ada", null))
  const at = <A, E, R>(millis: number, effect: Effect.Effect<A, E, R>) =>
    Effect.forkScoped(Effect.delay(effect, millis))
  yield* at(30, a.cluster.connect(Peer.fromAddress(addressOf(b.host))))
  yield* at(dialAt, b.cluster.connect(Peer.fromAddress(addressOf(a.host))))
  yield* at(publishAt, publish)
  yield* TestClock.adjust("2 seconds")
  const has = (yield* read.get("ada")).length === 1
  yield* Effect.forkScoped(Effect.all([a.stop, b.stop]))
  yield* TestClock.adjust("1 second")
  return has
}, Effect.scoped)

// With these seeds and times, `a` publishes after its first link has ended, and before the first frame of the second one arrives.
it.effect.each([
  { seed: 90, dialAt: 30, publishAt: 170 },
  { seed: 119, dialAt: 53, publishAt: 187 },
  { seed: 266, dialAt: 2, publishAt: 178 },
  { seed: 331, dialAt: 37, publishAt: 183 }
])("a presence that opens while a link is replaced reaches its reader, seed $seed", ({ dialAt, publishAt, seed }) =>
  Effect.map(arrives(seed, dialAt, publishAt), (has) => assert.isTrue(has))
)

it.effect.each([5, 15, 25, 30, 35, 40, 60])(
  "a reset that loses a message makes each node send its map once, with a latency of %i ms",
  (latency) =>
    Effect.gen(function* () {
      const { network, start } = yield* makeWorld({ latency })
      const startNode = Effect.fnUntraced(function* (host: string, peer: string) {
        const { ends, transport } = unreliable(
          network.transport(host, { port: 4370 }),
          network.clock(host),
          () => () => 0
        )
        // Only one node's dials get through, because a spare link would end with a break of its own.
        const dial = host === "a" ? transport.dial : () => Effect.never
        const node = yield* start(host, { transport: { ...transport, dial }, peers: [peer] })
        const presence = yield* on(node, Presence.make("online", Schema.Null))
        yield* presence.publish("ada", null)
        const countMaps = () =>
          ends.flatMap(({ reads }) => reads).filter(({ frame }) => Buffer.from(frame).includes("ada")).length
        return { channel: yield* openBytes(node), countMaps, node }
      })
      const [a, b] = [yield* startNode("a", "b"), yield* startNode("b", "a")]
      yield* TestClock.adjust("8 seconds")
      const before = [a.countMaps(), b.countMaps()]
      yield* a.channel.send(nameOf(b.node), Uint8Array.of(1))
      yield* b.channel.send(nameOf(a.node), Uint8Array.of(1))
      yield* TestClock.adjust(1)
      yield* network.cut("a", "b")
      yield* TestClock.adjust("5 seconds")
      const after = [a.countMaps(), b.countMaps()]
      yield* Effect.forkScoped(Effect.all([a.node.stop, b.node.stop]))
      yield* TestClock.adjust("1 second")
      assert.deepStrictEqual(
        after,
        before.map((count) => count + 1)
      )
    })
)
