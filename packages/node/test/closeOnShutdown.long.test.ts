import * as CoreCluster from "@gc/core/Cluster"
import * as Static from "@gc/discovery-static"
import type { CloseOptions, HttpServer } from "@gc/node"
import { make } from "@gc/node/effect"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as ManagedRuntime from "effect/ManagedRuntime"
import * as Redacted from "effect/Redacted"
import { once } from "node:events"
import { readFileSync } from "node:fs"
import * as http from "node:http"
import * as https from "node:https"
import { type AddressInfo, connect } from "node:net"
import { text } from "node:stream/consumers"
import { describe, expect, it, onTestFinished } from "vitest"
import { WebSocket, WebSocketServer } from "ws"
import { joinPair, joinTest, settings } from "./support/nodes.ts"

const pem = (name: string) => readFileSync(new URL(`../../../tests/transports/test/fixtures/${name}`, import.meta.url))

const kinds = {
  http: { client: http, create: () => http.createServer() },
  https: { client: https, create: () => https.createServer({ cert: pem("node-a.pem"), key: pem("node-a.key") }) }
}

const listen = async (server: http.Server): Promise<number> => {
  onTestFinished(() => server.close().closeAllConnections())
  await once(server.listen(0, "127.0.0.1"), "listening")
  return (server.address() as AddressInfo).port
}

describe.each(Object.entries(kinds))("closeOnShutdown with a server of node:%s", (scheme, { client, create }) => {
  /** Starts a server that answers `/call` with the help of another node, and leaves all other requests to the test. */
  const start = async (options: CloseOptions) => {
    const { a, b } = await joinPair()
    b.serve("greet", () => "hello")
    const server: http.Server = create()
    a.closeOnShutdown(server, options)
    server.on("request", ({ url }, response) => {
      if (url === "/call") void a.call<string>("greet").then((greeting) => response.end(greeting))
    })
    const port = await listen(server)
    const agent = new client.Agent({ keepAlive: true, rejectUnauthorized: false })
    onTestFinished(() => agent.destroy())
    let last: http.IncomingMessage | undefined
    /** Returns the body of the response, or the code of the error. */
    const get = (path: string, headers = {}): Promise<string> =>
      new Promise<string>((resolve, reject) => {
        const onResponse = (response: http.IncomingMessage) => resolve(text((last = response)))
        client.get({ agent, headers, host: "127.0.0.1", path, port }, onResponse).on("error", reject)
      }).catch(({ code }) => code)
    /** Makes a request, and returns its two ends once it has arrived. */
    const begin = async (headers = {}) => {
      const answer = get("/held", headers)
      const [, response] = (await once(server, "request")) as [unknown, http.ServerResponse]
      return { answer, response }
    }
    return { a, begin, get, lastHeaders: () => last?.headers, port, server }
  }

  it("answers every request that arrives, and has no connection reused while it drains", async () => {
    const { a, get, server } = await start({ drainDelay: 500 })
    const keepAsking = async (): Promise<string> => {
      const answer = await get("/call")
      return answer === "hello" ? keepAsking() : answer
    }
    await Promise.all(Array.from({ length: 8 }, () => get("/call")))
    let [reused, unanswered] = [0, 0]
    const served = new WeakSet<object>()
    server.on("request", ({ socket }, response) => {
      unanswered++
      response.on("finish", () => unanswered--)
      if (served.has(socket)) reused++
      if (a.draining.aborted) served.add(socket)
    })
    const asking = Promise.all(Array.from({ length: 8 }, keepAsking))
    const leaving = a.leave()
    expect(a.isReady).toBe(false)
    // The system resets a new connection that is still in its queue when a server stops listening.
    for (const ending of await asking) expect(ending).toBeOneOf(["ECONNREFUSED", "ECONNRESET"])
    await leaving
    expect([reused, unanswered, a.warnings]).toEqual([0, 0, []])
  })

  it("tells the client of a request that began before the drain not to reuse its connection", async () => {
    const { a, begin, lastHeaders, server } = await start({ drainDelay: 0 })
    const { answer, response } = await begin()
    const leaving = a.leave()
    await expect.poll(() => server.listening).toBe(false)
    response.writeHead(200, [["etag", "1"]]).end("late")
    expect(await answer).toBe("late")
    expect(lastHeaders()).toMatchObject({ connection: "close", etag: "1" })
    await leaving
  })

  it("lets a request use the cluster after it has stopped listening, and answers the next one on that connection", async () => {
    const { a, begin, get, server } = await start({ drainDelay: 0, closeTimeout: "1 hour" })
    const { answer, response } = await begin()
    response.flushHeaders()
    const leaving = a.leave()
    await expect.poll(() => server.listening).toBe(false)
    response.end(await a.call("greet"))
    expect([await answer, await get("/call"), await get("/call")]).toEqual(["hello", "hello", "ECONNREFUSED"])
    await leaving
  })

  it("sends all of a response that the app has ended, but a slow client hasn't read yet", async () => {
    const { a, port, server } = await start({ drainDelay: 0, closeTimeout: "1 hour" })
    const body = "x".repeat(30_000_000)
    server.on("request", (_, response) => response.end(body))
    const [download] = await once(client.get({ host: "127.0.0.1", port, rejectUnauthorized: false }), "response")
    const leaving = a.leave()
    await expect.poll(() => server.listening).toBe(false)
    expect((await text(download)).length).toBe(body.length)
    await leaving
  })

  it("disconnects WebSockets before the node leaves, without waiting for closeTimeout", async () => {
    const { a, port, server } = await start({ drainDelay: 0, closeTimeout: "1 hour" })
    const order: Array<string> = []
    new WebSocketServer({ server }).on("connection", (socket) => {
      const timer = setInterval(() => socket.send("tick"), 1)
      socket.on("close", () => (clearInterval(timer), order.push("disconnected")))
    })
    a.on("leaving", () => order.push("leaving"))
    await once(new WebSocket(`${scheme}://127.0.0.1:${port}`, { rejectUnauthorized: false }), "open")
    await a.leave()
    expect([order, a.warnings]).toEqual([["disconnected", "leaving"], []])
  })

  it("cuts off what is left after closeTimeout, and only warns of requests that won't be repeated", async () => {
    const { a, begin, port } = await start({ drainDelay: 0, closeTimeout: 100 })
    const silent = connect({ host: "127.0.0.1", port, allowHalfOpen: true }).on("error", () => {})
    onTestFinished(() => void silent.destroy())
    const held = [await begin(), await begin({ accept: "text/event-stream" })]
    await a.leave()
    expect(await Promise.all(held.map(({ answer }) => answer))).toEqual(["ECONNRESET", "ECONNRESET"])
    expect(a.warnings).toEqual([expect.stringContaining("cut off 1 HTTP request that did not finish")])
  })
})

