import { join } from "@gc/node"
import { createAdapter } from "@gc/socket.io-adapter"
import { once } from "node:events"
import { createServer } from "node:http"
import { Server } from "socket.io"
import { describe, expect, it, onTestFinished, vi } from "vitest"
import { connect } from "./support/servers.ts"

const joinAfter = async (nodes: ReadonlyArray<string>, warnings: Array<string> = []) => {
  const cluster = await join(
    {
      cluster: "late",
      cookie: `hex:${"5a".repeat(32)}`,
      detector: "wan",
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes } }
    },
    { environment: false, signals: false, log: ({ level, message }) => level === "warn" && warnings.push(message) }
  )
  onTestFinished(() => cluster.leave())
  return cluster
}

/** Starts a server that listens without an adapter, and another one that has joined the cluster. */
const start = async () => {
  const seed = await joinAfter([])
  const other = new Server({ adapter: createAdapter(seed) })
  const http = createServer()
  const io = new Server(http)
  onTestFinished(() => io.close())
  await once(http.listen(0, "127.0.0.1"), "listening")
  const warnings: Array<string> = []
  const setAdapter = async () => {
    const cluster = await joinAfter(seed.self.addresses, warnings)
    io.adapter(createAdapter(cluster))
    for (const each of [io, other])
      await vi.waitUntil(async () => (await each.of("/").adapter.serverCount()) === 2, 20_000)
    return cluster
  }
  return { io, other, port: http.address().port, seed, setAdapter, warnings }
}

describe("a client that connects before the adapter is set", () => {
  it.each(["connected", "in a middleware"])("keeps its rooms and gets all broadcasts if it was %s", async (state) => {
    const { io, other, port, setAdapter, warnings } = await start()
    const [entered, gate] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
    io.use((socket, next) => {
      void socket.join("lobby")
      entered.resolve()
      void gate.promise.then(next.bind(undefined, undefined))
    })
    const left = vi.fn<() => void>()
    io.of("/").adapter.on("leave-room", left)
    const connecting = connect(port)
    if (state === "connected") gate.resolve()
    await (state === "connected" ? connecting : entered.promise)
    await setAdapter()
    gate.resolve()
    const { heard, hears, socket } = await connecting
    io.emit("own server")
    other.to("lobby").emit("other server")
    await hears(2)
    const reply = once(other, "reply")
    io.of("/")
      .sockets.get(socket.id)
      .on("ask", () => io.serverSideEmit("reply"))
    socket.emit("ask")
    await reply
    expect(heard).toEqual([["own server"], ["other server"]])
    expect((await other.in("lobby").fetchSockets()).map(({ id }) => id)).toEqual([socket.id])
    expect(warnings.filter((line) => line.includes("connected before the adapter was set"))).toHaveLength(1)
    expect(left).not.toHaveBeenCalled()
  })
})

it("the adapter keeps following the cluster after the app has removed all of its listeners", async () => {
  const { io, seed, setAdapter, warnings } = await start()
  const cluster = await setAdapter()
  cluster.removeAllListeners()
  await seed.leave()
  await vi.waitUntil(async () => (await io.of("/").adapter.serverCount()) === 1, 20_000)
  expect(warnings.join()).not.toContain("adapter")
})
