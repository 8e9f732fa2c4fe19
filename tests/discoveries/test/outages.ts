import { until } from "@gc/harness/until"
import { assert, describe } from "@effect/vitest"
import { whileRunning } from "@gc/harness/whileRunning"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { contextOf, untilFinds, run, type Running } from "./nodes.ts"
import type { Breakable, SourceAt } from "./registry.ts"

/** The options of the nodes that these tests start. */
export const times = { lease: "4 seconds", timeout: "2 seconds" } as const

/** Two leases, with some reserve for a busy machine. */
export const twoLeases = "9 seconds"

/** Starts three nodes, and waits until they have found each other. */
export const startThree = Effect.fnUntraced(function* (sourceAt: SourceAt, url: string) {
  const source = yield* sourceAt(url, times)
  const nodes = yield* Effect.forEach(["a", "b", "c"], (name) => run(source, contextOf(name)))
  yield* untilAllFind(nodes)
  return nodes
})

const expectedPeers = ["b c", "a c", "a b"]

const untilAllFind = (nodes: ReadonlyArray<Running>) =>
  Effect.forEach(nodes, (node, index) => untilFinds(node, expectedPeers[index] ?? ""), { concurrency: 3 })

/** Waits until the server lists exactly three nodes. After a pause of this process, they first have to renew their leases. */
export const untilThreeListed = (listed: Effect.Effect<number>) =>
  until("three listed nodes", () => Effect.map(listed, (count) => count === 3))

/** Whether a lookup has failed. */
export const isFailure = (lookup: string): boolean => lookup.startsWith("discovery ")

/** Runs an effect, and asserts that no node loses a peer during it and for one lease afterwards. */
export const expectNoneLost = <A, E, R>(nodes: ReadonlyArray<Running>, outage: Effect.Effect<A, E, R>) =>
  Effect.gen(function* () {
    const from = nodes.map(({ lookups }) => lookups.length)
    const result = yield* outage
    yield* untilAllFind(nodes)
    yield* Effect.sleep("5 seconds")
    for (const [index, { lookups }] of nodes.entries()) {
      const seen = new Set(lookups.slice(from[index]).filter((lookup) => !isFailure(lookup)))
      assert.deepStrictEqual([...seen], [expectedPeers[index]])
    }
    return result
  })

/** Waits until a new lookup of each node has failed. */
export const untilAllFail = (nodes: ReadonlyArray<Running>) =>
  Effect.forEach(nodes, ({ lookups }) => {
    const from = lookups.length
    return until("a failed lookup", () => lookups.slice(from).some(isFailure))
  })

/** Tests that nodes keep their peers while the server is unavailable, silent, or has lost its data. */
export const outages = (name: string, open: Effect.Effect<Breakable, never, Scope.Scope>): void => {
  describe.concurrent(`nodes in ${name}`, () => {
    whileRunning("keep their peers while the registry is stopped for two leases and restarted", () =>
      Effect.gen(function* () {
        const { kill, listed, sourceAt, start, url } = yield* open
        const nodes = yield* startThree(sourceAt, url)
        const away = Effect.gen(function* () {
          yield* kill
          yield* untilAllFail(nodes)
          yield* Effect.sleep(twoLeases)
          yield* start
        })
        yield* expectNoneLost(nodes, away)
        yield* untilThreeListed(listed)
        yield* nodes[2]!.stop
        yield* untilFinds(nodes[0]!, "b")
      })
    )

    whileRunning(
      "keep their peers while the registry is suspended for two leases, can stop meanwhile, and leak no connections",
      () =>
        Effect.gen(function* () {
          const { connections, freeze, sourceAt, thaw, url } = yield* open
          const nodes = yield* startThree(sourceAt, url)
          const slowSource = yield* sourceAt(url, { timeout: "1 hour" })
          const leaving = yield* run(slowSource, contextOf("x", { cluster: "x" }))
          yield* untilFinds(leaving, "")
          const frozen = Effect.gen(function* () {
            yield* freeze
            yield* untilAllFail(nodes)
            yield* Effect.timeout(leaving.stop, "3 seconds")
            yield* Effect.sleep(twoLeases)
            yield* thaw
          }).pipe(Effect.orDie)
          yield* expectNoneLost(nodes, frozen)
          assert.isAtMost(yield* connections, 12)
        })
    )

    whileRunning("keep their peers when the registry loses its data", () =>
      Effect.gen(function* () {
        const { listed, losses, sourceAt, url } = yield* open
        const nodes = yield* startThree(sourceAt, url)
        for (const loss of losses) {
          yield* expectNoneLost(nodes, loss)
          yield* untilThreeListed(listed)
        }
      })
    )
  })
}
