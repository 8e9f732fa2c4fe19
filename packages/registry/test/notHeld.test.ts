import { assert, it } from "@effect/vitest"
import * as Registry from "@gc/registry"
import { TestNodes } from "@gc/testkit"
import { Context, Effect, Metric, Schema } from "effect"

class Devices extends Registry.Service<Devices>()("Devices", {
  name: "devices",
  input: Schema.String,
  output: Schema.String
}) {}

it.effect("counts the calls to a key that nobody holds apart from failures, unless the caller gives up first", () =>
  Effect.gen(function* () {
    const { nodes, run } = yield* TestNodes.make(["a", "b"])
    const devices = Context.get(yield* nodes.a.build(Devices.layer), Devices)
    yield* nodes.b.build(Devices.layer)
    yield* run(Effect.flip(devices.call("printer", "ping", { wait: false })))
    const waiting = devices.call("printer", "ping", { timeout: "2 seconds" })
    yield* run(Effect.flip(waiting))
    yield* run(Effect.timeoutOption(waiting, "1 second"))
    yield* run(Effect.sleep("2 seconds"))
    const counts = (yield* Metric.snapshot).flatMap(({ id, state }) =>
      id.startsWith("gc_calls_") && "count" in state && state.count !== 0 ? [[id, state.count]] : []
    )
    assert.deepStrictEqual(counts, [["gc_calls_not_held_total", 2]])
  }).pipe(Effect.provideService(Metric.MetricRegistry, new Map()))
)
