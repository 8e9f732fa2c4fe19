import type { LogRecord } from "@gc/node"
import { livePage } from "@gc/node/page"
import { once } from "node:events"
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { createServer } from "node:http"
import { type AddressInfo, createServer as createTcpServer } from "node:net"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { describe, expect, it, onTestFinished } from "vitest"
import { joinPair, joinTest, settings } from "./support/nodes.ts"
import { hang, simulate } from "./support/simulated.ts"

const patience = { timeout: 20_000 }

describe("the metrics of a node", () => {
  it("include all that the dashboard and the alerts use for TCP, from the start", async () => {
    const a = await joinTest(settings("a"), { settle: 0 })
    a.channel("news")
    a.topics("chat")
    a.serve("price", () => 1)
    a.schedule("report", { cron: "0 3 * * *", lastRun: () => undefined }, () => {})
    const used = ["alerts.yml", "dashboard.json"].flatMap(
      (file) =>
        readFileSync(new URL(`../../../docs/deploy/observability/${file}`, import.meta.url), "utf8").match(
          /\bgc_[a-z_]+[a-z]\b/g
        ) ?? []
    )
    expect(used).toContain("gc_members_expected")
    const names = a.metrics("json").map(({ name }) => name)
    const missing = used.filter((name) => !names.includes(name) && !/^gc_(ws|dns|epmd|gossip)_/.test(name))
    // These series only exist during the problem that they report.
    expect(missing).toEqual([
      "gc_job_leaderless_since_timestamp_seconds",
      "gc_job_failed_timestamp_seconds",
      "gc_work_paused_until_timestamp_seconds"
    ])
  })

  it("are those of this node alone, with one description for each metric", async () => {
    const { a } = (await simulate(["a", "b"])).nodes
    const text = a.metrics()
    expect(text).toContain('# TYPE gc_members gauge\ngc_members{cluster="test",node="node@a"} 2\n')
    expect(text.match(/^# TYPE gc_events_total counter$/gm)).toHaveLength(1)
    expect(text).not.toContain("node@b")
  })

  it("count failed calls by their reason", async () => {
    const net = await simulate(["a", "b"])
    const { a, b } = net.nodes
    b.serve("hang", hang)
    const calls = [a.call("hang", 1, { timeout: "2s" }), a.call("nobody"), a.call("hang", 1, { node: "node@z" })]
    await net.run(Promise.allSettled(calls))
    const counted = a.metrics("json").filter(({ labels, value }) => labels["event"]?.startsWith("calls_") && value > 0)
    expect(Object.fromEntries(counted.map(({ labels, value }) => [labels["event"], value]))).toEqual({
      calls_timeout: 1,
      calls_notServed: 1,
      calls_notSent: 1
    })
  })
})

describe("a log entry", () => {
  it("has text, fields and the error for structured loggers, but only level and message are enumerable", async () => {
    const entries: Array<LogRecord> = []
    const net = await simulate(["a", "b"], { log: (entry) => entries.push(entry) })
    const begin = net.now
    const err = new Error("no database")
    net.nodes.a.schedule("report", { cron: "* * * * * *", lastRun: () => begin }, () => Promise.reject(err))
    await net.advance("10 seconds")
    const up = entries.find(({ fields, text }) => fields["node"] === "node@a" && text === "node@b is up")
    expect([up?.message, up?.fields]).toEqual([
      "node@b is up (cluster=test node=node@a)",
      { cluster: "test", node: "node@a" }
    ])
    expect(Object.keys(up ?? {})).toEqual(["level", "message"])
    expect(entries.find(({ level }) => level === "error")?.fields["err"]).toBe(err)
  })
})

describe("isReady", () => {
  it("is true after join, stays so in a partition, and is false once leaving begins", async () => {
    const { b } = await joinPair()
    await expect.poll(() => b.isReady, patience).toBe(true)
    const net = await simulate(["a", "b"])
    const { a } = net.nodes
    net.partition(["a"])
    await net.advance("20 seconds")
    expect([a.members.length, a.isReady]).toEqual([1, true])
    const leaving = a.leave()
    expect(a.isReady).toBe(false)
    await leaving
  })

  it("is false while a peer of the first lookup has neither answered nor failed", async () => {
    const silent = createTcpServer((socket) => void socket.on("error", () => {})).listen(0, "127.0.0.1")
    await once(silent, "listening")
    const connected = once(silent, "connection")
    const nodes = [`127.0.0.1:${(silent.address() as AddressInfo).port}`]
    const a = await joinTest({ ...settings("a"), discovery: { static: { nodes } } }, { settle: 0 })
    expect(a.isReady).toBe(false)
    const [socket] = await connected
    silent.close()
    socket.destroy()
    await expect.poll(() => a.isReady, patience).toBe(true)
  })
})

describe("admit", () => {
  it.each(["an object", "a file"])(
    "refuses a peer if the configuration is %s, and peers and diagnose say so",
    async (kind) => {
      const folder = mkdtempSync(join(tmpdir(), "gc-"))
      onTestFinished(() => rmSync(folder, { recursive: true }))
      writeFileSync(join(folder, "gc.json"), JSON.stringify(settings("a")), { mode: 0o600 })
      const configuration = kind === "a file" ? join(folder, "gc.json") : settings("a")
      const a = await joinTest(configuration, { admit: ({ appVersion }) => appVersion !== "1.0" })
      const old = await joinTest({ ...settings("old", [a]), appVersion: "1.0" })
      await expect
        .poll(() => old.peers(), patience)
        .toMatchObject([{ addresses: a.self.addresses, failure: { reason: "not_admitted" } }])
      const { ok, steps } = await old.diagnose(a.self.addresses[0] as string)
      expect([ok, steps.at(-1)]).toMatchObject([false, { step: "admit", reason: "not_admitted" }])
      await (await joinTest(settings("new", [a]))).awaitMembers(2)
    }
  )
})

describe("diagnose", () => {
  it("finds a member by its name, and rejects what is neither a name nor an address", async () => {
    const { a, b } = await joinPair()
    expect(b.peers()).toMatchObject([{ name: a.self.name, state: "connected", sources: ["static"] }])
    expect((await b.diagnose(a.self.name)).ok).toBe(true)
    await expect(b.diagnose("who knows")).rejects.toMatchObject({ code: "OptionInvalid" })
  })
})

describe("livePage", () => {
  it("shows the members to whoever has the token, and ends its responses when the node leaves", async () => {
    const { a, b } = await joinPair()
    const { handler, token } = await livePage(a)
    const server = createServer(handler).listen(0, "127.0.0.1")
    onTestFinished(() => server.close().closeAllConnections())
    await once(server, "listening")
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/cluster/`
    expect(await (await fetch(url)).text()).toContain("<html")
    expect((await fetch(`${url}events`)).status).toBe(401)
    const { body } = await fetch(`${url}events`, { headers: { authorization: `Bearer ${token}` } })
    let text = ""
    for await (const chunk of body ?? []) {
      text += Buffer.from(chunk).toString()
      if (text.includes(b.self.name)) await a.leave()
    }
    expect(text).toContain(b.self.name)
  })
})
