import { assert, describe, it } from "@effect/vitest"
import * as Reason from "@gc/core/Reason"
import type { SecurityMode } from "@gc/core/Transport"
import { roundRobin } from "@gc/harness/roundRobin"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import * as Logger from "effect/Logger"
import * as References from "effect/References"
import { cookie, sees, start } from "./clusterNodes.ts"
import { local, node } from "./security.ts"
import { counted, withOwnMetrics } from "./support.ts"
import { addressAt, type TransportUnderTest } from "./transportUnderTest.ts"

const names = ["a", "b", "c", "d"]

const warning = Reason.sentence("load_balancer")

/** Starts nodes whose only seed is a load balancer, and waits until they are one cluster. */
const startBehind = Effect.fnUntraced(function* (subject: TransportUnderTest, security: SecurityMode) {
  const balancer = yield* roundRobin
  const nodes = yield* Effect.forEach(names, (name) => {
    const lines: Array<string> = []
    // A busy machine can pause any test.
    const logger = Logger.make<unknown, void>(({ message }) => {
      if (!String(message).startsWith("the event loop")) lines.push(String(message))
    })
    return start(subject, name, {
      security,
      cookie: security === "mtls" ? undefined : cookie,
      // This certificate is valid for 127.0.0.1, which is the host in every node's name.
      transport: subject.make(security === "mtls" ? node("node-a") : local),
      peers: [addressAt(subject, balancer.port, security)],
      detector: "lan",
      reconnect: { initial: "50 millis", max: "300 millis" }
    }).pipe(
      Effect.provideService(Logger.CurrentLoggers, new Set([logger])),
      Effect.provideService(References.MinimumLogLevel, "Debug"),
      Effect.map((started) => ({ ...started, lines }))
    )
  })
  balancer.forwardTo(nodes.map(({ address }) => address.port))
  for (const each of nodes) yield* sees(each, ...names)
  return { balancer, nodes }
})

export const loadBalancer = (subject: TransportUnderTest): void => {
  describe.concurrent(`nodes that start together behind a load balancer, over ${subject.name}`, () => {
    for (const security of ["psk", "mtls"] as const) {
      it.live(`form one cluster, warn once, and check the address without side effects (${security})`, () =>
        Effect.gen(function* () {
          const { balancer, nodes } = yield* startBehind(subject, security)
          const dials = (more: number) => {
            const wanted = balancer.connections() + more
            return until(`${more} more checks`, () => balancer.connections() >= wanted)
          }
          yield* until("a warning", () => nodes.some(({ lines }) => lines.includes(warning)))
          // Two nodes that dial each other while the cluster forms may still replace their link.
          yield* dials(12)
          const replaced = counted("gc_events_total", { event: "links_replaced" })
          const before = yield* replaced
          const logged = nodes.map(({ lines }) => lines.length)
          yield* dials(8)
          assert.strictEqual(yield* replaced, before)
          for (const [index, { events, lines }] of nodes.entries()) {
            assert.isAtMost(lines.filter((line) => line === warning).length, 1)
            assert.deepStrictEqual(
              lines.slice(logged[index]).filter((line) => line !== warning),
              []
            )
            assert.deepStrictEqual(
              events.map(({ _tag }) => _tag),
              names.map(() => "Up")
            )
          }
        }).pipe(withOwnMetrics)
      )
    }
  })
}
