import { assert, describe, it } from "@effect/vitest"
import { Reason } from "@gc/core/unstable/Errors"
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
      Effect.provideService(References.MinimumLogLevel, "Warn"),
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
          yield* until("a warning", () => nodes.some(({ lines }) => lines.includes(warning)))
          yield* until("eight checks by each node", () => balancer.connections() >= 8 * names.length)
          // Two nodes that dial each other while the cluster forms may replace their link once.
          const pairs = (names.length * (names.length - 1)) / 2
          assert.isAtMost(yield* counted("gc_events_total", { event: "links_replaced" }), 2 * pairs)
          for (const { events, lines } of nodes) {
            assert.deepStrictEqual(lines, lines.length === 0 ? [] : [warning])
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
