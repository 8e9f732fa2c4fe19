import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import { Discovery, make } from "@gc/core/Discovery"
import * as Peer from "@gc/core/Peer"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { vi } from "vitest"
import type { Entrance } from "../src/internal/cluster/entrance.ts"
import { reach } from "../src/internal/cluster/reach.ts"

const peerAt = (host: string): Peer.Peer => Peer.fromAddress(Address.make("tcp", host, 4370))

const [running, stopped] = [peerAt("running"), peerAt("stopped")]

const diagnose = (peer: Peer.Peer) =>
  Effect.succeed(
    peer === running
      ? { ok: true, node: { name: "b@web" }, steps: [] }
      : { ok: false, peer: Peer.format(peer), steps: [{ ok: false, step: "connect", detail: "refused" }] }
  )

/** Reaches a node in a cluster whose discovery lists the running one, and returns what was written to stderr. */
const stderrOf = Effect.fnUntraced(function* (first: Peer.Peer, via?: Peer.Peer) {
  const source = { name: "static", looks: () => Stream.make({ _tag: "Peers", peers: [running] }) }
  const discoveries = [{ key: "static", layer: Layer.succeed(Discovery, source as never) }]
  const entrance = { configuration: { discoveries }, observer: { diagnose }, first: [first], via }
  const write = yield* Effect.acquireRelease(
    Effect.sync(() => vi.spyOn(process.stderr, "write").mockReturnValue(true)),
    (spy) => Effect.sync(() => spy.mockRestore())
  )
  assert.strictEqual((yield* reach(entrance as unknown as Entrance)).peer, running)
  return write.mock.calls.join("")
}, Effect.scoped)

/** Returns the error of a search with one source that listens for beacons. */
const errorWith = Effect.fnUntraced(function* (lookups: Stream.Stream<never>) {
  const layer = Layer.succeed(Discovery, make({ name: "gossip", looks: () => lookups }))
  const entrance = { configuration: { discoveries: [{ key: "gossip", layer }] }, first: [] }
  const search = yield* Effect.forkChild(Effect.flip(reach(entrance as unknown as Entrance)))
  while (search.pollUnsafe() === undefined) yield* TestClock.adjust("100 millis")
  return (yield* Fiber.join(search)).message
})

describe("reach", () => {
  it.effect("doesn't blame a source that was still listening when the time ran out", () =>
    Effect.gen(function* () {
      assert.strictEqual(yield* errorWith(Stream.callback(() => Effect.never)), yield* errorWith(Stream.empty))
      assert.include(yield* errorWith(Stream.fromEffect(Effect.interrupt)), "gossip")
    })
  )

  it.effect("only warns if it asks another node than the one in --via", () =>
    Effect.gen(function* () {
      assert.match(yield* stderrOf(stopped, stopped), /^warning: asking b@web, .*--via.*\n.*stopped:4370.*refused\n$/)
      assert.strictEqual(yield* stderrOf(running, running), "")
      assert.strictEqual(yield* stderrOf(stopped), "")
    })
  )
})
