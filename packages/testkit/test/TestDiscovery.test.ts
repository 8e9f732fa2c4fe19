import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import * as Peer from "@gc/core/Peer"
import { nodeContext } from "@gc/harness/discovery"
import { TestDiscovery } from "@gc/testkit"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Stream from "effect/Stream"

const [a, b] = [1, 2].map((port) => Peer.fromAddress(Address.make("memory", "a", port))) as [Peer.Peer, Peer.Peer]

const context = nodeContext("a@a", [], { cluster: "c" })

/** Runs the source for a node, and collects its lookups as strings. */
const listen = (discovery: TestDiscovery.TestDiscovery) =>
  discovery.source.looks(context).pipe(
    Stream.map((lookup) =>
      lookup._tag === "Peers"
        ? lookup.peers.map(Peer.format).join()
        : `${lookup.error.source}: ${lookup.error.reason._tag}`
    ),
    Stream.runCollect,
    Effect.forkChild
  )

describe("TestDiscovery", () => {
  it.effect("emits each lookup that the test sets to every node that runs the source", () =>
    Effect.gen(function* () {
      const discovery = yield* TestDiscovery.make()
      const nodes = [yield* listen(discovery), yield* listen(discovery)]
      yield* discovery.awaitRunning(2)
      assert.lengthOf(yield* discovery.running, 2)
      yield* discovery.set([a])
      yield* discovery.fail("no answer")
      yield* discovery.set([a, b])
      yield* discovery.end
      for (const node of nodes) {
        const [first, second, third, ...rest] = yield* Fiber.join(node)
        assert.deepStrictEqual(
          [first, second, third],
          ["memory://a:1", "test: LookFailed", "memory://a:1,memory://a:2"]
        )
        assert.lengthOf(rest, 0)
      }
      assert.lengthOf(yield* discovery.running, 0)
    })
  )

  it.effect("fails running streams on break(), and starts later streams with the last lookup", () =>
    Effect.gen(function* () {
      const discovery = yield* TestDiscovery.make({ name: "registry", peers: [a] })
      const broken = yield* listen(discovery)
      yield* discovery.awaitRunning(1)
      yield* discovery.break("the socket is gone")
      const error = yield* Effect.flip(Fiber.join(broken))
      assert.strictEqual(error.reason._tag, "SourceBroken")
      assert.strictEqual(error.message, "discovery registry: the socket is gone")
      const next = yield* listen(discovery)
      yield* discovery.awaitRunning(1)
      yield* discovery.end
      assert.deepStrictEqual(yield* Fiber.join(next), ["memory://a:1"])
    })
  )
})
