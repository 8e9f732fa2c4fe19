/** Follows the manual's page on nginx, with the servers of both app guides and of the recipe for server-sent events. */
import { assert, describe, it } from "@effect/vitest"
import { until } from "@gc/harness/until"
import { Effect } from "effect"
import { once } from "node:events"
import { follow } from "../test/support/http.ts"
import { codeOf } from "../test/support/snippets.ts"
import { edited } from "../test/support/workflowsGuide.ts"
import { type App, effectApp, filesOf, manualConfiguration, nodeApp, startSite } from "./support/behindNginx.ts"
import { rollingDeploys } from "./support/rollingDeploys.ts"

describe("rolling deploys behind nginx", { concurrent: true, timeout: 600_000 }, () => {
  it.live.each([effectApp, nodeApp])("run each of 10,000 POSTs once: $name", (app) =>
    Effect.gen(function* () {
      const { failures, lost, passedOn, repeated } = yield* rollingDeploys(app, manualConfiguration, 10_000)
      assert.deepStrictEqual(
        { failures, lost, passedOn, repeated },
        { failures: [], lost: 0, passedOn: 0, repeated: 0 }
      )
    })
  )
})

/** Answers a request with the size of its body, and accepts WebSockets. */
const echoServer = `
  import { createServer } from "node:http"
  import { buffer } from "node:stream/consumers"
  import { Server } from "socket.io"
  const server = createServer(async (request, response) => response.end(String((await buffer(request)).length)))
  new Server(server.listen(process.env.PORT, "127.0.0.1"))`

describe("nginx", () => {
  it.live("passes on a WebSocket, and an upload that its location allows", () =>
    Effect.gen(function* () {
      const app = { name: "echo", main: "echo.mjs", files: { "echo.mjs": echoServer } }
      const configuration = edited(manualConfiguration, [["location / {", "location / { client_max_body_size 5m;"]])
      const { port, ports, startServer } = yield* startSite(app, configuration)
      yield* startServer(ports[0] ?? 0)
      yield* Effect.promise(async () => {
        const response = await fetch(`http://127.0.0.1:${port}`, { method: "POST", body: "x".repeat(3_000_000) })
        assert.strictEqual(await response.text(), "3000000")
        const socket = new WebSocket(`ws://127.0.0.1:${port}/socket.io/?EIO=4&transport=websocket`)
        const [event] = await Promise.race([once(socket, "open"), once(socket, "error")])
        socket.close()
        assert.strictEqual(event.type, "open")
      })
    })
  )
})

const recipe = "docs/recipes/server-sent-events.md"

/** The recipe's servers with a quick heartbeat, and with the health check that the configuration needs. */
const eventServers: ReadonlyArray<App> = [
  {
    ...effectApp,
    files: {
      ...effectApp.files,
      "events.ts": edited(codeOf(recipe, "ts").join(""), [['"30 seconds"', '"30 millis"']]),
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
      "events.mjs": edited(filesOf(recipe)["events.mjs"] ?? "", [
        ["30_000", "30"],
        ["const server", 'app.get("/ready", (_, response) => response.end())\nconst server']
      ])
    }
  }
]

describe("server-sent events behind nginx", { concurrent: true }, () => {
  it.live.each(eventServers)("have a heartbeat, and end properly on SIGTERM: $name", (app) =>
    Effect.gen(function* () {
      const { port, ports, startServer } = yield* startSite(app, manualConfiguration)
      const server = yield* startServer(ports[0] ?? 0)
      const { lines, response } = yield* follow(`http://127.0.0.1:${port}/rooms/red`)
      yield* until("three heartbeats arrive", () => lines.filter((line) => line === ":").length >= 3)
      assert.include(lines, "event: reload")

      server.child.signal("SIGTERM")
      yield* until("the stream ends", () => response.closed)
      assert.isTrue(response.complete)
      const { code, signal, stderr, stdout } = yield* server.ended
      assert.oneOf(signal ?? code, [0, "SIGTERM"])
      assert.notMatch(stdout + stderr, /error/i)
    })
  )
})