describe("closeOnShutdown", () => {
  it.each([
    ["an app instead of its server", () => {}, {}, /with Express, pass what app.listen\(\) returns/],
    ["nothing", undefined, {}, /is not a server/],
    ["an endless delay", http.createServer(), { drainDelay: Infinity }, /"drainDelay" is .*: expected a finite/],
    ["an unknown option", http.createServer(), { timeout: 1 }, /"timeout" is unknown/]
  ])("rejects %s", async (_, server, options, message) => {
    const a = await joinTest(settings("a"))
    expect(() => a.closeOnShutdown(server as HttpServer, options)).toThrow(message)
  })

  it("doesn't wait for a server that the app has closed itself", async () => {
    const a = await joinTest(settings("a"))
    const server = http.createServer()
    a.closeOnShutdown(server, { drainDelay: "1 hour", closeTimeout: "1 hour" })
    await listen(server)
    await once(server.close(), "close")
    await a.leave()
    expect(a.warnings).toEqual([])
  })

  it("keeps the links of an Effect app's node that shares the server's port", async () => {
    const server = http.createServer()
    const port = await listen(server)
    const runtimeOf = (name: string, seeds: ReadonlyArray<string>, transport: Ws.Options) => {
      const cookie = Redacted.make(`hex:${"5a".repeat(32)}`)
      const layer = CoreCluster.layer({ cluster: "tests", node: `${name}@127.0.0.1`, cookie })
      const runtime = ManagedRuntime.make(
        Layer.provide(layer, [Static.layer(seeds), Ws.layer({ ...transport, security: "plain" })])
      )
      onTestFinished(() => runtime.dispose())
      return runtime
    }
    const [a, b] = [
      runtimeOf("a", [], { server }),
      runtimeOf("b", [`ws://127.0.0.1:${port}/gc`], { host: "127.0.0.1", port: 0 })
    ]
    const link = once(server, "connection")
    const program = Effect.gen(function* () {
      const cluster = yield* make
      cluster.closeOnShutdown(server, { drainDelay: 0, closeTimeout: 1_500 })
      yield* Effect.promise(() => b.runPromise(CoreCluster.Cluster.use((node) => node.awaitMembers(2))))
    })
    await a.runPromise(Effect.scoped(program))
    expect([server.listening, (await link)[0].writable]).toEqual([false, true])
  })
})
