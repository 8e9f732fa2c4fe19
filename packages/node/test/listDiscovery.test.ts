import * as Cluster from "@gc/core/Cluster"
import type * as Discovery from "@gc/core/Discovery"
import type { Configuration, ListPlugin } from "@gc/node"
import * as Tcp from "@gc/transport-tcp"
import * as ConfigProvider from "effect/ConfigProvider"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as ManagedRuntime from "effect/ManagedRuntime"
import { once } from "node:events"
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, describe, expectTypeOf, it, onTestFinished, vi } from "vitest"
import { joinTest, settings } from "./support/nodes.ts"

const cloud: ListPlugin<{ readonly url: string }> = {
  kind: "discovery",
  key: "cloud",
  plain: 2,
  announces: false,
  options: { url: { type: "text", description: "The URL of the API." } },
  open: ({ url }) => ({ list: async (_cluster, { signal }) => (await fetch(url, { signal })).json() as never })
}

/** Starts the node `a`, and an API that lists it as `host:port`. */
const listed = async () => {
  const a = await joinTest(settings("a"))
  const api = {
    body: JSON.stringify([{ addresses: a.self.addresses.map((each) => each.replace("tls://", "")) }]),
    asked: 0
  }
  const server = createServer((_request, response) => (api.asked++, response.end(api.body)))
  await once(server.listen(0, "127.0.0.1"), "listening")
  onTestFinished(() => server.close().closeAllConnections())
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  return { a, api, url, b: { ...settings("b"), discovery: { cloud: { url, interval: "20 millis" } } } }
}

/** Builds a layer that sees only these environment variables, and keeps it until the test ends. */
const build = async (layer: Layer.Layer<Cluster.Cluster, unknown>, env: Record<string, string> = {}) => {
  const runtime = ManagedRuntime.make(
    Layer.provide(layer, [ConfigProvider.layer(ConfigProvider.fromEnv({ env })), Logger.layer([])])
  )
  onTestFinished(() => runtime.dispose())
  await runtime.runPromise(Effect.void)
}

const patience = { timeout: 10_000 }

describe("a plugin that reads a list from an HTTP API", () => {
  it("finds a node for join(), and keeps it while the API answers nonsense", async () => {
    const { a, api, b } = await listed()
    const node = await joinTest(b as Configuration, { plugins: [cloud] })
    await a.awaitMembers(2)
    api.body = '[{ "ip": "127.0.0.1" }]'
    const before = api.asked
    await vi.waitFor(() => assert.isAbove(api.asked, before + 12), patience)
    assert.lengthOf(node.warnings, 1)
    assert.match(node.warnings.join(), /^discovery cloud: .*no valid entry.* keeps using the last peers/)
    assert.include(node.peers()[0]?.sources ?? [], "cloud")
  })

  it("finds a node for Cluster.layerFile, without a wrapper", async () => {
    const { a, b } = await listed()
    const folder = mkdtempSync(join(tmpdir(), "gc-list-"))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    writeFileSync(join(folder, "gc.json"), JSON.stringify(b))
    await build(Cluster.layerFile(join(folder, "gc.json"), { discovery: [cloud], transport: [Tcp.plugin] }))
    await a.awaitMembers(2)
    assert.includeMembers(
      a.members.map(({ name }) => name),
      ["b@127.0.0.1"]
    )
  })

  it("finds a node for Cluster.layerEnvironment, without a wrapper", async () => {
    const { a, b, url } = await listed()
    await build(Cluster.layerEnvironment({ discovery: [cloud], transport: [Tcp.plugin] }), {
      GC_CLUSTER: "tests",
      GC_NODE_NAME: "b@127.0.0.1",
      GC_COOKIE: b.cookie as string,
      GC_TRANSPORT_TCP: JSON.stringify(b.transport?.tcp),
      GC_DISCOVERY_CLOUD_URL: url
    })
    await a.awaitMembers(2)
    assert.includeMembers(
      a.members.map(({ name }) => name),
      ["b@127.0.0.1"]
    )
  })

  it("has the same type as in core", () => {
    expectTypeOf<ListPlugin<{ url: string }>>().toEqualTypeOf<Discovery.ListPlugin<{ url: string }>>()
  })
})
