import { Reason } from "@gc/core/unstable/Errors"
import { freePort } from "@gc/harness/ports"
import { execFileSync } from "node:child_process"
import { type Browser, chromium, type Page } from "playwright-core"
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest"
import { Place, type Program } from "../test/support/program.ts"

let browser: Browser
let place: Place

beforeAll(async () => {
  browser = await chromium.launch({ executablePath: execFileSync("which", ["chromium"], { encoding: "utf8" }).trim() })
})
afterAll(() => browser.close())
beforeEach(async () => {
  place = await Place.make()
})
afterEach(() => place.close())

const cookie = "a passphrase that all nodes share"

/** Starts nodes that list each other, and opens the page of their cluster. */
const start = async (names: ReadonlyArray<string>, listedBy: (name: string) => ReadonlyArray<string> = () => names) => {
  const ports = new Map<string, number>()
  for (const name of names) ports.set(name, await freePort())
  const settings = (name: string, more: object = {}) => ({
    cluster: "orders",
    node: `${name}@127.0.0.1`,
    cookie,
    transport: { tcp: { host: "127.0.0.1", port: ports.get(name) } },
    discovery: { static: { nodes: listedBy(name).map((each) => `tcp://127.0.0.1:${ports.get(each)}`) } },
    ...more
  })
  const run = (name: string, more?: object): Program =>
    place.start(["start", "--json", "--config", place.write(`${name}.json`, settings(name, more))])
  const nodes = new Map(names.map((name) => [name, run(name)]))
  // The page lists all of them, even if the nodes list only some.
  const all = { static: { nodes: names.map((each) => `tcp://127.0.0.1:${ports.get(each)}`) } }
  const ui = place.start([
    "ui",
    "--json",
    "--config",
    place.write("ui.json", settings(names[0] ?? "", { discovery: all }))
  ])
  const url = await ui.until("its address", () => ui.lines[0])
  const page = await browser.newPage()
  await page.goto((JSON.parse(url) as { url: string }).url)
  return { node: (name: string) => nodes.get(name) as Program, page, run, ui }
}

const titled = (page: Page, title: string) => expect.poll(() => page.title(), { timeout: 50_000 }).toBe(title)

const problem = (page: Page, text: string) =>
  expect.poll(() => page.locator("#problems").innerText(), { timeout: 50_000 }).toContain(text)

/** Records the titles of the page from now on. */
const titles = async (page: Page): Promise<() => Promise<ReadonlyArray<string>>> => {
  await page.evaluate(`{
    globalThis.titles = [document.title]
    new MutationObserver(() => titles.push(document.title)).observe(document.querySelector("title"), { childList: true })
  }`)
  return () => page.evaluate("titles")
}

const healthy = "All 3 nodes are up and see each other"

describe("gcluster ui", () => {
  it("shows why a killed node is down, and its restart with another version", async () => {
    const { node, page, run } = await start(["a", "b", "c"])
    await titled(page, healthy)
    await node("b").kill()
    await titled(page, "✕ 2 of 3 nodes are up; b is down")
    await problem(page, "nothing is listening at the node's address")
    run("b", { appVersion: "2.0.0" })
    await titled(page, healthy)
    await expect
      .poll(() => page.locator("#events").innerText(), { timeout: 10_000 })
      .toContain("b restarted: now running version 2.0.0 instead of an unspecified version")
  })

  it("shows a paused process as silent, down, and up again, never as cut off", async () => {
    const { node, page } = await start(["a", "b", "c"])
    await titled(page, healthy)
    const seen = await titles(page)
    node("c").signal("SIGSTOP")
    await titled(page, "✕ 2 of 3 nodes are up; c is down")
    node("c").signal("SIGCONT")
    await titled(page, healthy)
    const all = await seen()
    expect(all).toContain("◆ c is silent")
    expect(all.filter((title) => /cut off|split|not see/.test(title))).toEqual([])
  })

  it("shows that a node has another cookie", async () => {
    const { node, page, run } = await start(["a", "b", "c"])
    await titled(page, healthy)
    await node("c").stop()
    run("c", { cookie: "a passphrase that no other one has" })
    await problem(page, Reason.explain("wrong_cookie").detail)
  })

  it("shows the cluster as split if each half lists only its own nodes", async () => {
    const half = (name: string) => (["a", "b"].includes(name) ? ["a", "b"] : ["c", "d"])
    const { page, ui } = await start(["a", "b", "c", "d"], half)
    await titled(page, "✕ The cluster is split into groups of 2 and 2 nodes that do not see each other")
    await expect.poll(() => page.locator(".rift").count(), { timeout: 10_000 }).toBe(1)
    expect((await ui.stop("SIGINT")).code).toBe(0)
    await titled(page, "? No updates")
  })
})
