/**
 * The page of real processes. On a busy machine, any of them may really be overloaded or silent for a while, which the
 * page then says. The tests therefore wait for the sentences that they expect, and never rule out such a problem.
 */
import { Reason } from "@gc/core/unstable/Errors"
import { releasedFolder, unpackReleased } from "@gc/harness/lastRelease"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { hostname } from "node:os"
import { pathToFileURL } from "node:url"
import type { Browser, Page } from "playwright-core"
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest"
import { choose, eventually, expectUsable, launch, lookUp, open, read, says, titled, usePhone } from "./browser.ts"
import { Processes } from "./processes.ts"

let browser: Browser
let nodes: Processes

beforeAll(async () => {
  browser = await launch()
})
afterAll(() => browser.close())
afterEach(() => nodes.close())

/** If a node is overloaded, this sentence moves from the headline to the line below it. */
const allAreUp = (page: Page, size: number) => says(page, "h1, #summary", `All ${size} nodes are up and see each other`)

/** A script that adds a line to `headlines` for each state of the page, however short. */
const recordHeadlines = `globalThis.headlines = ""
  new MutationObserver(() => {
    const [sign, ...texts] = document.querySelectorAll("h1 .glyph, h1 span, #summary")
    headlines += sign?.getAttribute("class") + ": " + texts.map((each) => each.textContent).join(" ") + "\\n"
  }).observe(document, { attributes: true, characterData: true, childList: true, subtree: true })`

const focused = (page: Page) => read(page, ":focus")

/** Presses Tab until the button with this name has the focus. */
const tabTo = async (page: Page, card: string, name: string): Promise<void> => {
  for (let presses = 0; (await read(page, `${card} :focus`)) !== name; presses++) {
    expect(presses).toBeLessThan(100)
    await page.keyboard.press("Tab")
  }
}

