import { assert, it } from "@effect/vitest"
import { a, dnsServer, failing, zone } from "@gc/harness/dnsServer"
import { until } from "@gc/harness/until"
import { join } from "@gc/node"
import * as Effect from "effect/Effect"

it.live("a node finds the peers of one domain while another fails, and logs the recovery only when both work", () =>
  Effect.gen(function* () {
    const lines: Array<string> = []
    const count = (pattern: RegExp): number => lines.filter((line) => pattern.test(line)).length
    const start = (name: string, discovery: object) =>
      Effect.acquireRelease(
        Effect.promise(() =>
          join(
            {
              cluster: "domains",
              node: `${name}@127.0.0.1`,
              cookie: `hex:${"5a".repeat(32)}`,
              transport: { tcp: { host: "127.0.0.1", port: 0 } },
              discovery
            },
            { log: (entry) => void lines.push(entry.message) }
          )
        ),
        (cluster) => Effect.promise(() => cluster.leave())
      )
    const web = zone([a("web.shop", "127.0.0.1")])
    const server = yield* dnsServer((query) => (query.name === "web.shop" ? web : failing(2))(query))
    const first = yield* start("a", {})
    const port = Number(new URL(first.self.addresses[0]!).port)
    const domain = ["web.shop.", "worker.shop."]
    const second = yield* start("b", {
      dns: { domain, port, type: "A", servers: [server.address], refreshInterval: "100ms" }
    })
    yield* Effect.promise(() => second.awaitMembers(2))
    yield* until(() => server.queries.length >= 8)
    assert.deepStrictEqual([count(/worker\.shop/), count(/working again/)], [1, 0])
    server.handle = web
    yield* until(() => count(/working again/) === 1)
  })
)
