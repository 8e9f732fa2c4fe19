import { assert, describe, it } from "@effect/vitest"
import { Transport, type LinkSecurity } from "@gc/core/Transport"
import { freePort } from "@gc/harness/ports"
import { transportSuite } from "@gc/testkit/suites"
import * as Ws from "@gc/transport-ws"
import * as Address from "@gc/core/Address"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Metric from "effect/Metric"
import { sees, start } from "../test/clusterNodes.ts"
import {
  addressOf,
  assertSameFrames,
  counted,
  fixture,
  local,
  numbered,
  plain,
  reasonOf,
  until
} from "../test/support.ts"
import { startNginx } from "./nginx.ts"

const ca = fixture("ca.pem")

const behindNginx = Layer.effect(
  Transport,
  Effect.map(startNginx, (nginx) => ({
    ...Ws.make({ ca }),
    listen: (security: LinkSecurity) =>
      Effect.map(Ws.make(local).listen(security), (listener) => ({
        ...listener,
        addresses: [nginx.addressOf(addressOf(listener).port)]
      }))
  }))
)

transportSuite("@gc/transport-ws behind nginx", behindNginx, {
  protocols: ["wss"],
  modes: ["plain"],
  // nginx accepts connections even if the node is gone, and the kernel buffers bytes on both of its sides.
  refusal: false,
  buffered: 64 * 2 ** 20,
  remoteHost: "127.0.0.1"
})

describe("behind nginx", () => {
  it.live("a dial fails with the HTTP status that nginx answers", () =>
    Effect.gen(function* () {
      const nginx = yield* startNginx
      const ws = Ws.make({ ca })
      const statusOf = (address: Address.Address) =>
        Effect.map(reasonOf(ws.dial(address, plain)), (reason) =>
          reason._tag === "UpgradeRefused" ? reason.status : reason.message
        )
      const listener = yield* Ws.make(local).listen(plain)
      const { port } = addressOf(listener)
      assert.strictEqual(yield* statusOf(nginx.addressOf(yield* Effect.promise(freePort))), 502)
      assert.strictEqual(yield* statusOf({ ...nginx.addressOf(port), path: "/nothing" }), 404)
      assert.strictEqual(yield* statusOf(nginx.addressOf(port, "deaf")), 426)
      yield* ws.dial(nginx.addressOf(port), plain)
    })
  )

  it.live("an idle connection outlasts proxy_read_timeout if either end pings, and is closed if none does", () =>
    Effect.gen(function* () {
      const nginx = yield* startNginx
      const connect = Effect.fnUntraced(function* (listens: Ws.Options, dials: Ws.Options) {
        const listener = yield* Ws.make({ ...local, ...listens }).listen(plain)
        const client = yield* Ws.make({ ca, ...dials }).dial(
          nginx.addressOf(addressOf(listener).port, "impatient"),
          plain
        )
        return { client, server: yield* listener.accept }
      })
      const pings: Ws.Options = { keepAlive: "1 second" }
      const onlyAnswers: Ws.Options = { keepAlive: Infinity }
      const kept = [yield* connect(pings, onlyAnswers), yield* connect(onlyAnswers, pings)]
      // The connection without pings is opened last, so the others would have timed out before it
      // does.
      const { client: idle } = yield* connect(onlyAnswers, onlyAnswers)
      assert.include(["Closed", "Reset"], (yield* reasonOf(idle.receive))._tag)
      for (const { client, server } of kept) {
        yield* client.send([numbered(1, 9)])
        assertSameFrames(yield* server.receive, [numbered(1, 9)])
      }
    })
  )

  it.live("three nodes form a cluster, and none goes down when nginx reloads its configuration", () =>
    Effect.gen(function* () {
      const nginx = yield* startNginx
      const node = Effect.fnUntraced(function* (name: string, ...peers: ReadonlyArray<Address.Address>) {
        const port = yield* Effect.promise(freePort)
        const ws = { host: "127.0.0.1", port, advertise: Address.format(nginx.addressOf(port)), ca }
        // With a quick detector, the speed of the machine would decide whether a node goes down.
        return yield* start(name, { security: "plain", detector: "erlang", ws, peers })
      })
      const a = yield* node("a")
      const b = yield* node("b", a.address)
      const c = yield* node("c", b.address)
      for (const each of [a, b, c]) yield* sees(each, "a", "b", "c")
      const before = yield* counted("gc_ws_accepted_connections_total")
      yield* nginx.reload
      let accepted = before
      while (accepted < before + 3) {
        yield* Effect.sleep("20 millis")
        accepted = yield* counted("gc_ws_accepted_connections_total")
      }
      yield* Effect.sleep("1 second")
      for (const each of [a, b, c]) {
        // A member is suspected if its link stays closed for half a second, which happens on a busy machine.
        const count = (tag: string) => each.events.filter(({ _tag }) => _tag === tag).length
        const others = () =>
          each.events.map(({ _tag }) => _tag).filter((tag) => tag !== "Suspected" && tag !== "Recovered")
        yield* until(() => count("Recovered") === count("Suspected") || others().length > 3)
        assert.deepStrictEqual(others(), ["Up", "Up", "Up"])
        yield* sees(each, "a", "b", "c")
      }
      yield* c.stop
      for (const each of [a, b]) yield* until(() => each.events.at(-1)?._tag === "Left")
    }).pipe(Effect.provideService(Metric.MetricRegistry, new Map()))
  )
})
