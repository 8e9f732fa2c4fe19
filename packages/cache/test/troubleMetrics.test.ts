import { assert, it } from "@effect/vitest"
import * as ClusterCache from "@gc/cache"
import { TestNodes } from "@gc/testkit"
import { Context, Effect, Fiber, Layer, Metric } from "effect"

class Prices extends Context.Service<Prices, ClusterCache.ClusterCache<string, never, string>>()("Prices") {}

const lookup = (key: string) => (key === "slow" ? Effect.never : Effect.fail("the database is down"))

const valueOf = (metric: string, outcome?: string) =>
  Effect.map(Metric.snapshot, (all) => {
    const isWanted = ({ attributes = {}, id }: (typeof all)[number]) =>
      id === metric && attributes["node"] === "node@a" && attributes["outcome"] === outcome
    const { count, value } = all.find(isWanted)!.state as { count?: number; value?: number }
    return count ?? value
  })

it.effect("tells failed lookups from abandoned ones, and counts the writes that wait for a paused node", () =>
  Effect.gen(function* () {
    const { network, nodes, run } = yield* TestNodes.make(["a", "b"])
    const layer = Layer.effect(Prices, ClusterCache.make("prices", { lookup }))
    const [a, b] = [Context.get(yield* nodes.a.build(layer), Prices), Context.get(yield* nodes.b.build(layer), Prices)]
    yield* run(
      Effect.all([Effect.flip(a.get("tea")), Effect.flip(b.get("tea")), Effect.timeoutOption(a.get("slow"), 100)])
    )
    yield* network.pause("b")
    const write = yield* Effect.forkChild(a.invalidate("tea"))
    yield* run(Effect.sleep("2 seconds"))
    const lookups = ["failed", "cancelled"].map((outcome) => valueOf("gc_cache_lookups_total", outcome))
    assert.deepStrictEqual(yield* Effect.all([...lookups, valueOf("gc_cache_waiting_writes")]), [1, 1, 1])
    yield* network.resume("b")
    yield* run(Effect.andThen(Fiber.join(write), Effect.sleep("2 seconds")))
    assert.strictEqual(yield* valueOf("gc_cache_waiting_writes"), 0)
  }).pipe(Effect.provideService(Metric.MetricRegistry, new Map()))
)
