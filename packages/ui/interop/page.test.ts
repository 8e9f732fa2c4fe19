import axe from "axe-core"
import type { Browser, BrowserContextOptions, Page } from "playwright-core"
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest"
import { launch, shoot } from "./browser.ts"
import { Feed, healthy, nameOf, node } from "./feed.ts"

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

/** Opens the page. An error in it, or a request to another server, fails the test. */
const open = async (options: BrowserContextOptions = {}): Promise<Page> => {
  const page = await (await browser.newContext({ viewport: { width: 1280, height: 900 }, ...options })).newPage()
  const wrong: Array<string> = []
  const { origin } = new URL(feed.url)
  page.on("pageerror", (error) => wrong.push(error.message))
  page.on("request", (request) => {
    if (!request.url().startsWith(origin) && !request.url().startsWith("data:")) wrong.push(request.url())
  })
  page.on("close", () => expect(wrong).toEqual([]))
  await page.goto(feed.url)
  return page
}

const titled = (page: Page, title: string) => expect.poll(() => page.title(), { timeout: 20_000 }).toBe(title)

const sizes = [3, 10, 30, 100]
const devices = [
  { colorScheme: "light", viewport: { width: 1280, height: 900 } },
  { colorScheme: "dark", viewport: { width: 390, height: 844 } }
] as const

describe("the page", () => {
  it.each(sizes.flatMap((size) => devices.map((device) => ({ size, ...device }))))(
    "fits $size nodes in $viewport.width pixels, $colorScheme, and is accessible",
    async ({ size, ...device }) => {
      feed.send(healthy(size))
      const page = await open({ ...device, bypassCSP: true })
      await titled(page, `All ${size} nodes are up and see each other`)
      const gone = nameOf(2)
      const absent = { was: "down", since: Date.now(), why: "it stopped.", sources: ["dns"], addresses: [] } as const
      const doubt = { [nameOf(1)]: { differs: { [nameOf(3)]: "suspect" } } } as const
      feed.send({
        at: Date.now(),
        nodes: { [gone]: null },
        views: { [gone]: null, ...doubt },
        absent: { [gone]: absent }
      })
      await titled(page, `✕ ${size - 1} of ${size} nodes are up; web-2 is down`)
      await page.locator("#rows button", { hasText: nameOf(3) }).click()
      await expect
        .poll(() => page.locator("#links").innerText())
        .toBe("The slowest of 9 links\nTo\tRound trip\tWaiting\nweb-1\t1.2 s\t2.9 MiB\nweb-3\t12 ms\t0 B")
      await page.locator("#presence").waitFor()
      await shoot(page, `scripted-${size}-${device.colorScheme}`, true)
      expect(await page.evaluate("document.documentElement.scrollWidth")).toBeLessThanOrEqual(device.viewport.width)
      await page.addScriptTag({ content: axe.source })
      expect(await page.evaluate("axe.run().then(({ violations }) => violations.map(({ id }) => id))")).toEqual([])
      await page.close()
    }
  )

  it("can be used by keyboard: Tab focuses a node, arrows move on, Enter opens its details, Escape returns", async () => {
    feed.send(healthy(3))
    const page = await open()
    await titled(page, "All 3 nodes are up and see each other")
    const focused = () => page.evaluate("document.activeElement.dataset.node ?? document.activeElement.id")
    await page.keyboard.press("Tab")
    expect(await focused()).toBe(nameOf(1))
    await page.keyboard.press("ArrowRight")
    expect(await focused()).toBe(nameOf(2))
    await page.keyboard.press("Enter")
    expect(await focused()).toBe("detail-name")
    expect(await page.locator("#detail").innerText()).toContain("Seen by 2 of 2 other nodes, and sees 2 of 2.")
    await page.keyboard.press("Escape")
    expect(await focused()).toBe(nameOf(2))
    expect(await page.locator("#detail").isHidden()).toBe(true)
    await page.close()
  })

  it("shows markup in names and metadata as text", async () => {
    const name = `<img/src=x/onerror=document.title='taken'>@10.0.0.9`
    const markup = `"><img src=x onerror="document.title='taken'">`
    feed.send(healthy(2))
    feed.send({
      at: Date.now(),
      nodes: { [name]: node(9, { version: markup, metadata: { role: markup } }) },
      views: { [name]: { differs: {} } }
    })
    const page = await open()
    await titled(page, "All 3 nodes are up and see each other")
    await page.locator("#rows button", { hasText: "<img" }).click()
    expect(await page.locator("#detail").innerText()).toContain(markup)
    expect(await page.locator("img").count()).toBe(0)
    await page.close()
  })

  it("shows unknown entries as unknown, and marks a job without a leader or with two", async () => {
    feed.send(healthy(3))
    const page = await open()
    await titled(page, "All 3 nodes are up and see each other")
    const says = (part: string, text: string) =>
      expect.poll(() => page.locator(part).innerText(), { timeout: 20_000 }).toBe(text)
    await page.getByRole("searchbox").fill("ann")
    await page.keyboard.press("Enter")
    await says("#found", "“ann” is on web-1, and may be on web-2.")
    await says("#presences", "online\t3\t1,234 on 2 members\nrooms\t1\tunknown")
    await says("#counts", "web-1\t1,234\nweb-2\tunknown\nweb-3\t0")
    await says("#leaders", "bills\tnone\t2\nreport\tweb-1 and web-2 at the same time\t0")
    feed.close()
    await says("#counts-source", "These counts are out of date, because the server is not responding.")
    await page.close()
  })

  it("turns grey with the time of the last update when the server ends, and continues when it is back", async () => {
    feed.send(healthy(3))
    const page = await open()
    await titled(page, "All 3 nodes are up and see each other")
    const port = Number(new URL(feed.url).port)
    feed.close()
    await titled(page, "? No updates")
    expect(await page.locator("#lost").innerText()).toMatch(/^No updates have arrived since \d\d:\d\d:\d\d\./)
    feed = await Feed.start(port)
    feed.send(healthy(4))
    await titled(page, "All 4 nodes are up and see each other")
    expect(await page.locator("#lost").isHidden()).toBe(true)
    await page.close()
  })
})
