import { assert, describe } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import { until } from "@gc/harness/until"
import { whileRunning } from "@gc/harness/whileRunning"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { contextOf, untilFinds, run } from "./nodes.ts"
import { type Registry, startProcess } from "./registry.ts"

/** Tests how long nodes are listed, and with which addresses. */
export const leases = (name: string, open: Effect.Effect<Registry, never, Scope.Scope>): void => {
  describe.concurrent(`a node that is listed in ${name}`, () => {
    whileRunning("is removed at once when it stops, and after one lease when it is killed", () =>
      Effect.gen(function* () {
        const registry = yield* open
        const { sourceAt, url } = registry
        const a = yield* run(yield* sourceAt(url, { lease: "3 seconds" }), contextOf("a"))
        const b = yield* run(yield* sourceAt(url, { lease: "1 hour" }), contextOf("b"))
        const c = yield* startProcess(registry, "c")
        yield* untilFinds(a, "b c")
        yield* b.stop
        yield* untilFinds(a, "c")
        yield* Effect.promise(() => c.child.kill())
        yield* untilFinds(a, "c")
        yield* untilFinds(a, "")
      })
    )

    whileRunning("finds the others without being listed with `announce: false`", () =>
      Effect.gen(function* () {
        const { listed, sourceAt, url } = yield* open
        const source = yield* sourceAt(url)
        const observer = yield* run(source, contextOf("c", { announce: false }))
        yield* until("a lookup", () => observer.lookups.length > 0)
        assert.strictEqual(yield* listed, 0)
        const a = yield* run(source, contextOf("a"))
        yield* untilFinds(observer, "a")
        yield* untilFinds(a, "")
        assert.strictEqual(yield* listed, 1)
      })
    )

    whileRunning("stays listed with an infinite interval", () =>
      Effect.gen(function* () {
        const { sourceAt, url } = yield* open
        const source = yield* sourceAt(url, { lease: "4 seconds" })
        const a = yield* run(source, contextOf("a"), Duration.infinity)
        yield* until("a lookup", () => a.lookups.length > 0)
        yield* Effect.sleep("5 seconds")
        const c = yield* run(source, contextOf("c", { announce: false }), Duration.infinity)
        yield* until("the end of the source", c.ended)
        assert.deepStrictEqual([a.lookups, a.ended(), c.lookups], [[""], false, ["a"]])
      })
    )

    whileRunning("is found at its new address when that changes", () =>
      Effect.gen(function* () {
        const { sourceAt, url } = yield* open
        const source = yield* sourceAt(url, { lease: "3 seconds" })
        const [context, b] = [contextOf("a"), yield* run(source, contextOf("b"))]
        yield* run(source, context)
        yield* until("the old address", () => b.peers.join() === "a@127.0.0.1 at tcp://127.0.0.1:5001")
        const { make } = Address
        context.self.addresses = [make("tcp", "127.0.0.1", 6_001), make("ws", "127.0.0.1", 6_002, "/gc")]
        const both = "a@127.0.0.1 at tcp://127.0.0.1:6001,a@127.0.0.1 at ws://127.0.0.1:6002/gc"
        yield* until(
          "the new address",
          () => b.peers.join() === both,
          () => b.peers
        )
      })
    )

    whileRunning("is listed and finds others with a clock that is wrong by an hour", () =>
      Effect.gen(function* () {
        const registry = yield* open
        const { sourceAt, url } = registry
        const a = yield* run(yield* sourceAt(url, { lease: "3 seconds" }), contextOf("a"))
        for (const hours of [-1, 1]) {
          const shift = `const now = Date.now; Date.now = () => now() + ${hours * 3_600_000}`
          const flags = ["--import", `data:text/javascript,${encodeURIComponent(shift)}`]
          const b = yield* startProcess(registry, "b", { flags })
          yield* untilFinds(a, "b")
          yield* b.said("finds a\n")
          const from = a.lookups.length
          yield* Effect.sleep("4 seconds")
          assert.deepStrictEqual([...new Set(a.lookups.slice(from))], ["b"])
          yield* Effect.promise(() => b.child.kill())
          yield* untilFinds(a, "")
        }
      })
    )

    whileRunning("never finds nodes of other clusters, whatever their names", () =>
      Effect.gen(function* () {
        const { listed, sourceAt, url } = yield* open
        const source = yield* sourceAt(url)
        const clusters = ["%", "*", "orders", "order_", "order?", "[a-z]*", "o'r", 'o"', "o:r", "o", "$1", "Ö\\"]
        const nodes = yield* Effect.forEach(clusters, (cluster) => run(source, contextOf("a", { cluster })))
        for (const { lookups } of nodes) {
          yield* until("five lookups", () => lookups.length >= 5)
          assert.deepStrictEqual([...new Set(lookups)], [""])
        }
        assert.strictEqual(yield* listed, clusters.length)
      })
    )
  })
}
