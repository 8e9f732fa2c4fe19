/** Follows the recipe for server-sent events behind the manual's nginx, with its servers for both APIs and its page in Chromium. */
import { assert, describe, it } from "@effect/vitest"
import { until } from "@gc/harness/until"
import { Effect } from "effect"
import { execFileSync } from "node:child_process"
import { chromium } from "playwright-core"
import { follow } from "@gc/harness/http"
import { codeOf } from "@gc/harness/markdown"
import { edited } from "../test/support/workflowsGuide.ts"
import { type App, effectApp, filesOf, manualConfiguration, startSite } from "./support/behindNginx.ts"

const recipe = "docs/recipes/server-sent-events.md"

/** The database is a file with the last message, which nginx serves as the room's history. */
const commit = [
  "// Commit the message to your database here.",
  'process.getBuiltinModule("node:fs").writeFileSync("history.json", JSON.stringify([message]))'
] as const

const site = {
  "history.json": "[]",
  "page.html": edited(codeOf(recipe, "html").join(""), [
    ["// Sort and show the messages here.", "document.title = Array.from(messages.values(), ({ text }) => text).join()"]
  ])
}

const configuration = edited(manualConfiguration, [
  [
    "# Your access control runs here.",
    `location = /page.html { root .; }
    location = /rooms/red/history { alias history.json; expires -1; }`
  ]
])

/** The recipe's servers with a quick heartbeat, and with the health check that the configuration needs. */
const servers: ReadonlyArray<App> = [
  {
    ...effectApp,
    files: {
      ...effectApp.files,
      ...site,
      "events.ts": edited(codeOf(recipe, "ts").join(""), [['"5 seconds"', '"30 millis"'], commit]),
      "main.ts": edited(effectApp.files["main.ts"] ?? "", [
        ["import { Routes }", 'import { Chat, RoomRoutes } from "./events.ts"\nimport { Routes }'],
        ["serve(Routes)", "serve(Layer.merge(RoomRoutes, Routes))"],
        ["[Rooms.layer,", "[Chat.layer, Rooms.layer,"]
      ])
    }
  },
  {
    name: "plain Node",
    main: "events.mjs",
    files: {
      ...site,
      "events.mjs": edited(filesOf(recipe)["events.mjs"] ?? "", [
        ["5_000", "30"],
        commit,
        ["const server", 'app.get("/ready", (_, response) => response.end())\nconst server']
      ])
    }
  }
]

/** Counts the streams that a page opens, and the heartbeats that its script can see. */
const counters = `
  Object.assign(globalThis, { streams: 0, heartbeats: 0 })
  globalThis.EventSource = class extends EventSource {
    constructor(url) {
      super(url)
      streams++
      this.addEventListener("heartbeat", () => heartbeats++)
    }
  }`

/** Opens a page in Chromium. Its timers only advance with `pass`, so a busy machine can't set off its watchdog. */
const openPage = Effect.fnUntraced(function* (url: string) {
  const executablePath = execFileSync("which", ["chromium"], { encoding: "utf8" }).trim()
  const browser = yield* Effect.acquireRelease(
    Effect.promise(() => chromium.launch({ executablePath })),
    (opened) => Effect.promise(() => opened.close())
  )
  const page = yield* Effect.promise(() => browser.newPage())
  yield* Effect.promise(async () => {
    await page.clock.install({ time: 0 })
    await page.clock.pauseAt("2030-01-01")
    await page.addInitScript(counters)
    await page.goto(url)
  })
  const evaluate = <A>(expression: string) => Effect.promise(() => page.evaluate<A>(expression))
  return {
    evaluate,
    pass: (seconds: number) => Effect.promise(() => page.clock.runFor(seconds * 1_000)),
    waitFor: (condition: string) =>
      until(condition, () => evaluate<boolean>(condition), { interval: "50 millis", timeout: "1 minute" })
  }
})

const post = (port: number, text: string) =>
  Effect.promise(() => fetch(`http://127.0.0.1:${port}/rooms/red/${text}`, { method: "POST" }))

describe("server-sent events behind nginx", { concurrent: true }, () => {
  it.live.each(servers)("have a heartbeat, and end properly on SIGTERM: $name", (app) =>
    Effect.gen(function* () {
      const { port, ports, startServer } = yield* startSite(app, configuration)
      const server = yield* startServer(ports[0] ?? 0)
      const { lines, response } = yield* follow(`http://127.0.0.1:${port}/rooms/red`)
      yield* until("three heartbeats arrive", () => lines.filter((line) => line === "event: heartbeat").length >= 3)
      assert.include(lines, "event: reload")

      server.child.signal("SIGTERM")
      yield* until("the stream ends", () => response.closed)
      assert.isTrue(response.complete)
      const { code, signal, stderr, stdout } = yield* server.ended
      assert.oneOf(signal ?? code, [0, "SIGTERM"])
      assert.notMatch(stdout + stderr, /error/i)
    })
  )

  it.live.each(servers)("keep a browser on a quiet server, and let it catch up when that freezes: $name", (app) =>
    Effect.gen(function* () {
      const { port, ports, startServer } = yield* startSite(app, configuration)
      const [first = 0, second = 0] = ports
      const server = yield* startServer(first)
      const page = yield* openPage(`http://127.0.0.1:${port}/page.html`)
      for (let round = 0; round < 3; round++) {
        yield* page.evaluate("heartbeats = 0")
        yield* page.waitFor("heartbeats > 0")
        yield* page.pass(10)
      }
      assert.strictEqual(yield* page.evaluate("streams"), 1)

      yield* startServer(second)
      server.child.signal("SIGSTOP")
      yield* Effect.addFinalizer(() => Effect.sync(() => server.child.signal("SIGKILL")))
      yield* post(second, "missed")
      // A heartbeat that is still on its way restarts the watchdog, so one wait may not be enough.
      const hasReconnected = () => Effect.andThen(page.pass(5), page.evaluate<boolean>("streams > 1"))
      yield* until("the page reconnects", hasReconnected)
      yield* page.waitFor('document.title === "missed"')

      yield* post(second, "live")
      yield* page.waitFor('document.title === "missed,live"')
    })
  )
})
