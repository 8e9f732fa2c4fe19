import * as Address from "@gc/core/Address"
import * as Discovery from "@gc/core/Discovery"
import * as Peer from "@gc/core/Peer"
import { discoverySuite } from "@gc/testkit/suites"
import * as Effect from "effect/Effect"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"

const plugin = {
  kind: "discovery",
  key: "cloud",
  plain: 2,
  announces: false,
  options: { url: { type: "text", description: "The URL of the API." } },
  open: ({ url }) => ({
    async list(cluster, { signal }) {
      const response = await fetch(`${url}/servers?tag=${encodeURIComponent(cluster)}`, { signal })
      if (!response.ok) throw new Error(`the API answered ${response.status}`)
      const servers = (await response.json()) as ReadonlyArray<{ readonly ip: string }>
      return servers.map(({ ip }) => ({ addresses: [`${ip}:4370`] }))
    }
  })
} as const satisfies Discovery.ListPlugin<{ readonly url: string }>

const at = (host: string) => Peer.fromAddress(Address.make("tcp", host, 4370))

const peers = [at("10.0.0.7"), at("10.0.0.8"), at("10.0.0.9")] as const

const fixture = Effect.gen(function* () {
  let answer: ReadonlyArray<Peer.Peer> | "fail" | "hang" = peers
  const api = createServer((_request, response) => {
    // `fetch` would keep the connection open, and the suite would count it as a leak.
    response.setHeader("connection", "close")
    if (answer === "fail") response.writeHead(503).end()
    else if (answer !== "hang") response.end(JSON.stringify(answer.map(({ address }) => ({ ip: address?.host }))))
  })
  yield* Effect.acquireRelease(
    Effect.promise(() => once(api.listen(0, "127.0.0.1"), "listening")),
    () => Effect.sync(() => api.close().closeAllConnections())
  )
  const url = `http://127.0.0.1:${(api.address() as AddressInfo).port}`
  const set = (next: typeof answer) => Effect.sync(() => void (answer = next))
  return {
    layer: Discovery.layerRegistry(plugin, { url, timeout: "2 seconds" }),
    set,
    fail: set("fail"),
    hang: set("hang")
  }
})

discoverySuite("gc-discovery-cloud", fixture, {
  peers,
  ends: false,
  changes: true,
  fails: true,
  hangs: true,
  announces: false,
  polls: true
})
