/** What the live page and the commands say about a failing job when its nodes are replaced, and about a discovery that fails. */
import { dnsServer, failing } from "@gc/harness/dnsServer"
import { freePort } from "@gc/harness/ports"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"
import { createSocket } from "node:dgram"
import { once } from "node:events"
import { type AddressInfo, createServer, type Socket } from "node:net"
import type { Browser, Page } from "playwright-core"
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest"
import { eventually, launch, open, read, says } from "../../ui/interop/browser.ts"
import { Place } from "../test/support/program.ts"
import { makeShop } from "./support/shop.ts"

let browser: Browser

beforeAll(async () => {
  browser = await launch()
}, 120_000)
afterAll(() => browser.close())

const openShop = async () => {
  const shop = await makeShop()
  onTestFinished(shop.close)
  return shop
}

/** Records from now on whether the page gives the all-clear, however briefly. */
const watchAllClear = async (page: Page): Promise<() => Promise<boolean>> => {
  await page.evaluate(`globalThis.wasClear = false
    new MutationObserver(() => {
      wasClear ||= document.querySelector("h1 .ok") !== null || document.querySelector("#summary").textContent.includes("No handlers are failing")
    }).observe(document, { attributes: true, characterData: true, childList: true, subtree: true })`)
  return () => page.evaluate("wasClear")
}

/** What the commands say about a job that is failing. */
const aboutFailure = /run failed|failing on|job_failing/

/** Waits until the minute of a failure is over. */
const stopsSaying = (page: Page, text: string): Promise<void> =>
  expect.poll(() => read(page, "#problems"), { timeout: 120_000, interval: 250 }).not.toContain(text)

describe("a failing job", { timeout: 300_000 }, () => {
  it("stays a problem for a minute although its node has left, and keeps its last error in its row", async () => {
    const shop = await openShop()
    const old = await shop.start({ stuckJob: "importer" })
    const page = await open(browser, await shop.ui())
    await says(page, "#jobs tbody tr", /^importer\|(?!none)/)
    await shop.start({ stuckJob: "importer" })
    await says(page, "#jobs tbody tr", /^importer\|.*\|2$/)
    const failedAt = Date.now()
    old.child.signal("SIGUSR2")
    await says(page, "#problems", "The latest run of the job importer failed")
    await old.child.stop()
    const row = /^importer\|.* seen since [\d:]+\|1\|[\d:]+$/
    await says(page, "#jobs tbody tr.soft", row)
    await says(page, "h1", /importer last failed on .*, which is gone/)
    await stopsSaying(page, "importer")
    expect(Date.now() - failedAt).toBeGreaterThanOrEqual(60_000)
    await says(page, "#jobs tbody tr:not(.soft)", row)
    expect((await read(page, "#events li > span")).match(/^The job .*/gm)).toEqual(["The job importer began to fail"])
  })

  it("stays a problem after all nodes have restarted if it is a schedule, until a run succeeds", async () => {
    const shop = await openShop()
    const old = await shop.start({ failingSchedule: "nightly", appVersion: "1" })
    const page = await open(browser, await shop.ui())
    await says(page, "#jobs tbody tr", /^nightly\|.*\|last run failed\|/)
    const wasClear = await watchAllClear(page)
    await old.child.stop()
    const next = await shop.start({ schedule: "nightly", appVersion: "2" })
    await says(page, "#problems", "with version 1, and it hasn't run with version 2 yet")
    await says(page, "#jobs tbody tr", /^nightly\|.*\|last run failed\|running since/)
    await says(page, "#summary", "Only one node is up")

    // Neither the commands nor a new page can know of the failure.
    const fresh = await open(browser, await shop.ui())
    await says(fresh, "#jobs tbody tr", /^nightly\|.*\|none known\|/)
    for (const command of ["leaders", "stats", "doctor"]) expect(await shop.gcluster(command)).not.toMatch(aboutFailure)
    expect(await wasClear()).toBe(false)

    next.child.signal("SIGUSR2")
    await eventually(() => read(page, "#problems, #jobs")).not.toContain("failed")
  })

  it("is no longer called failing a minute after its last candidate has left", async () => {
    const shop = await openShop()
    const [old] = await Promise.all([shop.start({ failingSchedule: "nightly" }), shop.start()])
    const page = await open(browser, await shop.ui())
    await says(page, "#jobs tbody tr", /^nightly\|.*\|last run failed\|/)
    await says(page, "#summary", "Both nodes are up")
    await old.child.stop()
    await says(page, "#problems", "No node has run the job nightly since")
    const fresh = await open(browser, await shop.ui())
    await says(fresh, "#problems", "No node has run the job nightly since")
    expect(await read(fresh, "#problems")).not.toContain("failed")
    for (const command of ["leaders", "stats", "doctor"]) {
      const printed = await shop.gcluster(command)
      expect(printed).toMatch(/has\s+left/)
      expect(printed).not.toMatch(aboutFailure)
    }
    await stopsSaying(page, "The latest run of the job nightly failed")
    await says(page, "#problems .soft", /No node has run the job nightly since.*This warning expires/)
  })

  it("has a notice that doesn't pass off the time of its last attempt as that at which its only candidate left", async () => {
    const shop = await openShop()
    const [old] = await Promise.all([shop.start({ failingJob: "mailbox" }), shop.start()])
    const page = await open(browser, await shop.ui())
    await says(page, "#jobs tbody tr", /^mailbox\|none\|1\|/)
    await says(page, "#summary", "Both nodes are up")
    await old.child.stop()
    await says(
      page,
      "#problems .notice",
      /^No node has run the job mailbox since [\d:]+, and its last candidate, .*, has left\.$/
    )
  })
})

