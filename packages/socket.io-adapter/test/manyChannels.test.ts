import { join } from "@gc/node"
import { createAdapter, relaySessions } from "@gc/socket.io-adapter"
import { EventEmitter } from "node:events"
import { createServer } from "node:http"
import { Server } from "socket.io"
import { describe, expect, it, onTestFinished, vi } from "vitest"

const joinAfter = async (nodes: ReadonlyArray<string>) => {
  const cluster = await join(
    {
      cluster: "many",
      cookie: `hex:${"5a".repeat(32)}`,
      detector: "wan",
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes } }
    },
    { environment: false, signals: false, log: () => {} }
  )
  onTestFinished(() => cluster.leave())
  return cluster
}

const start = async () => {
  const emitWarning = vi.spyOn(process, "emitWarning").mockImplementation(() => {})
  onTestFinished(() => emitWarning.mockRestore())
  const cluster = await joinAfter([])
  const servers: Array<Server> = []
  for (let index = 0; index < 12; index++) {
    const channel = `chat-${index}`
    const io = new Server(createServer(), { adapter: createAdapter(cluster, { channel }) })
    relaySessions(cluster, io, { channel })
    await io.close()
    servers.push(io)
  }
  return { cluster, emitWarning, servers }
}

describe("a dozen closed servers with their own channels", () => {
  it("leave the app its whole allowance of listeners, and no more", async () => {
    const { cluster, emitWarning } = await start()
    for (let count = 0; count < 10; count++) cluster.on("down", () => {})
    expect(emitWarning).not.toHaveBeenCalled()
    cluster.on("down", () => {})
    expect(emitWarning.mock.calls).toMatchObject([[{ name: "MaxListenersExceededWarning" }]])
  })

  it("let the app raise the default limit afterwards", async () => {
    const { cluster } = await start()
    const before = EventEmitter.defaultMaxListeners
    onTestFinished(() => void (EventEmitter.defaultMaxListeners = before))
    EventEmitter.defaultMaxListeners = 50
    expect(cluster.getMaxListeners()).toBe(50)
  })

  it("can still emit to a server that joins later", async () => {
    const { cluster, servers } = await start()
    const other = new Server({ adapter: createAdapter(await joinAfter(cluster.self.addresses), { channel: "chat-0" }) })
    const onNews = vi.fn<() => void>()
    other.on("news", onNews)
    await vi.waitFor(() => {
      servers[0].serverSideEmit("news")
      expect(onNews).toHaveBeenCalled()
    }, 20_000)
  })
})
