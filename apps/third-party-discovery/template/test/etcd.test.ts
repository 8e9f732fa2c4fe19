/** Tests what is particular to etcd, and so isn't part of the conformance suite. */
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { afterAll, describe, expect, it, onTestFinished } from "vitest"
import { plugin } from "../src/index.ts"
import { rangeOf, startEtcd } from "./server.ts"

const etcd = await startEtcd()
afterAll(etcd.stop)

const context = { signal: new AbortController().signal, limit: 100 }
const addresses = ["tls://10.0.0.7:4370"]
const nodeIn = (cluster: string) => ({ cluster, instance: "a", addresses })
const open = (settings: object = {}) => plugin.open({ url: etcd.url, prefix: "gc", lease: 600_000, ...settings })

describe("an entry in etcd", { timeout: 60_000 }, () => {
  it("is renewed without a new revision, and is created again if it was deleted", async () => {
    const [registry, self] = [open(), nodeIn("renewed")]
    const stored = async () => (await etcd.post("kv/range", rangeOf("gc/renewed")))["kvs"]
    expect(await registry.announce(self, context)).toBe("created")
    const before = await stored()
    expect(await registry.announce(self, context)).toBe("renewed")
    expect(await stored()).toEqual(before)
    await etcd.post("kv/deleterange", rangeOf("gc/renewed"))
    expect(await registry.announce(self, context)).toBe("created")
  })

  it("expires with its lease, and then gets a new one", async () => {
    const [registry, self] = [open({ lease: 2_000 }), nodeIn("expired")]
    await registry.announce(self, context)
    await expect.poll(() => etcd.count("gc/expired"), { timeout: 30_000 }).toBe(0)
    expect(await registry.announce(self, context)).toBe("created")
  })

  it("is only listed for its own cluster", async () => {
    for (const cluster of ["shop", "shop/eu", "shop-staging"]) await open().announce(nodeIn(cluster), context)
    expect(await open().list("shop", context)).toEqual([{ instance: "a", addresses }])
  })
})

describe("the client", { timeout: 60_000 }, () => {
  it("logs in with a user and a password", async () => {
    const { post, stop, url } = await startEtcd()
    onTestFinished(stop)
    await post("auth/user/add", { name: "root", password: "sesame" })
    await post("auth/role/add", { name: "root" })
    await post("auth/user/grant", { user: "root", role: "root" })
    await post("auth/enable", {})
    await expect(open({ url }).list("shop", context)).rejects.toThrow("user name is empty")
    await expect(open({ url, user: "root", password: "wrong" }).list("shop", context)).rejects.toThrow("password")
    const registry = open({ url, user: "root", password: "sesame" })
    expect(await registry.announce(nodeIn("shop"), context)).toBe("created")
    expect(await registry.announce(nodeIn("shop"), context)).toBe("renewed")
  })

  it("logs in again and repeats a request once if its token has expired", async () => {
    let [tokens, valid] = [0, "1"]
    const server = createServer(({ headers, url }, out) => {
      if (url?.endsWith("/authenticate")) out.end(JSON.stringify({ header: {}, token: String(++tokens) }))
      else if (headers.authorization === valid) out.end('{"header":{}}')
      else out.writeHead(401).end('{"code":16,"message":"etcdserver: invalid auth token"}')
    }).listen(0, "127.0.0.1")
    onTestFinished(() => server.close().closeAllConnections())
    await once(server, "listening")
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const registry = open({ url, user: "root", password: "sesame" })
    expect(await registry.list("shop", context)).toEqual([])
    valid = "2"
    expect(await registry.list("shop", context)).toEqual([])
    valid = "none"
    await expect(registry.list("shop", context)).rejects.toThrow("invalid auth token")
    expect(tokens).toBe(3)
  })

  it.each([
    ["isn't etcd", "{}", "did not respond like etcd"],
    ["sends too much", "x".repeat(16_000_001), "responded with more than"]
  ])("fails if the server %s", async (_, body, message) => {
    const server = createServer((_request, out) => out.end(body)).listen(0, "127.0.0.1")
    onTestFinished(() => server.close().closeAllConnections())
    await once(server, "listening")
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    await expect(open({ url }).list("shop", context)).rejects.toThrow(message)
  })

  it.each(["etcd-1:2379", "http://root:sesame@etcd-1:2379"])("rejects the URL %s", (url) => {
    expect(() => open({ url })).toThrow('option "url" is invalid')
  })
})
