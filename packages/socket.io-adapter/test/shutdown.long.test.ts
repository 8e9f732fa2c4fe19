import { Child, node } from "@gc/harness/Child"
import { type CloseOptions, type Cluster, join, type LogEntry } from "@gc/node"
import { createAdapter } from "@gc/socket.io-adapter"
import { type EventEmitter, once } from "node:events"
import { createServer, type ServerResponse } from "node:http"
import { type AddressInfo, createConnection } from "node:net"
import { setTimeout as sleep } from "node:timers/promises"
import { Server } from "socket.io"
import version2 from "socket.io-2"
import { Server as Oldest } from "socket.io-oldest"
import { describe, expect, it, onTestFinished } from "vitest"
import { connect } from "./support/servers.ts"

const joinOne = async (warnings: Array<string>, peer?: Cluster): Promise<Cluster> => {
  const log = ({ level, message }: LogEntry) =>
    void (level === "warn" && !message.startsWith("the event loop") && warnings.push(message))
  const cluster = await join(
    {
      cluster: "tests",
      cookie: `hex:${"5a".repeat(32)}`,
      drainTimeout: "1 hour",
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes: peer?.self.addresses ?? [] } }
    },
    { environment: false, log, signals: false }
  )
  onTestFinished(() => cluster.leave())
  return cluster
}

describe.each([
  ["the newest", Server],
  ["the oldest", Oldest as unknown as typeof Server]
])("closeOnShutdown with %s socket.io", (_, Io) => {
  const start = async (options: CloseOptions = {}, peer?: Cluster, onDraining = (_io: Server) => {}) => {
    const warnings: Array<string> = []
    const cluster = await joinOne(warnings, peer)
    const http = createServer()
    const io = new Io(http, { adapter: createAdapter(cluster) })
    cluster.draining.addEventListener("abort", () => onDraining(io))
    cluster.closeOnShutdown(io, { drainDelay: 0, closeTimeout: "1 hour", ...options })
    await once(http.listen(0, "127.0.0.1"), "listening")
    return { cluster, http, io, port: (http.address() as AddressInfo).port, warnings }
  }

  it("waits for the handlers of every namespace, which can still reach the clients of other servers", async () => {
    const other = await start()
    const { cluster, http, io, port, warnings } = await start({}, other.cluster)
    const listener = await connect(other.port)
    await expect.poll(async () => (await io.fetchSockets()).length).toBe(1)
    let closes = 0
    http.on("close", () => closes++)
    for (const namespace of [io.sockets, io.of("/fixed"), io.of(/^\/room-\d$/)]) {
      namespace.on("connection", (socket) => {
        const report = (event: string) => async (reason: string) => {
          await sleep(100)
          io.emit("offline", `${socket.nsp.name} ${event}: ${reason}`)
        }
        socket.on("disconnecting", report("disconnecting")).once("disconnect", report("disconnect"))
      })
    }
    const names = ["/", "/fixed", "/room-1"]
    await Promise.all(names.map((name, index) => connect(port, name, index === 1 ? "polling" : "websocket")))
    await cluster.leave()
    await listener.hears(6)
    expect(listener.heard.map(([, line]) => line as string).toSorted()).toEqual(
      names.flatMap((name) => [
        `${name} disconnect: server shutting down`,
        `${name} disconnecting: server shutting down`
      ])
    )
    expect([closes, warnings]).toEqual([1, []])
  })

  it("waits for the handlers of clients that the app disconnects as the drain begins", async () => {
    const { cluster, io, port } = await start({}, undefined, ({ local }) => local.disconnectSockets(true))
    let isSaved = false
    io.on("connection", (socket) => socket.on("disconnect", () => sleep(1_500).then(() => (isSaved = true))))
    await connect(port)
    await cluster.leave()
    expect(isSaved).toBe(true)
  })

  it.each(["websocket", "polling"])(
    "finishes the handler of any event, acknowledges it and says goodbye to a client with the transport %s",
    async (transport) => {
      const { cluster, io, port, warnings } = await start({ drainDelay: 1_000 })
      io.on("connection", (socket) => socket.on("transfer", (answer) => sleep(1_200).then(() => answer("credited"))))
      io.on("connection", (socket) => socket.on("disconnecting", () => void socket.emit("bye")))
      // Over a real network, the next poll takes a while to arrive.
      io.engine.use((_request: unknown, _response: unknown, next: () => void) => void setTimeout(next, 100))
      const { heard, socket } = await connect(port, "/", transport)
      const disconnected = new Promise((resolve) => socket.once("disconnect", resolve))
      const leaving = cluster.leave()
      const answer = socket.timeout(20_000).emitWithAck("transfer")
      expect([await answer, await leaving, warnings]).toEqual(["credited", undefined, []])
      await disconnected
      expect(heard).toContainEqual(["bye"])
    }
  )

  it("wraps each handler once, even if tracing wraps those of on, and still removes those of once", async () => {
    const { cluster, io, port } = await start({ drainDelay: 1_000 })
    const accepted = new Promise<EventEmitter>((resolve) => io.on("connection", resolve))
    const [{ socket: client }, socket] = await Promise.all([connect(port), accepted])
    let spans = 0
    socket.once("ask", () => {})
    socket.on = (event, handler) => socket.addListener(event, (...values) => (spans++, handler(...values)))
    socket.on("ask", (answer) => answer())
    const leaving = cluster.leave()
    await Promise.all([client.emitWithAck("ask"), client.emitWithAck("ask")])
    expect([spans, socket.listenerCount("ask")]).toEqual([2, 1])
    await leaving
  })

  it("leaves off, listeners and this as they are", async () => {
    const { cluster, io, port } = await start()
    const seen: Array<unknown> = []
    io.on("connection", (socket) => {
      const [early, late] = [() => seen.push("early"), () => seen.push("late")]
      const kept = function (this: unknown) {
        seen.push(this === socket, socket.listeners("disconnect").includes(kept))
      }
      socket.on("disconnect", early).once("disconnect", late).on("disconnect", kept).off("disconnect", early)
      socket.on("disconnecting", () => void socket.off("disconnect", late))
    })
    await connect(port)
    await cluster.leave()
    expect(seen).toEqual([true, true])
  })

  it.each(["websocket", "polling"])("lets a client with the transport %s answer its command", async (transport) => {
    const { cluster, io, port, warnings } = await start()
    const printers = await cluster.registry("printers")
    io.on("connection", (socket) => {
      const held = printers.hold("first", () => socket.emitWithAck("print"))
      socket.on("disconnect", () => held.end())
    })
    const { socket } = await connect(port, "/", transport)
    const asked = new Promise<(answer: string) => void>((resolve) => socket.on("print", resolve))
    const result = printers.call("first", null)
    const answer = await asked
    const leaving = cluster.leave()
    await sleep(100)
    answer("printed")
    expect([await result, await leaving, warnings]).toEqual(["printed", undefined, []])
  })

  it("serves other requests while it keeps listening for the answer of a polling client", async () => {
    const { cluster, io, port, warnings } = await start()
    const printers = await cluster.registry("printers")
    io.on("connection", (socket) => void printers.hold("first", () => socket.emitWithAck("print")))
    const { socket } = await connect(port, "/", "polling")
    const asked = new Promise<(answer: string) => void>((resolve) => socket.on("print", resolve))
    const result = printers.call("first", null)
    const answer = await asked
    const leaving = cluster.leave()
    await sleep(100)
    const script = `http://127.0.0.1:${port}/socket.io/socket.io.js`
    const { status } = await fetch(script, { method: "HEAD" }).finally(() => answer("printed"))
    expect([status, await result, await leaving, warnings]).toEqual([200, "printed", undefined, []])
  })

  it("disconnects a polling client before it can move to another server, although a request is in progress", async () => {
    const { cluster, http, io, port, warnings } = await start()
    const disconnected = new Promise((resolve) => io.on("connection", (socket) => socket.on("disconnect", resolve)))
    await connect(port, "/", "polling")
    const arrived = new Promise<ServerResponse>((resolve) =>
      http.on("request", ({ url }, response) => void (url === "/slow" && resolve(response)))
    )
    const answered = fetch(`http://127.0.0.1:${port}/slow`)
    const response = await arrived
    const leaving = cluster.leave()
    expect(await disconnected).toBe("server shutting down")
    response.end("done")
    expect([await (await answered).text(), await leaving, warnings]).toEqual(["done", undefined, []])
  })

  it("doesn't wait long for a client that is asleep, and so never answers the close frame", async () => {
    const { cluster, io, port, warnings } = await start()
    const opened = once(io.engine, "connection")
    const client = createConnection(port, "127.0.0.1")
    onTestFinished(() => void client.destroy())
    client.write(
      "GET /socket.io/?EIO=4&transport=websocket HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n" +
        `Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: ${Buffer.alloc(16).toString("base64")}\r\n\r\n`
    )
    const [{ transport }] = await opened
    await cluster.leave()
    // Without gc's help, ws would only give up after 30 seconds.
    expect([transport.socket.readyState, warnings]).toEqual([WebSocket.CLOSED, []])
  }, 20_000)

  it("warns of a handler that doesn't end within closeTimeout, and waits no longer", async () => {
    const { cluster, io, port, warnings } = await start({ closeTimeout: 100 })
    const gate = Promise.withResolvers<void>()
    onTestFinished(() => gate.resolve())
    io.on("connection", (socket) => socket.on("disconnect", () => gate.promise))
    await connect(port)
    await cluster.leave()
    expect(warnings).toEqual([expect.stringContaining("socket.io's handlers that did not finish within closeTimeout")])
  })
})

