/** Follows the manual's page on nginx, with the servers of both app guides. */
import { assert, describe, it } from "@effect/vitest"
import { sized } from "@gc/harness/size"
import { Effect } from "effect"
import { once } from "node:events"
import { get } from "node:http"
import { text } from "node:stream/consumers"
import { edited } from "../test/support/workflowsGuide.ts"
import { effectApp, manualConfiguration, nodeApp, startSite } from "./support/behindNginx.ts"
import { rollingDeploys } from "./support/rollingDeploys.ts"

describe("rolling deploys behind nginx", { concurrent: true, timeout: 600_000 }, () => {
  it.live.each([effectApp, nodeApp])("run each POST once: $name", (app) =>
    Effect.gen(function* () {
      const posts = sized(1_500, 10_000)
      const { failures, gaps, lost, passedOn, repeated } = yield* rollingDeploys(app, manualConfiguration, posts)
      assert.deepStrictEqual(
        { failures, lost, passedOn, repeated },
        { failures: [], lost: 0, passedOn: 0, repeated: 0 },
        `the node that counts the runs has had ${gaps} gaps`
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
      const configuration = edited(manualConfiguration, [["server {", "server { client_max_body_size 5m;"]])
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

describe("the configuration in a site with its own settings", () => {
  const whoAmI = `
    import { createServer } from "node:http"
    createServer(({ headers, url }, response) => response.end(url + " " + (headers["x-user"] ?? "nobody")))
      .listen(process.env.PORT, "127.0.0.1")`
  const app = { name: "who am I", main: "app.mjs", files: { "app.mjs": whoAmI, users: "ada:{PLAIN}secret" } }

  /** Returns a function that asks for a page from an address, and gives its text or the status of its refusal. */
  const siteWith = Effect.fnUntraced(function* (inHttp: string, inServer = "") {
    const configuration = edited(manualConfiguration, [["server {", `server { ${inServer}`]])
    const { port, ports, startServer } = yield* startSite(app, `${inHttp} ${configuration}`)
    yield* startServer(ports[0] ?? 0)
    return (localAddress: string, headers = {}, path = "/orders") =>
      Effect.promise(async () => {
        const options = { host: "127.0.0.1", port, path, localAddress, headers: { host: "example.com", ...headers } }
        const [response] = await once(get({ ...options, agent: false }), "response")
        const body = await text(response)
        return response.statusCode === 200 ? body : response.statusCode
      })
  })
  const [office, elsewhere] = ["127.0.0.2", "127.0.0.9"]
  const password = { authorization: `Basic ${btoa("ada:secret")}` }
  const page = "/orders nobody"

  it.live.each([
    ["any", [401, page, page, page]],
    ["all", [403, 403, 401, page]]
  ] as const)("admits those whom satisfy %s admits", ([mode, expected]) =>
    Effect.gen(function* () {
      const ask = yield* siteWith(
        `satisfy ${mode}; allow ${office}; deny all; auth_basic staff; auth_basic_user_file users;`
      )
      const visits = [ask(elsewhere), ask(elsewhere, password), ask(office), ask(office, password)]
      assert.deepStrictEqual(yield* Effect.all(visits), [...expected])
    })
  )

  it.live("keeps another auth_request, and the header that names its user", () =>
    Effect.gen(function* () {
      const signOn = `
        auth_request /sign-on;
        auth_request_set $user ada;
        proxy_set_header X-User $user;
        location = /sign-on { internal; if ($cookie_session != good) { return 401; } return 204; }`
      const ask = yield* siteWith("", signOn)
      assert.strictEqual(yield* ask(office), 401)
      assert.strictEqual(yield* ask(office, { cookie: "session=good", "x-user": "admin" }), "/orders ada")
    })
  )

  it.live("serves its pages beside a cache and a default site", () =>
    Effect.gen(function* () {
      const ask = yield* siteWith(`
        proxy_cache_path cache keys_zone=pages:1m; proxy_cache pages; proxy_cache_valid 1m;
        server { listen 80 default_server; server_name _; return 404; }`)
      for (const path of ["/a", "/b%2Fc?d=e", "/a"]) assert.strictEqual(yield* ask(office, {}, path), `${path} nobody`)
    })
  )
})
