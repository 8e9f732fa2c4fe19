import { assert, describe, it } from "@effect/vitest"
import * as Epmd from "@gc/discovery-epmd"
import * as Client from "@gc/discovery-epmd/unstable/Client"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Metric from "effect/Metric"
import * as Scope from "effect/Scope"
import { contextOf, run } from "./context.ts"
import { freePort, namesAt } from "./processes.ts"

/** The metrics of this package, with their attributes and values. */
const values = Effect.map(Metric.snapshot, (all) =>
  Object.fromEntries(
    all.flatMap(({ attributes, id, state }) => {
      const value = "count" in state ? state.count : "value" in state ? state.value : undefined
      const suffix = Object.values(attributes ?? {})
        .toSorted()
        .join(" ")
      return id.startsWith("gc_epmd_") ? [[`${id} ${suffix}`.trim(), Number(value)] as const] : []
    })
  )
)

describe("the metrics", () => {
  it.live("count the queries, names and registrations of a node, and the requests of its daemon", () =>
    Effect.gen(function* () {
      const port = yield* freePort
      const scope = yield* Scope.make()
      const lookups = yield* Scope.provide(
        Effect.flatMap(Epmd.make({ port }), (source) => run(source, contextOf("a@rosa", ["tcp://127.0.0.1:5001"]))),
        scope
      )
      yield* until("it is registered", () => Effect.map(namesAt(port), (names) => names === "a"))
      yield* Client.register({ name: "erlang", port: 2 }, "127.0.0.1", { port })
      const before = lookups.length
      yield* until("two lookups", () => lookups.length >= before + 2)
      const now = yield* values
      assert.strictEqual(now["gc_epmd_registration_events_total registered"], 1)
      assert.strictEqual(now["gc_epmd_node_registered"], 1)
      assert.strictEqual(now["gc_epmd_daemons_running"], 1)
      assert.strictEqual(now["gc_epmd_daemon_registered_names"], 2)
      assert.strictEqual(now["gc_epmd_listed_names 127.0.0.1 gc"], 1)
      assert.strictEqual(now["gc_epmd_listed_names 127.0.0.1 other"], 1)
      assert.strictEqual(now["gc_epmd_listed_names 127.0.0.1 foreign"], 0)
      assert.strictEqual(now["gc_epmd_requests_total port"], 2)
      assert.isAbove(now["gc_epmd_requests_total names"] ?? 0, 1)
      assert.strictEqual(now["gc_epmd_daemon_responses_total PortPlease2"], 2)
      assert.strictEqual(now["gc_epmd_registration_events_total lost"], 0)
      assert.strictEqual(now["gc_epmd_daemon_dropped_connections_total full"], 0)
      yield* Scope.close(scope, Exit.void)
      const then = yield* values
      assert.deepStrictEqual([then["gc_epmd_node_registered"], then["gc_epmd_daemons_running"]], [0, 0])
    }).pipe(Effect.provideService(Metric.MetricRegistry, new Map()))
  )
})