/** Starts a server on loopback, and returns its port. */
const listen = async (onConnection: (socket: Socket) => void): Promise<number> => {
  const server = createServer((socket) => onConnection(socket.on("error", () => {}))).listen(0, "127.0.0.1")
  onTestFinished(() => void server.close())
  await once(server, "listening")
  return (server.address() as AddressInfo).port
}

const hangUp = (socket: Socket) => socket.once("data", () => socket.end())

/** The options with which each discovery fails, and what its error has to mention. */
const broken: Record<string, () => Promise<readonly [options: object, cause: RegExp]>> = {
  epmd: async () => [{ port: await listen((socket) => socket.resume()) }, /epmd.*127\.0\.0\.1/],
  redis: async () => [{ url: `redis://127.0.0.1:${await listen(hangUp)}` }, /closed/],
  postgres: async () => [{ url: `postgres://node@127.0.0.1:${await listen(hangUp)}/orders` }, /closed/],
  dns: async () => {
    const scope = Scope.makeUnsafe()
    onTestFinished(() => Effect.runPromise(Scope.close(scope, Exit.void)))
    const { address } = await Effect.runPromise(Scope.provide(dnsServer(failing(2)), scope))
    return [{ domain: "web.internal.", servers: [address] }, /SERVFAIL/]
  },
  gossip: async () => {
    const rival = createSocket("udp4").bind(0, "127.0.0.1")
    onTestFinished(() => void rival.close())
    await once(rival, "listening")
    return [{ port: rival.address().port, multicastIf: "127.0.0.1" }, /EADDRINUSE/]
  }
}

describe("the page's own discovery", { timeout: 300_000 }, () => {
  const serve = async (key: string) => {
    const [place, port, [options, cause]] = await Promise.all([Place.make(), freePort(), broken[key]!()])
    onTestFinished(() => place.close())
    const shared = { cluster: "shop", transport: { tcp: { host: "127.0.0.1", port } } }
    const env = { GC_COOKIE: `hex:${"5a".repeat(32)}` }
    place.write("gc.json", { ...shared, discovery: { [key]: options } })
    const ui = place.start(["ui", "--json"], env)
    const [, url = ""] = await ui.matched(/"url":"([^"]+)"/)
    const startNode = () => place.start(["start", "--json", "--config", place.write("node.json", shared)], env)
    return { cause, startNode, ui, url }
  }

  it.each(Object.keys(broken))("has its cause and its fix on the page and in the terminal if %s fails", async (key) => {
    const { cause, ui, url } = await serve(key)
    const page = await open(browser, url)
    await says(page, "#problems li", new RegExp(`its discovery source ${key}\\S* is failing: .*${cause.source}`))
    expect(await read(page, "#problems .do")).not.toBe("")
    await ui.until("the warning", () =>
      new RegExp(`discovery ${key}\\S* is failing: .*${cause.source}`).test(ui.stderr)
    )
  })

  it("only gets a notice while a node is visible", async () => {
    const { startNode, ui, url } = await serve("redis")
    const node = startNode()
    await node.matched(/"started"/)
    const page = await open(browser, url)
    await says(page, "#asked", "as seen by 1 node")
    expect([await read(page, "#problems"), ui.stderr].join()).not.toContain("redis")
    await says(page, "#problems .notice", "its discovery source redis is failing")
    expect(await read(page, "h1")).not.toContain("discovery")
  })
})
