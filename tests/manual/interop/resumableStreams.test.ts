/** Follows the recipe for a resumable stream from packed packages, behind the manual's nginx and in Chromium. */
import { assert, expect, it } from "@effect/vitest"
import { Effect, Fiber } from "effect"
import { execFileSync } from "node:child_process"
import { chromium, type Page } from "playwright-core"
import { codeOf } from "@gc/harness/markdown"
import { edited } from "../test/support/workflowsGuide.ts"
import { filesOf, manualConfiguration, startSite } from "./support/behindNginx.ts"
import { install } from "./support/packed.ts"

const recipe = "docs/recipes/resumable-streams.md"

/**
 * A generation takes 5 seconds, which is still longer than a server drains. One that is started with `?pause` stops after 50 tokens,
 * until its server reads a line.
 */
const files = {
  "generations.mjs": edited(filesOf(recipe)["generations.mjs"] ?? "", [
    ["model(signal) {", "model(signal, isPaused) {"],
    [
      "yield await sleep(100,",
      'if (isPaused && count === 51) await once(process.stdin, "data")\nyield await sleep(50,'
    ],
    ["generate(id) {", "generate(id, isPaused) {"],
    ["model(stopped.signal)", "model(stopped.signal, isPaused)"],
    ['"/runs", (_, response)', '"/runs", ({ query }, response)'],
    ["waitUntil(generate(id))", 'waitUntil(generate(id, "pause" in query))']
  ]),
  "public/index.html": codeOf(recipe, "html").join("")
}

const textUpTo = (count: number) => Array.from({ length: count }, (_, index) => `${index + 1} `).join("")

const startPausedRun = async (port: number): Promise<string> => {
  const response = await fetch(`http://127.0.0.1:${port}/runs?pause`, { method: "POST" })
  return String(await response.json())
}

const outcomeOf = async (tab: Page) => {
  await tab.waitForFunction('state.textContent !== ""')
  return [await tab.textContent("#state"), await tab.textContent("#text")]
}