describe("the page of real nodes", { timeout: 240_000 }, () => {
  it("shows a process that is killed, restarted, paused and resumed, and one with another cookie", async () => {
    nodes = await Processes.of("web-1", "web-2", "web-3")
    for (const name of ["web-1", "web-2"]) nodes.start(name)
    const page = await open(browser, nodes.url)
    await titled(page, "✕ 2 of 3 nodes are up; 127.0.0.1:")
    nodes.start("web-3")
    await allAreUp(page, 3)

    nodes.signal("web-3", "SIGKILL")
    await titled(page, "✕ 2 of 3 nodes are up; web-3 is down")
    await says(
      page,
      "#problems p",
      /^web-3 is down: the link closed, and nothing is listening at the node's address\.\nCheck the node's log to see why it exited, and start it again\.\n.*next attempt at \d\d:/m
    )

    nodes.start("web-3", { version: "2.4.1" })
    await allAreUp(page, 3)
    await says(page, "#events", "web-3 restarted: now running version 2.4.1 instead of version 2.4.0")
    await says(page, "#summary", "1 of 3 nodes runs 2.4.1, and it started")
    await choose(page, "#nodes", "web-2")
    await says(page, "#detail tr", /^Links\|.*(\nweb-[13]\|[\d.<]+ m?s\|0){2}$/)
    await says(page, "#nodes tr", /^web-2.*\|\d+%\|[\d.]+ MiB\|/m)

    nodes.signal("web-2", "SIGSTOP")
    await says(page, "#nodes tr", /^web-2silent\|2\.4\.0\|unknown\|unknown\|/m)
    await says(page, "#problems", /web-2 is silent|web-2.* are silent/)
    nodes.signal("web-2", "SIGCONT")
    await allAreUp(page, 3)

    nodes.signal("web-1", "SIGTERM")
    await nodes.running.get("web-1")?.ended
    nodes.start("web-1", { cookie: `hex:${"a5".repeat(32)}` })
    await titled(page, "✕ 2 of 3 nodes are up; web-1 cannot join")
    await says(page, "#problems", `web-1 cannot join: ${Reason.explain("wrong_cookie").detail}.`)

    await nodes.closePage()
    await titled(page, "? No updates")
  })

  it("shows failing calls and dropped messages beside a node of the last release, by keyboard, in light and on a dark phone", async () => {
    ;[nodes] = await Promise.all([Processes.of("good", "bad", "old"), unpackReleased()])
    const markup = `<img src=x onerror="document.title='taken'">`
    const library = pathToFileURL(`${releasedFolder}/packages/node/src/index.ts`).href
    nodes.start("good", { isUnnamed: true, serves: { price: "answers" } })
    nodes.start("bad", { version: "2.5.0", serves: { price: "throws" }, floods: "chat", metadata: { role: markup } })
    nodes.start("old", { library, version: "1.0.0", serves: { tax: "answers" } })
    const page = await open(browser, nodes.url)
    await says(
      page,
      "#problems",
      /price failed \d+ times in the last \d+ seconds, and only on nodes that run 2\.5\.0\./
    )
    await says(
      page,
      "#problems",
      /chat dropped \d+ messages in the last \d+ seconds, because a subscription on bad isn't/
    )
    await says(page, "#nodes tr", /^old.*\|1\.0\.0\|(?!.*unknown).*\|\d+ (s|min)$/m)
    await says(page, "#nodes button.name", hostname())
    await says(page, "#calls tbody tr", /^price\|2\|.*%\ntax\|1\|(?!.*unknown).*$/)
    await says(page, "#versions tr", /^1\.0\.0\|1\|(?!.*unknown).*$/m)

    await tabTo(page, "#calls", "price")
    await page.keyboard.press("Enter")
    await says(page, "#detail tbody tr", /^bad\|.*\|100%$/m)
    expect(await read(page, "#detail h2:focus")).toBe("price")
    await expectUsable(page)
    await tabTo(page, "#detail", "bad")
    await page.keyboard.press("Enter")
    await says(page, "#detail dd", new RegExp(`^node\\.mjs, pid ${nodes.running.get("bad")?.pid} on `, "m"))
    await says(page, "#detail dd", `price\nchat\nrole=${markup}\n`)
    expect(await page.locator("img").count()).toBe(0)
    await usePhone(page)
    await expectUsable(page)
    await page.keyboard.press("Escape")
    await says(page, "#detail", /^$/)
    expect(await focused(page)).toBe("price")
  })

  it("shows presences, the nodes that have a key, jobs and schedules, and who takes a job over", async () => {
    nodes = await Processes.of("a", "b")
    const markup = `<img src=x onerror="document.title='taken'">&key=\u202e`
    const users = Array.from({ length: 1_200 }, (_, index) => `user:${index}`)
    nodes.start("a", { presences: { online: [...users, markup] }, job: "mailbox", schedule: "report" })
    const page = await open(browser, nodes.url)
    await says(page, "#jobs tbody tr", /^mailbox\|a\|1\|–\|–\nreport\|a\|1\|\d+ \w+ [\d:]+\|running since [\d:]+$/)
    nodes.start("b", { presences: { online: ["user:7"], workers: ["thumbnails", " padded"] }, job: "mailbox" })
    await says(page, "#presence tbody tr", /^online\|2\|1,202\nworkers\|1\|2$/)
    await choose(page, "#presence", "online")
    await says(page, "#detail tbody tr", /^a\|1,201\nb\|1$/)
    await says(page, "#jobs tbody tr", /^mailbox\|a\|2\|/)

    await lookUp(page, markup)
    await says(page, "#found", `In online, “${markup.slice(0, -1)}\\u202e” is on a.`)
    expect(await page.locator("img").count()).toBe(0)
    await lookUp(page, "thumbnails")
    await says(page, "#found p", /^In workers, “thumbnails” is on b\.$/)
    await lookUp(page, " padded")
    await says(page, "#found", "In workers, “ padded” is on b.")
    await page.getByRole("searchbox", { name: "Filter" }).fill("user:7 ")
    await says(page, "#filtered-key p", /^In online, “user:7” is on a and b\.$/)
    await page.getByRole("searchbox", { name: "Filter" }).clear()
    await lookUp(page, " user:7 ")
    await says(page, "#found", "In online, “user:7” is on a and b.")

    nodes.signal("a", "SIGKILL")
    await says(page, "#found", "In online, “user:7” is on b.")
    await says(page, "#events", "b took over mailbox from a")
    expect(await read(page, "#events")).not.toContain("metadata")
    await says(page, "#problems", "The job report has no leader, because its last candidate, a, is gone.")
    nodes.signal("b", "SIGKILL")
    await says(page, "#events li", /b is down: the link closed/)
    await says(page, "#jobs tbody tr", /^mailbox\|none\|0\nreport\|none\|0$/)
    await says(page, "#presence", /^$/)
  })

  it("shows a job whose only candidate was killed before it was opened, even after another node has joined", async () => {
    nodes = await Processes.of("web-1", "web-2", "worker-1")
    nodes.start("web-1")
    nodes.start("worker-1", { job: "outbox" })
    const web = nodes.running.get("web-1")!
    await eventually(async () => web.stdout).toContain("oldest.outbox")
    await nodes.running.get("worker-1")?.kill()
    nodes.start("web-2")
    const page = await open(browser, nodes.url)
    await says(page, "#nodes tr", /^web-2/m)
    await says(page, "#problems", "The job outbox has no leader, because its last candidate, worker-1, is gone.")
    await says(page, "#jobs tbody tr", /^outbox\|none\|0$/)

    nodes.start("worker-1", { job: "outbox" })
    await says(page, "#jobs tbody tr", /^outbox\|worker-1\|1$/)
    await allAreUp(page, 3)
  })

  it("keeps the row of a job whose only candidate stops, and shows the last error of a job that keeps failing", async () => {
    nodes = await Processes.of("web-1", "worker-1")
    nodes.start("web-1", { failingJob: "backup" })
    nodes.start("worker-1", { job: "outbox" })
    const page = await open(browser, nodes.url)
    await says(page, "#jobs tbody tr", /^backup\|none\|1\|[\d:]+\noutbox\|worker-1\|1\|–$/)
    await says(page, "#problems", "The latest run of the job backup failed on web-1.")

    nodes.signal("worker-1", "SIGTERM")
    await says(page, "#events", "worker-1 left")
    await says(page, "#jobs tbody tr", /^backup\|none\|1\|[\d:]+\noutbox\|none\|0\|–$/)
    await expectUsable(page)
    expect(await read(page, "#problems, #jobs")).not.toContain("personal data")
  })

  it("counts the calls that find no server as failed, both in the row and in its details", async () => {
    nodes = await Processes.of("web-1", "worker-1")
    nodes.start("web-1", { calls: "invoice" })
    nodes.start("worker-1", { serves: { invoice: "answers" } })
    const page = await open(browser, nodes.url)
    await says(page, "#calls tbody tr", /^invoice\|1\|/)
    nodes.signal("worker-1", "SIGKILL")
    await says(page, "#calls tbody tr", /^invoice\|0\|.*\|100%$/)
    await choose(page, "#calls", "invoice")
    await says(page, "#detail p", /^Of (\d+) calls in the last \d+ seconds, \1 failed: .*\d+ found no server\.$/m)
  })

  it("marks a node that is stopping, and reports no problem about it or its job", async () => {
    nodes = await Processes.of("web-1", "web-2")
    nodes.start("web-1", { job: "outbox", drains: true })
    const page = await open(browser, nodes.url)
    await says(page, "#jobs tbody tr", /^outbox\|web-1\|1$/)
    nodes.start("web-2", { job: "outbox" })
    await says(page, "#jobs tbody tr", /^outbox\|web-1\|2$/)
    await says(page, "h1, #summary", "Both nodes are up and see each other")

    nodes.signal("web-1", "SIGTERM")
    await says(page, "#nodes tr", /^web-1stopping\|/m)
    await says(page, "h1, #summary", "Both nodes are up and see each other")
    expect(await page.locator("#nodes tr.bad, #jobs tr.bad, #jobs tr.soft").count()).toBe(0)
    nodes.signal("web-1", "SIGTERM")
    await says(page, "#events", "web-2 took over outbox from web-1")
    expect(await read(page, "#events")).not.toMatch(/metadata|down|silent/)
  })

  it("names the nodes that went down before it was opened, with the time, and never calls that cluster healthy", async () => {
    nodes = await Processes.of("a", "b", "c")
    for (const name of nodes.ports.keys()) nodes.start(name)
    const a = nodes.running.get("a")!
    await eventually(async () => a.stdout).toContain("3 members")
    for (const name of ["b", "c"]) nodes.signal(name, "SIGKILL")
    await eventually(async () => a.stdout).toMatch(/3 members[^]*1 members/)
    const openedAt = Date.now()
    const page = await open(browser, nodes.url, recordHeadlines)
    await says(page, "#problems li", /^b is down: the link closed.*\nc is down: the link closed/)
    await says(page, "#events", /b and c are down|[bc] is down/)
    const times = await page.evaluate<Array<string>>(
      '[...document.querySelectorAll("#events time")].map((each) => each.dateTime)'
    )
    expect(Math.max(...times.map(Date.parse))).toBeLessThanOrEqual(openedAt)
    expect(await page.evaluate("headlines")).not.toContain("glyph ok")
  })

  it("is neutral until a node has reported, and says why it refuses a visitor", async () => {
    nodes = await Processes.of("a")
    nodes.start("a")
    await eventually(async () => nodes.running.get("a")?.stdout).toContain("1 members")
    const page = await open(browser, nodes.url, recordHeadlines)
    await says(page, "h1, #summary", "Only one node is up")
    const headlines = await page.evaluate<string>("headlines")
    expect(headlines).toContain("glyph none")
    expect(headlines).not.toMatch(/glyph ok.*Waiting for the nodes/)

    const [address = "", token = ""] = nodes.url.split("#")
    for (const wrong of [address, `${address}#${token.slice(0, 16)}`]) {
      await says(
        await open(browser, wrong),
        "#page",
        /^The cluster cannot be shownThe token in this address is missing or wrong\./
      )
    }

    const headers = { authorization: `Bearer ${token}` }
    const others = await Promise.all(Array.from({ length: 15 }, () => fetch(`${address}events`, { headers })))
    const late = await open(browser, nodes.url)
    await says(late, "#page", "This page is already open 16 times, which is the limit.")
    for (const { body } of others) await body?.cancel()
    await says(late, "h1, #summary", "Only one node is up")
  })

  it("opens from a link on another site, which can neither read nor embed it", async () => {
    nodes = await Processes.of("a")
    nodes.start("a")
    const wiki = createServer((_, response) => {
      response.writeHead(200, { "content-type": "text/html" })
      response.end(`<a href="${nodes.url}">cluster</a><iframe src="${nodes.url}"></iframe>`)
    })
    const page = await browser.newPage()
    onTestFinished(async () => {
      await page.close()
      wiki.close()
    })
    await once(wiki.listen(0, "127.0.0.1"), "listening")
    const framed = page.waitForResponse((response) => nodes.url.startsWith(response.url()))
    await page.goto(`http://localhost:${(wiki.address() as AddressInfo).port}/`)
    expect((await framed).status()).toBe(403)
    expect(await page.evaluate(`fetch("${nodes.url}").then(() => "read", () => "refused")`)).toBe("refused")

    await page.getByRole("link").click()
    await says(page, "h1, #summary", "Only one node is up")
    await page.reload()
    await says(page, "h1, #summary", "Only one node is up")
  })

  it("shows the cluster as split if each half lists only its own nodes, and lets the keyboard move through the map", async () => {
    nodes = await Processes.of("a", "b", "c", "d")
    const all = [...nodes.ports]
    for (const half of [all.slice(0, 2), all.slice(2)]) {
      for (const [name] of half) nodes.start(name, { peers: half.map(([, port]) => port) })
    }
    const page = await open(browser, nodes.url)
    await titled(page, "✕ The cluster is split into groups of 2 and 2 nodes that do not see each other")
    await says(page, "#problems", /^a and b have no link to c and d: the nodes on each side can still see each other/)
    expect(await page.locator("#matrix").count()).toBe(1)
    await tabTo(page, "#map", "a")
    await page.keyboard.press("ArrowRight")
    await page.keyboard.press("Enter")
    await says(page, "#detail h2:focus", /^b$/)
    await page.keyboard.press("Escape")
    await says(page, "#map :focus", /^b$/)
  })

  it("shows the reason that one of two nodes has for not seeing the other", async () => {
    nodes = await Processes.of("a", "b", "c")
    const middle = nodes.ports.get("c") ?? 0
    // Nothing listens at the addresses that these two advertise, but both find c.
    nodes.start("c", { peers: [middle] })
    const page = await open(browser, nodes.url)
    // The page hears of a and b from c, before it finds them at their listed addresses.
    await says(page, "#asked", "as seen by 1 node")
    for (const name of ["a", "b"]) nodes.start(name, { peers: [middle], advertise: "127.0.0.1:9" })
    await titled(page, "✕ a and b do not see each other")
    await says(
      page,
      "#problems",
      /^a and b do not see each other: when (a connects to b|b connects to a), nothing is listening on this port\./
    )
  })
})
