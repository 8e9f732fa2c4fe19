/** The page with updates from the test, for the states that real nodes would take too long to reach. */
import { patience } from "@gc/harness/Child"
import type { Browser } from "playwright-core"
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest"
import {
  boxesOf,
  choose,
  eventually,
  expectApart,
  expectUsable,
  launch,
  lookUp,
  open,
  read,
  says,
  titled,
  usePhone
} from "./browser.ts"
import { Feed, figures, healthy, nameOf, node, overloaded, podOf, split } from "./feed.ts"

let browser: Browser
let feed: Feed

beforeAll(async () => {
  browser = await launch()
})
afterAll(() => browser.close())
beforeEach(async () => {
  feed = await Feed.start()
})
afterEach(() => feed.close())

const openWith = async (size: number) => {
  feed.send(healthy(size))
  const page = await open(browser, feed.url)
  await titled(page, `All ${size} nodes are up and see each other`)
  return page
}

const names = "#nodes button.name"

describe("the page", () => {
  it("shows the problems and the busiest of 100 nodes, on a desktop and on a phone", async () => {
    const page = await openWith(100)
    await says(page, "#summary", /^All run 2\.4\.0\. No handlers are failing, and no messages are being dropped\.$/)
    const gone = nameOf(2)
    const absent = { was: "down", since: Date.now(), why: "it stopped.", sources: ["dns"], addresses: [] } as const
    const differs = { [nameOf(3)]: "suspect", [nameOf(4)]: "unseen" } as const
    const views = { [gone]: null, [nameOf(1)]: { differs } }
    feed.send({ at: Date.now(), nodes: { [gone]: null }, views, absent: { [gone]: absent } })
    await titled(page, "✕ 99 of 100 nodes are up; web-2 is down")
    expect(await read(page, names)).toBe("web-4\nweb-2\nweb-3\nweb-100\nweb-99")
    expect(await page.locator("#versions tbody .tile").count()).toBe(99)
    expect(await page.locator("#matrix").count()).toBe(1)
    await choose(page, "#nodes", "web-3")
    await says(page, "#detail tr", /^Slowest links\|Round trip\|Waiting\nweb-1\|1\.2 s\|2\.9 MiB\nweb-3\|12 ms\|0$/)
    await expectUsable(page)
    await usePhone(page)
    await expectUsable(page)

    await page.keyboard.press("Escape")
    await page.getByRole("button", { name: "Show all 100" }).click()
    await says(page, names, /^(web-\d+\n){99}web-1$/)
    // Rows keep their places while the pointer is over their table.
    await page.mouse.move(0, 0)
    await page.getByRole("searchbox", { name: "Filter" }).fill("WEB-10")
    await says(page, names, /^web-10\nweb-100$/)
  })

  it("loads again when an address with another secret is opened in its tab", async () => {
    const page = await openWith(3)
    const asked = page.waitForRequest((request) =>
      JSON.stringify([request.url(), request.headers()]).includes("another-secret")
    )
    await page.evaluate('location.hash = "another-secret"')
    expect((await asked).isNavigationRequest()).toBe(false)
  })

  it("loads in more tabs than the browser has connections, because only the last hidden tab keeps its feed", async () => {
    // A browser without a window treats all its tabs as visible.
    const setHidden = (isHidden: boolean) => `
      Object.defineProperty(document, "hidden", { value: ${isHidden}, configurable: true })
      document.dispatchEvent(new Event("visibilitychange"))`
    const first = await openWith(3)
    let last = first
    for (let tabs = 1; tabs < 7; tabs++) {
      await last.evaluate(setHidden(true))
      last = await first.context().newPage()
      await last.goto(feed.url, { timeout: patience })
      await titled(last, "All 3 nodes")
    }
    await last.evaluate(setHidden(true))
    feed.send(healthy(4))
    await titled(last, "All 4 nodes")
    await titled(first, "Paused")
    await first.evaluate(setHidden(false))
    await titled(first, "All 4 nodes")
    await titled(last, "Paused")
  })

  it("keeps the order of the rows, the focus and a selection while the figures change", async () => {
    const page = await openWith(13)
    const first = page.locator(names).first()
    await first.focus()
    await first.selectText()
    const selected = await page.evaluate("String(getSelection())")
    const reverse = (at: number) => feed.send({ at, figures: figures(13, (index) => 0.5 - index / 100, at) })
    reverse(Date.now() + 60_000)
    await says(page, "#nodes tbody tr", /^web-13\|2\.4\.0\|37%/)
    expect(await page.evaluate("[document.activeElement.textContent, String(getSelection())]")).toEqual([
      "web-13",
      selected
    ])
    expect(selected).toBe("web-13")
    await first.blur()
    reverse(Date.now() + 62_000)
    await says(page, "#nodes tbody tr", /^web-1leads report\|2\.4\.0\|49%/)
  })

  it("shows markup in every text from a node as text", async () => {
    const markup = `"><img src=x onerror="document.title='taken'">\u202e`
    const [name, key] = [`${markup}@10.0.0.9`, `call.${markup}`]
    const page = await openWith(3)
    const words = [{ key }, " is failing on ", { name }, { text: markup }]
    const trouble = {
      kind: "failing",
      name: key,
      since: 0,
      nodes: [],
      headline: words,
      detail: words,
      fix: ""
    } as const
    feed.send({
      at: Date.now(),
      cluster: markup,
      nodes: { [name]: node(9, { version: markup, addresses: [markup], metadata: { role: markup } }) },
      views: { [name]: { differs: {} } },
      processes: { [name]: { hostname: markup, pid: 7, script: markup, runtime: markup, label: markup } },
      jobs: { [markup]: { leaders: [name], candidates: [] } },
      happened: [{ id: 1, at: 0, kind: "leader", nodes: [name], job: markup, from: name, by: 0 }],
      figures: {
        ...figures(3, () => 0),
        calls: [{ name: key, nodes: 1 }],
        topics: [{ name: `topics.${markup}`, nodes: 1 }],
        troubles: [trouble]
      }
    })
    const shown = `${markup.slice(0, -1)}\\u202e`
    await titled(page, `◆ ${shown} is failing on ${shown}`)
    await choose(page, "#nodes", shown)
    await says(page, "#detail", `role=${shown}`)
    expect(await page.locator("img").count()).toBe(0)
    expect(await read(page, "#page")).not.toContain("\u202e")
    await usePhone(page)
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390)
  })

  it("shows unknown entries as unknown, and marks a job without a leader or with two", async () => {
    const page = await openWith(3)
    await lookUp(page, "ann")
    await says(page, "#found p", /^In online, “ann” is on web-1, and may be on web-2\.$/m)
    await says(page, "#presence tbody tr", /^online\|3\|1,234 counted on 2 nodes\nrooms\|1\|unknown$/)
    await choose(page, "#presence", "online")
    await says(page, "#detail tbody tr", /^web-1\|1,234\nweb-2\|unknown\nweb-3\|0$/)
    feed.send({
      at: Date.now(),
      jobs: {
        report: { leaders: [nameOf(1), nameOf(2)], candidates: [] },
        bills: { leaders: [], candidates: [nameOf(1), nameOf(2)] }
      }
    })
    await says(page, "#jobs tbody tr", /^report\|web-1 and web-2 at the same time\|2\nbills\|none\|2$/)
    feed.close()
    await says(page, "#presence", "These counts are out of date. The server behind this page is not responding.")
  })

  it("lets the reader see every problem", async () => {
    const page = await openWith(3)
    const down = { was: "down", since: 0, why: "it stopped.", sources: [], addresses: [] } as const
    feed.send({ at: Date.now(), absent: Object.fromEntries([4, 5, 6, 7, 8, 9].map((index) => [nameOf(index), down])) })
    await page.getByRole("button", { name: "Show all 6 problems" }).click()
    await says(page, "#problems li", /^(web-\d is down: it stopped\..*\n?){6}$/)
  })

  it("looks up a key while the filter contains the name of a node", async () => {
    const page = await openWith(3)
    await page.getByRole("searchbox", { name: "Filter" }).fill("web-2")
    await lookUp(page, "ann")
    await says(page, "#found", "In online, “ann” is on web-1")
    await says(page, "#presence", "Enter the exact key. Keys aren't listed")
  })

  it("shows a node's load and problems in its details, to which Back returns, and which a reload keeps", async () => {
    const page = await openWith(3)
    feed.send({ at: Date.now(), figures: { ...figures(3, () => 0.95), troubles: [overloaded(nameOf(2))] } })
    await choose(page, "#problems", "web-2")
    await says(page, "#detail :is(li, dd)", /^2\.4\.0\n95% busy\n100 MiB\n12\nweb-2 was busy\.Add processes\./)
    await choose(page, "#detail", "web-3")
    await page.reload()
    await says(page, "#detail h2", /^web-3$/)
    expect(await read(page, "#detail li")).toBe("")
    await page.goBack()
    await says(page, "#detail h2", /^web-2$/)
    await choose(page, "#detail", "web-1")
    await page.getByRole("searchbox", { name: "Filter" }).fill("web")
    await page.keyboard.press("Escape")
    await expect.poll(() => page.getByRole("searchbox", { name: "Filter" }).inputValue()).toBe("")
    expect(await page.evaluate("history.state.name")).toBe(nameOf(1))
    await page.getByRole("button", { name: "Close" }).click()
    await says(page, "#detail", /^$/)
    expect(page.url()).toBe(feed.url)

    await choose(page, "#problems", "web-2")
    feed.send({ at: Date.now(), figures: figures(3, () => 0) })
    await says(page, "#problems", /^$/)
    // The second key press arrives before the browser has gone back.
    await page.evaluate('for (const _ of [1, 2]) dispatchEvent(new KeyboardEvent("keydown", { key: "Escape" }))')
    await says(page, "h1:focus", "All 3 nodes are up")
    await choose(page, "#nodes", "web-1")
    await says(page, "#detail h2", /^web-1$/)
  })

  it("stays where it is when a node's details open, and after a reload", async () => {
    const page = await openWith(12)
    await page.setViewportSize({ width: 1_280, height: 500 })
    const happened = Array.from({ length: 14 }, (_, id) => ({
      id,
      at: id,
      kind: "up" as const,
      nodes: [nameOf(1)],
      by: 1,
      among: 1
    }))
    feed.send({ at: Date.now(), happened })
    await says(page, "#events", "joined")
    await page.locator("#jobs").scrollIntoViewIfNeeded()
    const position = await page.evaluate<number>("scrollY")
    expect(position).toBeGreaterThan(100)
    await choose(page, "#jobs", "web-1")
    await says(page, "#detail h2:focus", "web-1")
    expect(await page.evaluate("scrollY")).toBe(position)
    await page.keyboard.press("Escape")
    await says(page, "#detail", /^$/)
    expect(await page.evaluate("scrollY")).toBe(position)
    await page.reload()
    await eventually(() => page.evaluate("scrollY")).toBe(position)
  })

  it("says what it can't load after the server has ended, and keeps the banner off the details", async () => {
    const page = await openWith(40)
    await page.getByRole("button", { name: "Show all 40" }).click()
    await says(page, "#presence", "online")
    feed.close()
    await titled(page, "? No updates")
    await lookUp(page, "ann")
    await says(page, "#found", "“ann” cannot be looked up. The server behind this page is not responding.")
    await choose(page, "#presence", "online")
    await says(page, "#detail", "The counts cannot be loaded.")
    await choose(page, "#nodes", "web-1")
    await says(page, "#detail", "Its links cannot be loaded.")
    await page.evaluate("scrollTo(0, 400)")
    await expectApart(page, "#page", "#lost, #close")
  })

  it("keeps every name and figure readable on a phone", async () => {
    const schedule = {
      cron: "@daily",
      timeZone: "UTC",
      state: "waiting",
      since: 0,
      last: 0,
      next: 0,
      isStored: true
    } as const
    const loads = [{ name: podOf(1), busy: 0.95, memory: 1e8, calls: 12_345, failed: 0 }]
    feed.send({
      ...split(3),
      jobs: { "nightly-report-for-every-customer": { leaders: [podOf(2)], candidates: [], schedule } },
      figures: { ...figures(0, () => 0), loads, troubles: [overloaded(podOf(1))] }
    })
    const page = await open(browser, feed.url)
    for (const width of [820, 390, 320]) {
      await page.setViewportSize({ width, height: 700 })
      await expectApart(page, "#nodes", ".clipped span, .tag.problem, td:not(:first-child)")
      await expectApart(page, "#jobs", ".clipped span, td:nth-child(n + 3)")
      // The start of a name needs room for a character and an ellipsis.
      for (const { left, right } of await boxesOf(page, ".clipped span")) expect(right - left).toBeGreaterThan(24)
    }
    for (const { bottom, top } of await boxesOf(page, "td button")) expect(bottom - top).toBeGreaterThanOrEqual(44)
    await page.locator(names).first().click()
    const [close] = await boxesOf(page, "#close")
    expect(close!.bottom - close!.top).toBeGreaterThanOrEqual(44)
    await expectUsable(page)
  })

  it("gives every node on the map a label of its own that nothing covers", async () => {
    const page = await openWith(3)
    await page.emulateMedia({ reducedMotion: "reduce" })
    for (const sizes of [
      [11, 3],
      [13, 1],
      [2, 2, 2, 1],
      [23, 17]
    ]) {
      feed.send(split(...sizes))
      await says(page, "#map .caption", new RegExp(`^${sizes.map((size) => `${size} nodes?`).join("\n")}$`))
      for (const width of [320, 390, 1_280]) {
        await page.setViewportSize({ width, height: 700 })
        await expectApart(page, "#map", ".label, .shape, .caption")
        const labels = (await read(page, "#map .label")).split("\n")
        expect(new Set(labels).size).toBe(sizes.reduce((sum, size) => sum + size))
      }
    }
  })

  it("withdraws the all-clear after a few missed signs of life", async () => {
    const page = await openWith(3)
    await page.clock.install()
    await page.reload()
    await titled(page, "All 3 nodes are up and see each other")
    feed.isFrozen = true
    for (let step = 0; step < 8 && !(await page.title()).includes("No updates"); step++) await page.clock.runFor(1_000)
    expect(await page.title()).toBe("? No updates")
  })

  it("turns grey with the time of the last update when the server ends, and continues when it is back", async () => {
    const page = await openWith(3)
    const port = Number(new URL(feed.url).port)
    feed.close()
    await titled(page, "? No updates")
    await says(page, "#lost", /^No updates have arrived since \d\d:\d\d:\d\d\./)
    feed = await Feed.start(port)
    feed.send(healthy(4))
    await titled(page, "All 4 nodes are up and see each other")
    expect(await page.locator("#lost").isHidden()).toBe(true)
  })

  it("keeps a leader's long name readable beside a long version, and apart from the name of its job on a phone", async () => {
    const leader = `orders-production-europe-${podOf(1)}`
    const jobs = { importer: { leaders: [leader], candidates: [], failedAt: 1, leaderSince: 2 } }
    const nodes = { [leader]: node(1, { version: "2027.01.08-1a2b3c4" }) }
    feed.send({ ...healthy(0), nodes, views: { [leader]: { differs: {} } }, jobs })
    const page = await open(browser, feed.url)
    await expectApart(page, "#nodes", "button.name, .tag")
    const [name] = await boxesOf(page, names)
    expect(name!.right - name!.left).toBeGreaterThan(180)
    await usePhone(page)
    await expectApart(page, "#jobs", "td:not(.none)")
    await expectUsable(page)
  })
})
