import { Cluster } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { eventually } from "@gc/harness/until"
import { join } from "@gc/node"
import { make } from "@gc/node/effect"
import { createAdapter } from "@gc/socket.io-adapter"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Logger, ManagedRuntime, Redacted } from "effect"
import { createServer } from "node:http"
import { Server } from "socket.io"
import { beforeEach, describe, expect, it, onTestFinished } from "vitest"
import { start } from "./support/likeOneServer.ts"

type Worker = (nodes: ReadonlyArray<string>, work: (io: Server) => unknown) => Promise<unknown>

const cookie = `hex:${"5a".repeat(32)}`
const tcp = { host: "127.0.0.1", port: 0 }
const settings = { cluster: "one", drainTimeout: "30 seconds" } as const

/** What the worker's node has logged. */
const logged: Array<string> = []
beforeEach(() => void (logged.length = 0))

const withNode: Worker = async (nodes, work) => {
  const cluster = await join(
    { ...settings, cookie, transport: { tcp }, discovery: { static: { nodes } } },
    { environment: false, signals: false, settle: "20 seconds", log: ({ message }) => logged.push(message) }
  )
  onTestFinished(() => cluster.leave())
  await work(new Server({ adapter: createAdapter(cluster) }))
  await cluster.leave()
}

const runtimeOf = (nodes: ReadonlyArray<string>) => {
  const layer = Cluster.layer({ ...settings, cookie: Redacted.make(cookie) })
  const logger = Logger.layer([Logger.make(({ message }) => void logged.push(String(message)))])
  const node = Layer.provide(layer, [Static.layer(nodes), Tcp.layer(tcp)])
  const runtime = ManagedRuntime.make(Layer.provideMerge(node, logger))
  onTestFinished(() => runtime.dispose())
  return runtime
}

/** The node outlives the scope of its `Server`. */
const withEffect: Worker = (nodes, work) => {
  const program = Effect.gen(function* () {
    yield* Cluster.Cluster.use((node) => node.awaitDiscovery({ timeout: "20 seconds" }))
    const io = new Server({ adapter: createAdapter(yield* make) })
    yield* Effect.promise(async () => work(io))
  })
  return runtimeOf(nodes).runPromise(Effect.scoped(program))
}

const startWeb = async () => {
  const servers = await start(2, {
    clients: 2,
    prepare: (io) => io.on("ask", (reply: (value: string) => void) => reply("web"))
  })
  return { ...servers, nodes: servers.clusters.flatMap(({ self }) => self.addresses) }
}

describe.each([
  ["@gc/node", withNode],
  ["Effect", withEffect]
])("a Server without a port, with %s", (_, run) => {
  it("sends everything that it has emitted before it ends, and is not waited for afterwards", async () => {
    const { clients, io, nodes } = await startWeb()
    await run(nodes, (worker) => {
      for (let count = 0; count < 2_000; count++) worker.emit("news", "x".repeat(1_000))
    })
    await expect.poll(() => clients.map(({ heard }) => heard.length)).toEqual([2_000, 2_000])
    expect(await io.serverSideEmitWithAck("ask")).toEqual(["web"])
  })

  it("takes part in serverSideEmitWithAck only if it listens to the event", async () => {
    const { io, nodes } = await startWeb()
    await run(nodes, async (worker) => {
      await eventually(async () => (await io.of("/").adapter.serverCount()) === 3)
      expect(await io.serverSideEmitWithAck("ask")).toEqual(["web"])
      worker.on("ask", (reply: (value: string) => void) => reply("worker"))
      expect(await io.serverSideEmitWithAck("ask")).toHaveLength(2)
    })
  })

  it("warns about an emit that comes too late", async () => {
    let ended: Server | undefined
    await run((await startWeb()).nodes, (worker) => (ended = worker))
    ended?.emit("news")
    await expect.poll(() => logged.join("\n")).toContain("this node left the cluster")
  })
})

it("a Server on a second make throws while the first Server is open, and takes its place once that has closed", async () => {
  const { nodes } = await startWeb()
  const program = Effect.gen(function* () {
    yield* Cluster.Cluster.use((node) => node.awaitMembers(3))
    const first = new Server(createServer(), { adapter: createAdapter(yield* make) })
    const adapter = createAdapter(yield* make)
    expect(() => new Server({ adapter })).toThrow(/two socket.io servers.*await io.close\(\)/)
    yield* Effect.promise(async () => {
      await first.close()
      expect(await new Server({ adapter }).fetchSockets()).toHaveLength(2)
      first.of("/late").emit("news")
      await expect.poll(() => logged.join("\n")).toContain("closed and replaced")
    })
  })
  await runtimeOf(nodes).runPromise(Effect.scoped(program))
})
