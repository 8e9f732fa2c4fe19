import * as CoreCluster from "@gc/core/Cluster"
import * as Readiness from "@gc/core/Readiness"
import * as Static from "@gc/discovery-static"
import { needsIpv6 } from "@gc/harness/ipv6"
import type { CloseOptions, Cluster, HttpServer } from "@gc/node"
import { make } from "@gc/node/effect"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as ManagedRuntime from "effect/ManagedRuntime"
import * as Redacted from "effect/Redacted"
import * as Scope from "effect/Scope"
import { once } from "node:events"
import { readFileSync } from "node:fs"
import * as http from "node:http"
import * as http2 from "node:http2"
import * as https from "node:https"
import { type AddressInfo, connect } from "node:net"
import { PassThrough } from "node:stream"
import { text } from "node:stream/consumers"
import { setTimeout as sleep } from "node:timers/promises"
import * as tls from "node:tls"
import { describe, expect, it, onTestFinished } from "vitest"
import { WebSocket, WebSocketServer } from "ws"
import { failureOf, joinPair, joinTest, settings } from "./support/nodes.ts"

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

/** Opens a connection, and only sends its request once the server has stopped listening. Returns the response. */
const askLate = async (server: http.Server, stop: () => Promise<unknown>): Promise<string> => {
  const target = { host: "127.0.0.1", port: await listen(server), rejectUnauthorized: false }
  const isSecure = server instanceof https.Server
  server.on("request", (_, response) => response.end("done"))
  const client = isSecure ? tls.connect(target) : connect(target)
  const answer = text(client).catch(({ code }) => code)
  await once(server, isSecure ? "secureConnection" : "connection")
  const stopping = stop()
  await expect.poll(() => server.listening, { interval: 5 }).toBe(false)
  client.write("GET / HTTP/1.1\r\nHost: a\r\n\r\n")
  return (await Promise.all([answer, stopping]))[0]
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

  it("answers a connection whose first request is still on its way when the server closes", async () => {
    const [a, server] = [await joinTest(settings("a")), create()]
    a.closeOnShutdown(server, { drainDelay: 0, closeTimeout: "1 hour" })
    expect(await askLate(server, () => a.leave())).toMatch(/Connection: close.*done$/s)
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
    const client = new WebSocket(`${scheme}://127.0.0.1:${port}`, { rejectUnauthorized: false })
    await once(client, "open")
    const [[code]] = await Promise.all([once(client, "close"), a.leave()])
    expect([code, order, a.warnings]).toEqual([1012, ["disconnected", "leaving"], []])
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

describe("closeOnShutdown with an upgrade that ws doesn't serve", () => {
  it("ends the connection, and neither replaces its write method nor adds anything", async () => {
    const [a, server] = [await joinTest(settings("a")), http.createServer()]
    a.closeOnShutdown(server, { drainDelay: 0, closeTimeout: "1 hour" })
    const client = connect(await listen(server), "127.0.0.1")
    client.write("GET / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n")
    const [, socket] = await once(server, "upgrade")
    const accept = "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n"
    socket.resume().write(accept)
    const [received] = await Promise.all([text(client), a.leave()])
    expect([received, Object.hasOwn(socket, "write"), a.warnings]).toEqual([accept, false, []])
  })

  it("passes on one that a test has injected without a connection, as Fastify's injectWS does", async () => {
    const [a, server] = [await joinTest(settings("a")), http.createServer()]
    a.closeOnShutdown(server)
    const [request, upgraded] = [{ headers: {} }, once(server, "upgrade")]
    server.emit("upgrade", request, new PassThrough(), Buffer.alloc(0))
    expect((await upgraded)[0]).toBe(request)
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

  it("keeps the holds of a registry for the requests in progress if it has no WebSockets", async () => {
    const a = await joinTest(settings("a"))
    const runs = await a.registry<null, string>("runs")
    runs.hold("first", () => "stopped")
    const server = http.createServer()
    a.closeOnShutdown(server, { drainDelay: 0, closeTimeout: "1 hour" })
    const answer = fetch(`http://127.0.0.1:${await listen(server)}`).then((response) => response.text())
    const [, response] = await once(server, "request")
    const leaving = a.leave()
    await expect.poll(() => server.listening).toBe(false)
    response.end(await runs.call("first", null))
    expect(await answer).toBe("stopped")
    await leaving
  })

  /** Opens a WebSocket and a request, stops, and lets the request call a key of its own node a little later. */
  const callDuringStop = async (
    cluster: Cluster,
    server: http.Server,
    stop: () => Promise<unknown>
  ): Promise<string> => {
    const carts = await cluster.registry<null, string>("carts")
    carts.hold("first", () => "saved")
    const sockets = new WebSocketServer({ server })
    const port = await listen(server)
    await once(new WebSocket(`ws://127.0.0.1:${port}`), "open")
    const answer = fetch(`http://127.0.0.1:${port}`).then((response) => response.text())
    const [, response] = await once(server, "request")
    const stopping = stop()
    // This pause is a part of the situation: the holds could end in the meantime.
    await sleep(100)
    response.end(await carts.call("first", null).catch(({ code }) => code))
    await stopping
    for (const socket of sockets.clients) socket.close()
    return answer
  }

  it("keeps the holds of a registry for the requests in progress beside a WebSocket", async () => {
    const [a, server] = [await joinTest(settings("a")), http.createServer()]
    a.closeOnShutdown(server, { drainDelay: 0, closeTimeout: "1 hour" })
    expect(await callDuringStop(a, server, () => a.leave())).toBe("saved")
  })

  it("keeps a hold that has no WebSocket for a running command, and for the listeners of one that closes", async () => {
    const [a, server] = [await joinTest(settings("a")), http.createServer()]
    a.closeOnShutdown(server, { drainDelay: 0, closeTimeout: "1 hour" })
    const [rooms, devices] = [await a.registry<string, void>("rooms"), await a.registry<null, void>("devices")]
    const heard: Array<string> = []
    rooms.hold("lobby", (what) => void heard.push(what))
    new WebSocketServer({ server }).on("connection", (socket) => {
      const held = devices.hold("lock", () => sleep(200).then(() => rooms.call("lobby", "opened")))
      socket.on("close", () => {
        held.end()
        a.waitUntil(rooms.call("lobby", "left"))
      })
    })
    await once(new WebSocket(`ws://127.0.0.1:${await listen(server)}`), "open")
    const command = devices.call("lock", null)
    await sleep(50)
    await Promise.all([command, a.leave()])
    expect([heard, a.warnings]).toEqual([["opened", "left"], []])
  })

  it("lets another node call such a hold for work that the closing of a WebSocket has started", async () => {
    const [a, server] = [await joinTest(settings("a")), http.createServer()]
    const b = await joinTest(settings("b", [a]))
    await b.awaitMembers(2)
    a.closeOnShutdown(server, { drainDelay: 0, closeTimeout: "1 hour" })
    const [here, there] = [await a.registry<null, string>("rooms"), await b.registry<null, string>("rooms")]
    here.hold("lobby", () => "left")
    const answer = Promise.withResolvers<string>()
    new WebSocketServer({ server }).on("connection", (socket) =>
      socket.on("close", () => a.waitUntil(there.call("lobby", null).then(answer.resolve)))
    )
    await once(new WebSocket(`ws://127.0.0.1:${await listen(server)}`), "open")
    await a.leave()
    expect([await answer.promise, a.warnings]).toEqual(["left", []])
  })

  it("accepts a wrapper that only has httpServer and close", async () => {
    const [a, httpServer] = [await joinTest(settings("a")), http.createServer()]
    let closed = 0
    a.closeOnShutdown({ httpServer, close: () => void closed++ }, { drainDelay: 0 })
    await listen(httpServer)
    await a.leave()
    expect([closed, httpServer.listening, a.warnings]).toEqual([1, false, []])
  })

  /** Runs a test on a node of the Effect API. Its `stop` closes a server's layer inside `Readiness.around`, as a signal would. */
  const aroundServer = <A>(
    serverLayer: Layer.Layer<never>,
    test: (cluster: Cluster, stop: () => Promise<void>, shutdown: { timeLeft(): number }) => Promise<A>
  ): Promise<A> => {
    const cookie = Redacted.make(`hex:${"5a".repeat(32)}`)
    const node = Layer.provide(
      CoreCluster.layer({ cluster: "tests", node: "a@127.0.0.1", cookie, drainTimeout: "1 hour" }),
      [Static.layer([]), Ws.layer({ host: "127.0.0.1", port: 0, security: "plain" })]
    )
    const program = Effect.gen(function* () {
      const cluster = yield* make
      const scope = yield* Scope.make()
      yield* Layer.buildWithScope(Readiness.around(serverLayer, { drainDelay: 0 }), scope)
      const { shutdown } = (yield* CoreCluster.Cluster).unstableInternals()
      const stop = () => (shutdown.begin(), Effect.runPromise(Scope.close(scope, Exit.void)))
      return yield* Effect.promise(() => test(cluster, stop, shutdown))
    })
    return Effect.runPromise(Effect.provide(Effect.scoped(program), node))
  }

  it("has a counterpart in Readiness.around, which keeps those holds too", async () => {
    const answer = aroundServer(Layer.empty, (cluster, stop) => callDuringStop(cluster, http.createServer(), stop))
    expect(await answer).toBe("saved")
  })

  it.each(Object.entries(kinds))(
    "has a counterpart in Readiness.around, which answers a new connection of %s too",
    async (_, { create }) => {
      const server: http.Server = create()
      const closing = Effect.addFinalizer(() => Effect.promise(() => once(server.close(), "close")))
      const answer = aroundServer(Layer.effectDiscard(closing), (_cluster, stop) => askLate(server, stop))
      expect(await answer).toMatch(/Connection: close.*done$/s)
    }
  )

  it("has a counterpart in Readiness.around, which lets a command finish, and a finalizer call a hold without a WebSocket", async () => {
    const heard: Array<string> = []
    let closeServer = async (): Promise<void> => {}
    const serverLayer = Layer.effectDiscard(Effect.addFinalizer(() => Effect.promise(() => closeServer())))
    await aroundServer(serverLayer, async (cluster, stop) => {
      const keys = await cluster.registry<string, void>("keys")
      keys.hold("lobby", (what) => void heard.push(what))
      keys.hold("lock", () => sleep(200).then(() => keys.call("lobby", "opened")))
      const server = http.createServer()
      const accepted = once(new WebSocketServer({ server }), "connection")
      new WebSocket(`ws://127.0.0.1:${await listen(server)}`)
      const [socket] = await accepted
      closeServer = async () => {
        heard.push("closing")
        socket.close()
        await keys.call("lobby", "left")
      }
      const command = keys.call("lock", "open")
      await sleep(50)
      await Promise.all([command, stop()])
    })
    expect(heard).toEqual(["opened", "closing", "left"])
  })

  it("has a counterpart in Readiness.around, whose wait for a slow command leaves the node its time for leaving", async () => {
    const timeLeft = await aroundServer(Layer.empty, async (cluster, stop, shutdown) => {
      const keys = await cluster.registry<null, void>("keys")
      keys.hold("slow", () => sleep(500))
      const server = http.createServer()
      const accepted = once(new WebSocketServer({ server }), "connection")
      new WebSocket(`ws://127.0.0.1:${await listen(server)}`)
      const [socket] = await accepted
      const command = keys.call("slow", null)
      await sleep(50)
      await Promise.all([command, stop()])
      socket.close()
      return shutdown.timeLeft()
    })
    expect(timeLeft).toBe(3_600_000)
  })

  it("keeps a WebSocket open for the background work in progress, but not for later work", async () => {
    const a = await joinTest(settings("a"))
    const server = http.createServer()
    a.closeOnShutdown(server, { drainDelay: 0, closeTimeout: "1 hour" })
    const accepted = once(new WebSocketServer({ server, perMessageDeflate: true }), "connection")
    const client = new WebSocket(`ws://127.0.0.1:${await listen(server)}`)
    const [[socket], work] = [await accepted, Promise.withResolvers<string>()]
    a.waitUntil(work.promise.then((result) => socket.send(result)))
    const leaving = a.leave()
    await expect.poll(() => server.listening).toBe(false)
    a.waitUntil(once(client, "close"))
    work.resolve("x".repeat(5_000_000))
    const [[message], [code]] = await Promise.all([once(client, "message"), once(client, "close"), leaving])
    expect([message.length, code, a.warnings]).toEqual([5_000_000, 1012, []])
  })

  it("gives the close listeners of a WebSocket time before the node leaves", async () => {
    const [a, server] = [await joinTest(settings("a")), http.createServer()]
    a.closeOnShutdown(server, { drainDelay: 0, closeTimeout: "1 hour" })
    const order: Array<string> = []
    new WebSocketServer({ server }).on("connection", (socket) =>
      socket.on("close", () => void sleep(300).then(() => order.push("saved")))
    )
    a.on("leaving", () => order.push("leaving"))
    await once(new WebSocket(`ws://127.0.0.1:${await listen(server)}`), "open")
    await a.leave()
    expect([order, a.warnings]).toEqual([["saved", "leaving"], []])
  })

  /** Stops a server with one WebSocket, and returns whether a listener that began at its closing has had `millis` before the node left. */
  const hasListenerFinished = async (drainDelay: number, millis: number): Promise<boolean> => {
    const [a, server] = [await joinTest(settings("a")), http.createServer()]
    a.closeOnShutdown(server, { drainDelay, closeTimeout: "1 hour" })
    let isFinished = false
    new WebSocketServer({ server }).on("connection", (socket) =>
      socket.on("close", () => void sleep(millis, undefined, { ref: false }).then(() => (isFinished = true)))
    )
    await once(new WebSocket(`ws://127.0.0.1:${await listen(server)}`), "open")
    await a.leave()
    return isFinished
  }

  it("gives the listeners of a WebSocket as long as drainDelay, but between one and three seconds", async () => {
    const finished = await Promise.all([
      hasListenerFinished(0, 2_700),
      hasListenerFinished(3_000, 2_700),
      hasListenerFinished(5_000, 4_800)
    ])
    expect(finished).toEqual([false, true, false])
  })

  it("warns when it closes a WebSocket whose command has outlasted closeTimeout", async () => {
    const a = await joinTest(settings("a"))
    const devices = await a.registry("devices")
    const server = http.createServer()
    a.closeOnShutdown(server, { drainDelay: 0, closeTimeout: 100 })
    new WebSocketServer({ server }).on("connection", (socket) => {
      const held = devices.hold("lock", () => (socket.send("open"), once(socket, "message")))
      socket.on("close", () => held.end())
    })
    const client = new WebSocket(`ws://127.0.0.1:${await listen(server)}`)
    const failure = failureOf(devices.call("lock", null))
    await once(client, "message")
    await a.leave()
    expect((await failure).code).toBe("stopped")
    expect(a.warnings).toEqual([expect.stringContaining("commands of a registry did not finish within closeTimeout")])
  })

  it("closes WebSockets while the last requests are finishing, if its node holds no keys", async () => {
    const [a, server] = [await joinTest(settings("a")), http.createServer()]
    a.closeOnShutdown(server, { drainDelay: 0, closeTimeout: "1 hour" })
    const accepted = once(new WebSocketServer({ server }), "connection")
    const port = await listen(server)
    const client = new WebSocket(`ws://127.0.0.1:${port}`)
    const answered = fetch(`http://127.0.0.1:${port}`)
    const [[socket], [, response]] = await Promise.all([accepted, once(server, "request"), once(client, "open")])
    const leaving = a.leave()
    const [code] = await once(socket, "close")
    response.end("done")
    expect([code, await (await answered).text(), await leaving, a.warnings]).toEqual([1012, "done", undefined, []])
  })

  it("receives what a client sent before it saw the close frame, even if that takes seconds", async () => {
    const [a, server] = [await joinTest(settings("a")), http.createServer()]
    a.closeOnShutdown(server, { drainDelay: 0, closeTimeout: "1 hour" })
    const accepted = once(new WebSocketServer({ server }), "connection")
    const client = new WebSocket(`ws://127.0.0.1:${await listen(server)}`)
    const [[socket, request]] = await Promise.all([accepted, once(client, "open")])
    const received: Array<string> = []
    socket.on("message", (message: Buffer) => received.push(message.toString()))
    client.pause()
    const leaving = a.leave()
    await sleep(1_500)
    // With compression, a client drops its unsent messages if the server ends the connection.
    expect(request.socket.writableEnded).toBe(false)
    client.send("late")
    client.resume()
    const [[code]] = await Promise.all([once(client, "close"), leaving])
    expect([received, code, a.warnings]).toEqual([["late"], 1012, []])
  })

  it("starts no command on a closing WebSocket, even if a slow one has used up closeTimeout", async () => {
    const [a, server] = [await joinTest(settings("a")), http.createServer()]
    const devices = await a.registry<null, void>("devices")
    a.closeOnShutdown(server, { drainDelay: 0, closeTimeout: 500 })
    const states: Array<number> = []
    devices.hold("slow", (_, { signal }) => once(signal, "abort").then(() => {}))
    new WebSocketServer({ server }).on("connection", (socket) => {
      const held = devices.hold("healthy", () => void states.push(socket.readyState))
      socket.on("close", () => held.end())
    })
    await once(new WebSocket(`ws://127.0.0.1:${await listen(server)}`), "open")
    const slow = failureOf(devices.call("slow", null))
    await sleep(50)
    const leaving = a.leave()
    await expect.poll(() => server.listening, { interval: 5 }).toBe(false)
    const heldBack = devices.call("healthy", null, { timeout: 2_000 }).catch(() => {})
    await Promise.all([slow, heldBack, leaving])
    expect(states.filter((state) => state !== WebSocket.OPEN)).toEqual([])
  })

  it("cuts off a stream of HTTP/2 after closeTimeout, with a warning", async () => {
    const a = await joinTest(settings("a"))
    const server = http2.createServer(() => {})
    a.closeOnShutdown(server, { drainDelay: 0, closeTimeout: 100 })
    await once(server.listen(0, "127.0.0.1"), "listening")
    const session = http2.connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`).on("error", () => {})
    const stream = session.request().on("error", () => {})
    await once(server, "request")
    await Promise.all([a.leave(), new Promise((resolve) => stream.resume().on("close", resolve))])
    expect(a.warnings).toEqual([expect.stringContaining("cut off 1 HTTP request that did not finish")])
  })

  it("also drains the server on the other address of localhost, as Fastify has one", async (context) => {
    needsIpv6(context)
    const a = await joinTest(settings("a"))
    const [server, twin, other] = [http.createServer(), http.createServer(), http.createServer()]
    a.closeOnShutdown(server, { drainDelay: 0, closeTimeout: "1 hour" })
    const port = await listen(server)
    await once(twin.listen(port, "::1"), "listening")
    const unrelated = connect(await listen(other), "127.0.0.1")
    await once(other, "connection")
    const answer = fetch(`http://[::1]:${port}`)
    const [, response] = await once(twin, "request")
    const leaving = a.leave()
    await expect.poll(() => twin.listening).toBe(false)
    response.end("late")
    expect([await (await answer).text(), (await answer).headers.get("connection")]).toEqual(["late", "close"])
    await leaving
    expect([other.listening, unrelated.destroyed]).toEqual([true, false])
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
