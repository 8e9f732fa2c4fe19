/** What the page says when its own server can't observe something. That server runs in its own process here. */
import { inside, ipBatch, makePair, removeAll } from "@gc/harness/namespaces"
import { freePort } from "@gc/harness/ports"
import { startRedis } from "@gc/harness/redis"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import type { Browser } from "playwright-core"
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest"
import { choose, expectUsable, launch, open, read, says, titled } from "./browser.ts"
import { Processes } from "./processes.ts"
import { startProxy } from "./proxy.ts"

let browser: Browser
let nodes: Processes

beforeAll(async () => {
  browser = await launch()
})
afterAll(() => browser.close())
afterEach(() => nodes.close())

const bothAreUp = "Both nodes are up and see each other"

/** A script that adds the problems to `said` whenever the page changes. */
const recordProblems = `globalThis.said = new Set()
  new MutationObserver(() => {
    for (const each of document.querySelectorAll("#problems li")) said.add(each.textContent)
  }).observe(document, { characterData: true, childList: true, subtree: true })`

describe("the page of real nodes", { timeout: 300_000 }, () => {
  it("marks a pause of its server, and a time without a visitor, and keeps its events", async () => {
    nodes = await Processes.of("a", "b")
    for (const name of nodes.ports.keys()) nodes.start(name, { job: "outbox" })
    const { server, url } = await nodes.servePage()
    const page = await open(browser, url)
    await says(page, "h1, #summary", bothAreUp)
    await nodes.running.get("b")?.kill()
    await says(page, "#events", "b is down")
    nodes.start("b")
    await says(page, "h1, #summary", bothAreUp)

    server.signal("SIGSTOP")
    await titled(page, "? No updates")
    server.signal("SIGCONT")
    await says(page, "#events", "This page wasn't watching until")
    await says(page, "h1, #summary", bothAreUp)
    expect((await read(page, "#events li")).match(/ (is|are) down/g)).toHaveLength(1)

    await page.goto("about:blank")
    await expect.poll(() => server.lines.at(-1), { timeout: 150_000 }).toBe("has 0 sockets")
    await Promise.all([...nodes.running.values()].map((child) => child.kill()))
    await page.goto(url)
    await says(page, "#problems li", /^a is down: it no longer runs.*\nb is down.*\nThe job outbox has no leader/)
    await says(page, "#events", /wasn't watching.*wasn't watching.*b is down: the link closed/)
    await expectUsable(page)
  })

  it("says that it is unknown whether two nodes with a wrong address see each other, and names the option", async () => {
    nodes = await Processes.of("a", "b", "c")
    const peers = [nodes.ports.get("c") ?? 0]
    nodes.start("c", { peers })
    for (const name of ["a", "b"]) nodes.start(name, { peers, advertise: `127.0.0.1:${await freePort()}` })
    const page = await open(browser, (await nodes.servePage({ peers: [`tcp://127.0.0.1:${peers[0]}`] })).url)
    await says(page, "h1", "3 nodes are up, but it is unknown whether a and b see each other")
    await says(page, "#problems", /a and b are not responding.*The node is running, so check .* advertise/)
    expect(await read(page, "#problems")).not.toMatch(/start the node/i)
    await choose(page, "#nodes", "a")
    await says(page, "#detail", "Seen by 1 of 2 other nodes (1 unknown). What it sees is unknown.")
  })

  it("calls a frozen leader silent and then down, without an alarm about two leaders or a link", async () => {
    nodes = await Processes.of("a", "b", "c")
    // The other nodes give up on it at different times, as they do in a larger cluster.
    nodes.start("a", { job: "digest" })
    const page = await open(browser, nodes.url, recordProblems)
    await says(page, "#jobs tbody tr", /^digest\|a\|1$/)
    nodes.start("b", { job: "digest", downAfter: "10 seconds" })
    nodes.start("c", { downAfter: "20 seconds" })
    await says(page, "h1, #summary", "All 3 nodes are up and see each other")
    await page.evaluate("said.clear()")
    nodes.signal("a", "SIGSTOP")
    await says(page, "#problems", /a is silent.*Check whether the process is paused/)
    await says(page, "#problems", "a is down")
    await says(page, "#jobs tbody tr", /^digest\|b\|1$/)
    expect(await page.evaluate("[...said].join()")).not.toMatch(/at the same time|not see|no link|cut off/)
  })

  it("follows nodes with generated names that only Redis lists through a crash and a replacement", async () => {
    nodes = await Processes.of("a", "b", "c")
    const { child, url: redis } = await startRedis()
    onTestFinished(async () => void (await child.kill()))
    for (const name of ["a", "b"]) nodes.start(name, { redis, isUnnamed: true })
    const page = await open(browser, (await nodes.servePage({ redis })).url)
    await says(page, "h1, #summary", bothAreUp)
    await nodes.running.get("b")?.kill()
    await says(page, "#problems li", /is down: the link closed.*found by redis/)
    nodes.start("c", { redis, isUnnamed: true })
    await says(page, "#events", "joined")
    await expect.poll(() => read(page, "h1, #summary"), { timeout: 150_000 }).toContain(bothAreUp)
  })

  it("works behind an HTTPS proxy, and shows the nodes as unknown while its server is cut off from them", async () => {
    nodes = await Processes.of("a", "b")
    const folder = mkdtempSync(join(tmpdir(), "gc-page-"))
    const [ofPage, ofNodes] = makePair("eth0")
    onTestFinished(() => {
      removeAll([ofPage, ofNodes])
      rmSync(folder, { recursive: true, force: true })
    })
    const plug = ["link set lo up", "link set eth0 up"]
    ipBatch(ofPage, [...plug, "address add 10.77.0.1/24 dev eth0"])
    ipBatch(ofNodes, [...plug, "address add 10.77.0.2/24 dev eth0"])
    for (const name of ["a", "b"]) nodes.start(name, { host: "10.77.0.2", job: "outbox" }, inside(ofNodes))
    const path = join(folder, "page.sock")
    const peers = [...nodes.ports.values()].map((port) => `tcp://10.77.0.2:${port}`)
    const { url } = await nodes.servePage({ peers, listen: { path }, hosts: ["ops.localhost"] }, inside(ofPage))
    const port = await startProxy(folder, path)
    const page = await open(
      browser,
      `https://ops.localhost:${port}/cluster/${url.slice(url.indexOf("#"))}`,
      recordProblems
    )
    await says(page, "h1, #summary", bothAreUp)
    await says(page, "#jobs tbody tr", /^outbox\|[ab]\|2$/)
    await choose(page, "#nodes", "a")
    await says(page, "#detail tr", /^b\|[\d.<]+ m?s\|/m)

    await page.evaluate("said.clear()")
    ipBatch(ofNodes, ["link set eth0 down"])
    await titled(page, "◆ This page can't reach any node")
    await says(page, "#problems", /^The state of a and b is unknown: .*(unreachable|firewall)/)
    await says(page, "#jobs tbody tr", /^outbox\|unknown\|2$/)
    await expectUsable(page)
    ipBatch(ofNodes, ["link set eth0 up"])
    await says(page, "h1, #summary", bothAreUp)
    await says(page, "#events", /known to be up again.*stopped responding to this page/)
    expect(await page.evaluate("[...said].join()")).not.toMatch(/[ab] is down|no leader|cannot join/)
    expect(await read(page, "#events")).not.toContain("down")
  })
})
