import * as Address from "@gc/core/Address"
import * as Discovery from "@gc/core/Discovery"
import * as Peer from "@gc/core/Peer"
import { discoverySuite } from "@gc/testkit/suites"
import * as Effect from "effect/Effect"
import { randomUUID } from "node:crypto"
import { once } from "node:events"
import { createServer, request } from "node:http"
import type { AddressInfo } from "node:net"
import { afterAll } from "vitest"
import { plugin } from "../src/index.ts"
import { base64, startEtcd } from "./server.ts"

const etcd = await startEtcd()
afterAll(etcd.stop)

const peerAt = (port: number) => Peer.fromAddress(Address.make("tcp", "127.0.0.1", port))
const peers = [peerAt(5_001), peerAt(5_002), peerAt(5_003)] as const

/** The clusters of the suite's nodes. Each has one entry of the fixture, which contains all the peers. */
const clusters = ["suite-a", "suite-b", "suite-c"]

/** Gives each test its own prefix in etcd, and a proxy that can fail or stop responding. */
const fixture = Effect.gen(function* () {
  const prefix = randomUUID()
  let mode: "forward" | "fail" | "hang" = "forward"
  const proxy = createServer((incoming, out) => {
    if (mode === "fail") out.writeHead(503, { connection: "close" }).end()
    if (mode !== "forward") return
    const forwarded = request(`${etcd.url}${incoming.url}`, { method: "POST", agent: false }, (response) =>
      response.pipe(out.writeHead(response.statusCode ?? 502, { connection: "close" }))
    )
    out.on("close", () => forwarded.destroy())
    incoming.pipe(forwarded.on("error", () => out.destroy()))
  })
  yield* Effect.acquireRelease(
    Effect.promise(() => once(proxy.listen(0, "127.0.0.1"), "listening")),
    () => Effect.sync(() => proxy.close().closeAllConnections())
  )
  const set = (next: ReadonlyArray<Peer.Peer>) =>
    Effect.promise(async () => {
      const value = base64(next.map(Peer.format).join(" "))
      const success = clusters.map((name) => ({ request_put: { key: base64(`${prefix}/${name}/fixture`), value } }))
      await etcd.post("kv/txn", { success })
      mode = "forward"
    })
  yield* set(peers)
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`
  return {
    layer: Discovery.layerRegistry(plugin, { url, prefix, timeout: "3 seconds" }),
    open: (lease: number) => plugin.open({ url, prefix, lease }),
    set,
    fail: Effect.sync(() => void (mode = "fail")),
    hang: Effect.sync(() => void (mode = "hang")),
    announced: Effect.promise(async () => (await etcd.count(prefix)) - clusters.length)
  }
})

discoverySuite("gc-discovery-etcd", fixture, {
  peers,
  ends: false,
  changes: true,
  fails: true,
  hangs: true,
  announces: true,
  meets: true,
  polls: true,
  lease: "8 seconds",
  patience: "15 seconds"
})
