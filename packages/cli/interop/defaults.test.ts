/**
 * The live page, the commands and the metrics of a cluster with default settings. On a busy machine, a node may really be
 * overloaded, so the tests look for their sentences among all problems, and not only in the headline.
 */
import { unpackReleased } from "@gc/harness/lastRelease"
import { setTimeout as sleep } from "node:timers/promises"
import type { Browser, Page } from "playwright-core"
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest"
import {
  boxesOf,
  choose,
  eventually,
  expectUsable,
  launch,
  lookUp,
  open,
  read,
  says,
  usePhone
} from "../../ui/interop/browser.ts"
import { makeShop, type Shop } from "./support/shop.ts"

let browser: Browser
let shop: Shop

/** A node only passes for the successor of one that is a minute older, so this cluster ages during the other tests. */
const makeOldShop = async () => {
  const made = await makeShop()
  const [web, worker] = await Promise.all([
    made.start({ appVersion: "1.0.0" }),
    made.start({ appVersion: "1.0.0", job: "outbox" })
  ])
  return { ...made, web, worker, startedAt: Date.now() }
}
let old: Awaited<ReturnType<typeof makeOldShop>>

beforeAll(async () => {
  ;[browser, old] = await Promise.all([launch(), makeOldShop(), unpackReleased()])
}, 120_000)
afterAll(() => Promise.all([browser.close(), old.close()]))
beforeEach(async () => {
  shop = await makeShop()
})
afterEach(() => shop.close())

const three = (work: Parameters<Shop["start"]>[0] = {}) =>
  Promise.all([shop.start(work), shop.start(work), shop.start(work)])

const settled = (page: Page, text: string) => says(page, "h1, #summary", text)

