/**
 * What the live page and the commands say about the deploys of a cluster with default settings. On a busy machine, a node may really be
 * overloaded or silent, so the tests leave those problems out.
 */
import { unpackReleased } from "@gc/harness/lastRelease"
import { sized } from "@gc/harness/size"
import type { Browser, Page } from "playwright-core"
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest"
import { eventually, expectUsable, launch, open, read, says } from "../../ui/interop/browser.ts"
import { makeShop, type Shop } from "./support/shop.ts"

let browser: Browser
let shop: Shop
/** The first test removes a job from this cluster, and the last one looks at it again, so that no test waits for a whole minute. */
let pruned: Shop

beforeAll(async () => {
  ;[browser, pruned] = await Promise.all([launch(), makeShop(), unpackReleased()])
}, 120_000)
afterAll(() => Promise.all([browser.close(), pruned.close()]))
beforeEach(async () => {
  shop = await makeShop()
})
afterEach(() => shop.close())

const settled = (page: Page, text: string): Promise<void> => says(page, "h1, #summary", text)

/** A script that collects every warning and error in `alarms`, however briefly the page shows it. */
const recordAlarms = `globalThis.alarms = new Set()
  new MutationObserver(() => {
    for (const { textContent } of document.querySelectorAll("#problems li:not(.notice)")) alarms.add(textContent)
  }).observe(document, { attributes: true, characterData: true, childList: true, subtree: true })`

const alarmsOf = async (page: Page): Promise<ReadonlyArray<string>> =>
  (await page.evaluate<Array<string>>("[...alarms]")).filter((text) => !/event loop|overloaded|silent/.test(text))

const hasMembers = (count: number): Promise<void> =>
  eventually(async () => (await shop.gcluster("members")).match(/^node-/gm)?.length).toBe(count)

describe("the deploys of a cluster with generated names and epmd", { timeout: 600_000 }, () => {
  it("only notes at first when the last candidate of a removed job has left", async () => {
    const old = await pruned.start({ job: "report" })
    const page = await open(browser, await pruned.ui(), recordAlarms)
    await pruned.start({}, "last")
    await settled(page, "Both nodes are up and see each other")
    await says(page, "#jobs tbody tr", /^report\|(?!none)/)
    await old.child.stop()
    await says(
      page,
      "#problems .notice",
      /^No node has run the job report since [\d:]+, and its last candidate, .*, has left\.$/
    )
    expect(await alarmsOf(page)).toEqual([])
    await expectUsable(page)
  })

  it("lists a crash on a page that is opened after a deploy has started a new node and stopped an old one", async () => {
    const [victim, old] = await Promise.all([shop.start(), shop.start(), shop.start()])
    await hasMembers(3)
    await victim.child.kill()
    await eventually(() => shop.gcluster("peers")).toMatch(/no longer listed|discovery does not list it/)
    await shop.start()
    await hasMembers(3)
    await old.child.stop()
    const page = await open(browser, await shop.ui())
    await settled(page, "Both nodes are up and see each other")
    await says(page, "#events li > span", new RegExp(`^${victim.name} is down$`, "m"))
  })

  it("doesn't announce a leader that has left, although a paused node still lists it", async () => {
    const leader = await shop.start({ job: "outbox", drains: true })
    const other = await shop.start({ job: "outbox" })
    const page = await open(browser, await shop.ui())
    await settled(page, "Both nodes are up and see each other")
    await says(page, "#jobs tbody tr", `(pid ${leader.child.pid})|2`)
    other.child.signal("SIGSTOP")
    await leader.child.stop()
    other.child.signal("SIGCONT")
    await says(page, "#events", /took over outbox|is the leader of outbox/)
    await says(page, "#jobs tbody tr", /^outbox\|(?!none|unknown).*\|1$/)
    await says(page, "#events", `(pid ${leader.child.pid}) left`)
    expect(await read(page, "#events li > span")).not.toMatch(
      new RegExp(`${leader.child.pid}\\) is the leader[^]* left`)
    )
  })

  it("gives the time of a handler, and doesn't call it slow, if its key has returned late", async () => {
    const [holder] = await Promise.all([shop.start({ lamps: "waits" }), shop.start({ lamps: "calls" })])
    const page = await open(browser, await shop.ui())
    await says(page, "#calls tr", /^registry\.lamps\|2\|.*\|[1-9]\d*$/m)
    holder.child.signal("SIGUSR2")
    await says(page, "#problems", /used up their timeout.*the holder of a key/)
    expect(await read(page, "h1, #problems")).not.toMatch(/Speed up|is failing on/)
  })

  it("raises no alarm during rolling deploys and scale-downs", async () => {
    const start = (version: number) => shop.start({ job: "outbox", appVersion: String(version) })
    const nodes = await Promise.all([start(0), start(0)])
    const page = await open(browser, await shop.ui(), recordAlarms)
    await settled(page, "Both nodes are up and see each other")
    for (let version = 1; version <= sized(2, 10); version++) {
      const [first, second] = nodes.splice(0)
      nodes.push(await start(version))
      await first!.child.stop()
      await second!.child.stop()
      const [kept, spare] = await Promise.all([start(version), start(version)])
      nodes.push(kept)
      await says(page, "#asked", "as seen by 3 nodes")
      await spare.child.stop()
      await settled(page, "Both nodes are up and see each other")
    }
    await says(page, "h1:has(.ok)", "Both nodes are up and see each other")
    expect(await alarmsOf(page)).toEqual([])
    expect(await read(page, "#events")).not.toContain("down")
  })

  it("warns of the removed job after a minute, and says when that expires, although a node of the last release reports it", async () => {
    const page = await open(browser, await pruned.ui())
    await eventually(() => read(page, "#problems .soft")).toMatch(
      /job report.* has left.*unless you have removed or renamed it\. This warning expires by [\d:]+\./
    )
    expect(await read(page, "#problems .bad, #jobs tr.bad")).toBe("")
    for (const command of ["leaders", "stats", "doctor"])
      expect(await pruned.gcluster(command)).toMatch(/has\s+left[^]*unless you have removed or renamed\s+the\s+job/)
  })
})
