/** The page with updates from the test, for the states that real nodes would take too long to reach. */
import type { Browser } from "playwright-core"
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest"
import { choose, expectUsable, launch, lookUp, open, read, says, titled, usePhone } from "./browser.ts"
import { Feed, figures, healthy, nameOf, node } from "./feed.ts"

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
    await says(page, "#summary", /^All run 2\.4\.0\. No calls are failing, and no messages are being dropped\.$/)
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
      jobs: { [markup]: { leaders: [name], waiting: 0, candidates: [] } },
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
    await says(page, "#presence tbody tr", /^online\|3\|1,234 on 2 nodes\nrooms\|1\|unknown$/)
    await choose(page, "#presence", "online")
    await says(page, "#detail tbody tr", /^web-1\|1,234\nweb-2\|unknown\nweb-3\|0$/)
    await says(page, "#jobs tbody tr", /^report\|web-1 and web-2 at the same time\|2\nbills\|none\|2$/)
    feed.close()
    await says(page, "#presence", "These counts are out of date, because the server is not responding.")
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
})