/** Starts a generation in one tab, and follows it in another, which may stop it. Returns its address and its text. */
const runOnce = async (site: string, first: Page, second: Page, stopsAt: number | undefined) => {
  await first.goto(site)
  await first.click("#start")
  await first.waitForURL(/#./)
  await second.goto("about:blank")
  await second.goto(first.url())
  let count = 100
  if (stopsAt !== undefined) {
    await second.waitForFunction(`text.childNodes.length >= ${stopsAt}`)
    const [response] = await Promise.all([second.waitForResponse(/stop$/), second.click("#halt")])
    // On a busy machine, the generation may have finished first.
    if (response.status() !== 404) count = await response.json()
  }
  for (const tab of [first, second]) assert.deepStrictEqual(await outcomeOf(tab), ["finished", textUpTo(count)])
  return { url: first.url(), count }
}

it.live(
  "the recipe for a resumable stream skips and repeats no token in two rolling deploys, and reports what a crash loses",
  () =>
    Effect.gen(function* () {
      const app = { name: "plain Node", main: "generations.mjs", files, modules: yield* install }
      const { port, ports, startServer } = yield* startSite(app, manualConfiguration)
      const site = `http://127.0.0.1:${port}/`
      const servers = yield* Effect.forEach(ports, startServer)
      const executablePath = execFileSync("which", ["chromium"], { encoding: "utf8" }).trim()
      const browser = yield* Effect.acquireRelease(
        Effect.promise(() => chromium.launch({ executablePath })),
        (opened) => Effect.promise(() => opened.close())
      )
      let resumed = 0
      const openTab = async () => {
        const tab = await browser.newPage()
        tab.setDefaultTimeout(60_000)
        await tab.exposeFunction("onResume", () => resumed++)
        await tab.addInitScript(`globalThis.EventSource = class extends EventSource {
          constructor(url) {
            super(url)
            this.addEventListener("error", () => text.childNodes.length > 0 && onResume())
          }
        }`)
        return tab
      }

      const runs: Array<{ readonly url: string; readonly count: number }> = []
      const deploy = { isOver: false }
      const user = async (stops: boolean) => {
        const [first, second] = [await openTab(), await openTab()]
        // During the deploys, a busy machine can make every stop come too late.
        while (!deploy.isOver || (stops && runs.every(({ count }) => count === 100)))
          runs.push(await runOnce(site, first, second, stops ? 10 + ((runs.length * 23) % 70) : undefined))
      }
      const users = yield* Effect.forkChild(Effect.promise(() => Promise.all([user(false), user(true)])))
      for (const index of [0, 1, 2, 0, 1, 2]) {
        yield* Effect.sleep("1 second")
        const { child } = servers[index]!
        child.signal("SIGTERM")
        const { signal } = yield* Effect.promise(() => child.endWithin(90_000))
        assert.strictEqual(signal, "SIGTERM")
        assert.notMatch(child.stdout + child.stderr, /stopped waiting|cut off|failed/)
        servers[index] = yield* startServer(ports[index]!)
      }
      deploy.isOver = true
      yield* Fiber.join(users)
      assert.isTrue(runs.some(({ count }) => count < 100))

      const tab = yield* Effect.promise(openTab)
      yield* Effect.promise(async () => {
        for (const { count, url } of runs) {
          await tab.goto("about:blank")
          await tab.goto(url)
          assert.deepStrictEqual(await outcomeOf(tab), ["finished", textUpTo(count)])
        }
      })

      // Only the first server generates from now on. The tab's server is killed, and the tab continues on its replacement.
      const [holder, reader] = [ports[0]!, ports[1]!]
      const follow = (origin: string) =>
        Effect.promise(async () => {
          const id = await startPausedRun(holder)
          await tab.goto("about:blank")
          await tab.goto(`${origin}#${id}`)
          await tab.waitForFunction("text.childNodes.length === 50")
          return id
        })
      yield* follow(`http://127.0.0.1:${reader}/`)
      yield* Effect.promise(() => servers[1]!.child.kill())
      yield* startServer(reader)
      servers[0]!.child.type("proceed")
      assert.deepStrictEqual(yield* Effect.promise(() => outcomeOf(tab)), ["finished", textUpTo(100)])
      assert.isAbove(resumed, 0)

      // The holder is killed. A client with `fetch` must not take either response for a complete answer.
      const id = yield* follow(site)
      yield* Effect.promise(async () => {
        const begun = await fetch(`http://127.0.0.1:${reader}/runs/${id}`)
        await servers[0]!.child.kill()
        await expect(begun.text()).rejects.toThrow("terminated")
        assert.deepStrictEqual(await outcomeOf(tab), ["lost", textUpTo(50)])
        await expect((await fetch(`${site}runs/${id}`)).text()).rejects.toThrow("terminated")
      })
    }),
  { concurrent: true, timeout: 600_000 }
)

it.live(
  "the recipe for a resumable stream finishes a response although its server is stopping, and the model is quiet for over 30 seconds",
  () =>
    Effect.gen(function* () {
      const app = { name: "plain Node", main: "generations.mjs", files }
      const { ports, startServer } = yield* startSite(app, manualConfiguration)
      const [holder, reader] = yield* Effect.forEach(ports.slice(0, 2), startServer)
      const id = yield* Effect.promise(() => startPausedRun(ports[0]!))
      const response = yield* Effect.promise(() => fetch(`http://127.0.0.1:${ports[1]}/runs/${id}`))
      reader!.child.signal("SIGTERM")
      yield* Effect.sleep("36 seconds")
      holder!.child.type("proceed")
      assert.include(yield* Effect.promise(() => response.text()), 'data: "100 "\n\nevent: end\ndata: finished')
    }),
  { concurrent: true, timeout: 600_000 }
)