describe("a cluster with generated names and epmd", { timeout: 300_000 }, () => {
  it("shows a crash on a page that is opened after the members have stopped dialling the node", async () => {
    const [{ child, name }] = await three()
    await eventually(() => shop.gcluster("members")).toSatisfy((text: string) => text.match(/^node-/gm)?.length === 3)
    await child.kill()
    await eventually(() => shop.gcluster("peers")).toMatch(/no longer listed|discovery does not list it/)
    const page = await open(browser, await shop.ui())
    await says(page, "h1", `2 of 3 nodes are up; ${name} is down`)
    await choose(page, "#nodes", name)
    await says(page, "#detail dd", /^on 127\.0\.0\.1, with an unknown pid$/m)
    expect(await shop.gcluster("stats")).toMatch(new RegExp(`^MISSING.*\n${name} `, "m"))
    expect(await shop.gcluster("doctor")).toMatch(new RegExp(`${name}.*members_lost`))
    await shop.start()
    await settled(page, "All 3 nodes are up and see each other")
  })

  it("keeps a schedule failing when its leader restarts or gets another version, until a run succeeds", async () => {
    const work = { failingSchedule: "report", appVersion: "1.0.0" }
    const first = await shop.start(work)
    await eventually(first.metrics).toContain("gc_job_failed_timestamp_seconds")
    const second = await shop.start(work)
    await first.child.stop()
    await eventually(second.metrics).toContain("gc_job_failed_timestamp_seconds")
    const page = await open(browser, await shop.ui())
    await says(page, "#problems", `The latest run of the job report failed on ${first.name}`)
    await says(page, "#jobs tbody tr", /^report\|.*\|last run failed\|/)
    await settled(page, "Only one node is up")
    expect(await read(page, "#summary")).not.toContain("No handlers are failing")
    expect(await shop.gcluster("leaders")).toContain(`last run failed  failing on ${first.name}`)
    expect(await shop.gcluster("stats")).toContain(`report is failing on ${first.name}`)
    expect(await shop.gcluster("doctor")).toContain("job_failing")

    const third = await shop.start({ schedule: "report", appVersion: "1.0.1" })
    await second.child.stop()
    const versions = "with version 1.0.0, and it hasn't run with version 1.0.1 yet"
    await says(page, "#jobs tbody tr", /^report\|.*\|last run failed\|running since/)
    await says(page, "#problems", versions)
    for (const command of ["leaders", "stats", "doctor"]) expect(await shop.gcluster(command)).toContain(versions)
    expect(await third.metrics()).not.toContain("gc_job_failed_timestamp_seconds")
    expect(await read(page, "#summary")).not.toContain("No handlers are failing")

    third.child.signal("SIGUSR2")
    await eventually(() => read(page, "#problems")).not.toContain("job report")
  })

  it("counts the calls to a key that nobody holds without an alarm, and finds a key among many presences", async () => {
    const work = { registry: "devices", presences: ["a", "b", "c", "d", "e", "f"] }
    const [holder] = await Promise.all([shop.start({ ...work, holds: "printer" }), shop.start(work)])
    const page = await open(browser, await shop.ui())
    await says(page, "#calls tr", /\|Failing\|Not held\nregistry\.devices\|2\|.*\|0\|[1-9]\d*$/)
    await choose(page, "#calls", "registry.devices")
    await says(page, "#detail p", /\d+ calls went to a key that nobody held/)
    await page.keyboard.press("Escape")
    expect(await read(page, "#problems")).not.toContain("devices")
    expect(await shop.gcluster("stats")).toMatch(/NOT HELD\/S\ncall\.registry\.devices .* [\d.]+$/m)
    expect(await holder.metrics()).toContain("gc_calls_not_held_total")

    const found = new RegExp(`^In registry\\.devices, “printer” is on .*${holder.child.pid}\\)\\.$`)
    await lookUp(page, "printer")
    await says(page, "#found p", found)
    await lookUp(page, "scanner")
    await says(page, "#found p", /^“scanner” is not on any node\.$/)
    await page.getByRole("searchbox", { name: "Filter" }).fill("printer")
    await says(page, "#filtered-key p", found)
    await usePhone(page)
    const heights = (await boxesOf(page, "input, #find button")).map(({ bottom, top }) => bottom - top)
    expect(heights).toEqual([44, 44, 44])
  })

  it("has one event for a job that keeps failing on three nodes", async () => {
    await shop.start()
    const page = await open(browser, await shop.ui())
    await settled(page, "Only one node is up")
    const nodes = await three({ failingJob: "mailbox" })
    const failures = () => nodes.map(({ child }) => `${child.stdout}${child.stderr}`.split("mailbox failed").length - 1)
    await eventually(async () => Math.min(...failures())).toBeGreaterThanOrEqual(4)
    await says(page, "#jobs tbody tr", /^mailbox\|none\|3\|/)
    const events = (await read(page, "#events li > span")).split("\n")
    expect(events.filter((line) => line.includes("mailbox"))).toEqual(["The job mailbox began to fail"])
    expect(await shop.gcluster("leaders")).toMatch(/^mailbox +\S+ +[23] +failing on/m)
  })

  it("shows a cache by its name beside a node of the last release, whose page works too", async () => {
    const work = { cache: "products" }
    const [{ child }] = await Promise.all([
      shop.start({ ...work, appVersion: "2027.01.08-1a2b3c4", job: "outbox" }),
      shop.start({ ...work, appVersion: "2027.01.07-5d6e7f8", failingSchedule: "report" }, "last")
    ])
    const page = await open(browser, await shop.ui())
    await says(page, "#caches tr", /\|Hits\|Failed lookups\|Waiting writes\nproducts\|2\|[\d.]+\|\d+%\|0\|0$/)
    child.signal("SIGUSR2")
    await says(page, "#problems", /The lookup of the cache products failed \d+ times/)
    await says(page, "#problems", "The latest run of the job report failed")
    expect(await read(page, "#topics")).toBe("")
    expect(await read(page, "#summary")).not.toContain("No handlers are failing")
    const stats = await shop.gcluster("stats")
    expect(stats).toContain("The cache products is failing")
    expect(stats).not.toContain("gc.cache")

    const isWhole =
      "[...document.querySelectorAll('#nodes td:nth-child(2)')].map((td) => td.scrollWidth <= td.clientWidth)"
    expect(await page.evaluate(isWhole)).toEqual([true, true])
    await expectUsable(page)
    await usePhone(page)
    await expectUsable(page)

    await shop.start({ failingSchedule: "digest", registry: "devices" })
    const earlier = await open(browser, await shop.ui("last"))
    await settled(earlier, "All 3 nodes are up and see each other")
    await says(earlier, "#problems", "The latest run of the job digest failed")
  })

  it("says that all nodes have left, and that they were stopping", async () => {
    const nodes = await three()
    const record = `globalThis.headlines = new Set()
      new MutationObserver(() => headlines.add(document.querySelector("h1")?.textContent)).observe(document, { characterData: true, childList: true, subtree: true })`
    const page = await open(browser, await shop.ui(), record)
    await settled(page, "All 3 nodes are up and see each other")
    for (const { child } of nodes) await child.stop()
    await says(page, "h1:has(.bad)", "All nodes have left")
    await says(page, "#events", /(is|are) stopping/)
    expect(await page.evaluate("[...headlines]")).not.toContain("No nodes have been found yet")
  })

  it("keeps the job of a killed worker without a leader while another node is deployed", async () => {
    await sleep(Math.max(0, old.startedAt + 60_000 - Date.now()))
    await old.worker.child.kill()
    const web = await old.start({ appVersion: "1.1.0" })
    const page = await open(browser, await old.ui())
    await says(page, "#summary", "1 of 2 nodes runs 1.1.0")
    await says(page, "#problems", "The job outbox has no leader, because its last candidate")
    expect(await old.gcluster("leaders")).toContain(`last candidate ${old.worker.name}`)
    expect(await old.gcluster("doctor")).toContain("job_leaderless")
    expect(await web.metrics()).toContain("gc_job_leaderless_since_timestamp_seconds")
  })
})
