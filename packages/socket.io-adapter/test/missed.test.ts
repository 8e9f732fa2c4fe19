import * as Cluster from "@gc/core/Cluster"
import { limits } from "@gc/core/protocol"
import { Refused, Transport, TransportError } from "@gc/core/Transport"
import * as Static from "@gc/discovery-static"
import { make } from "@gc/node/effect"
import { createAdapter } from "@gc/socket.io-adapter"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Logger, ManagedRuntime, Scope } from "effect"
import { Server } from "socket.io"
import { expect, it, onTestFinished, vi } from "vitest"

const patience = { timeout: 20_000 }

/** Starts a server whose dials are refused while `network.refuses` is set. */
const startServer = async (network: { refuses: boolean }, seeds: ReadonlyArray<string>) => {
  const refusal = new TransportError({ transport: "tcp", address: "127.0.0.1", reason: new Refused({}) })
  const refusing = Transport.useSync((tcp): Transport["Service"] => ({
    ...tcp,
    dial: (address, security) =>
      Effect.suspend(() => (network.refuses ? Effect.fail(refusal) : tcp.dial(address, security)))
  }))
  const transport = Layer.provide(Layer.effect(Transport, refusing), Tcp.layer({ host: "127.0.0.1", port: 0 }))
  const runtime = ManagedRuntime.make(
    Layer.effect(Scope.Scope, Effect.scope).pipe(
      Layer.provideMerge(Cluster.layer({ cluster: "missed", cookie: `hex:${"5a".repeat(32)}` })),
      Layer.provide([Static.layer(seeds), transport]),
      Layer.provideMerge(Logger.layer([]))
    )
  )
  onTestFinished(() => runtime.dispose())
  const cluster = await runtime.runPromise(make)
  const io = new Server({ adapter: createAdapter(cluster) })
  const seen: Array<string> = []
  io.on("news", (text) => seen.push(text))
  cluster.on("missed", () => seen.push("missed"))
  return { cluster, io, seen }
}

/** Makes the nodes end their link in an orderly way, which by itself causes no gap. */
const giveUpLinks = async (untilDone: () => Promise<unknown>) => {
  const { maxLinkBytes, renewAfterBytes } = limits
  Object.assign(limits, { maxLinkBytes: 1, renewAfterBytes: 1 })
  await untilDone().finally(() => Object.assign(limits, { maxLinkBytes, renewAfterBytes }))
}

it("a server gets an emit or a gap, although the sender had declared it down when it emitted", async () => {
  const network = { refuses: false }
  const first = await startServer(network, [])
  const servers = [first, await startServer(network, first.cluster.self.addresses)]
  await vi.waitFor(async () => {
    for (const { io } of servers) expect(await io.of("/").adapter.serverCount()).toBe(2)
  }, patience)

  network.refuses = true
  await giveUpLinks(() => vi.waitUntil(() => servers.every(({ cluster }) => cluster.members.length === 1), patience))
  for (const { io } of servers) io.serverSideEmit("news", "arrived")
  network.refuses = false

  await vi.waitFor(() => {
    for (const { seen } of servers) expect(seen).not.toEqual([])
  }, patience)
}, 60_000)
