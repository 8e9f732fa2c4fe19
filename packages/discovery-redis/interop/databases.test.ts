import { assert, describe, it } from "@effect/vitest"
import { until } from "@gc/harness/until"
import { contextOf, run, untilFinds } from "@gc/discovery-tests/nodes"
import * as Effect from "effect/Effect"
import { once } from "node:events"
import { type AddressInfo, connect, createServer } from "node:net"
import { redisServer, sourceAt } from "./redisServer.ts"

const start = (url: string, name: string, options?: Parameters<typeof sourceAt>[1]) =>
  Effect.flatMap(sourceAt(url, options), (source) => run(source, contextOf(name)))

/** Starts a proxy that delays each request, and returns its port. */
const delayed = Effect.fnUntraced(function* (port: number, millis: number) {
  const proxy = createServer((client) => {
    const server = connect(port, "127.0.0.1").on("error", () => client.destroy())
    client.on("error", () => {}).on("close", () => server.destroy())
    client.on("data", (chunk) => setTimeout(() => server.write(chunk), millis))
    server.pipe(client)
  }).listen(0, "127.0.0.1")
  yield* Effect.addFinalizer(() => Effect.sync(() => proxy.close()))
  yield* Effect.promise(() => once(proxy, "listening"))
  return (proxy.address() as AddressInfo).port
})

describe("a URL with ?db=", () => {
  it.live("selects the same database as its path would", () =>
    Effect.gen(function* () {
      const { listed, url } = yield* redisServer()
      const other = yield* start(`${url}?db=2`, "c")
      yield* untilFinds(other, "")
      const [a, b] = [yield* start(`${url}?db=1`, "a"), yield* start(`${url}/1`, "b")]
      yield* Effect.all([untilFinds(a, "b"), untilFinds(b, "a"), untilFinds(other, "")])
      assert.strictEqual(yield* listed, 0)
    })
  )

  it.live.each(["/1?db=2", "?db=1&db=2", "?db=one"])("is refused if it ends in %s", (end) =>
    Effect.map(Effect.flip(sourceAt(`redis://127.0.0.1${end}`)), ({ message }) => assert.include(message, '"url"'))
  )
})

describe("a database with 500,000 unrelated keys", () => {
  it.live.each([
    { when: "with a round trip of 10 ms", roundTrip: 10, options: {} },
    { when: "if a whole scan takes longer than the timeout", roundTrip: 100, options: { timeout: "2 seconds" } }
  ] as const)("lets nodes meet $when", ({ options, roundTrip }) =>
    Effect.gen(function* () {
      const { port, url, use } = yield* redisServer()
      yield* use((client) => client.eval("for key = 1, 500000 do redis.call('SET', 'session:' .. key, '') end"))
      const far = url.replace(`:${port}`, `:${yield* delayed(port, roundTrip)}`)
      const [a, b] = [yield* start(far, "a", options), yield* start(far, "b", options)]
      yield* until(
        "the nodes have met",
        () => a.lookups.includes("b") && b.lookups.includes("a"),
        () => a.lookups
      )
    })
  )
})