it("closeOnShutdown closes a server of socket.io 2", async () => {
  const warnings: Array<string> = []
  const cluster = await joinOne(warnings)
  const http = createServer()
  const io = version2(http)
  cluster.closeOnShutdown(io, { drainDelay: 0, closeTimeout: "1 hour" })
  await once(http.listen(0, "127.0.0.1"), "listening")
  const connected = new Promise<EventEmitter>((resolve) => io.on("connection", resolve))
  const client = new WebSocket(
    `ws://127.0.0.1:${(http.address() as AddressInfo).port}/socket.io/?EIO=3&transport=websocket`
  )
  const socket = await connected
  await Promise.all([once(socket, "disconnect"), once(client, "close"), cluster.leave()])
  expect([http.listening, warnings]).toEqual([false, []])
})

it("a handler's rejection in a shutdown is logged, and the other handlers finish", async () => {
  const child = new Child(node(new URL("support/rejecting.mjs", import.meta.url)))
  onTestFinished(async () => void (await child.kill()))
  await connect(Number((await child.matched(/^port (\d+)\n/m))[1]))
  await child.stop("SIGTERM", 30_000)
  expect((await child.ended).signal).toBe("SIGTERM")
  expect(child.lines.slice(1)).toEqual(["a handler of socket.io has failed Error: the pool is exhausted", "saved"])
})
