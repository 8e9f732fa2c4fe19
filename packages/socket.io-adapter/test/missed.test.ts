import * as Cluster from "@gc/core/Cluster"
import { limits } from "@gc/core/protocol"
import { Refused, Transport, TransportError } from "@gc/core/Transport"
import * as Static from "@gc/discovery-static"
import { make } from "@gc/node/effect"
import { testCluster } from "@gc/node/testing"
import { createAdapter } from "@gc/socket.io-adapter"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Logger, ManagedRuntime, Scope } from "effect"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { setImmediate } from "node:timers/promises"
import { Server } from "socket.io"
import { io as connect } from "socket.io-client"
import { describe, expect, it, onTestFinished, vi } from "vitest"

const patience = { timeout: 20_000 }
const maxMessageSize = 65_536

interface Network {
  refuses: boolean
  /** While this is set, the adapters don't hear that a member is `up`, as if its metadata were late. */
  hidesUp: boolean
}

/** Starts a server with one client. Its dials are refused while `network.refuses` is set. */
const startServer = async (network: Network, seeds: ReadonlyArray<string>) => {
  const refusal = new TransportError({ transport: "tcp", address: "127.0.0.1", reason: new Refused({}) })
  const refusing = Transport.useSync((tcp): Transport["Service"] => ({
    ...tcp,
    dial: (address, security) =>
      Effect.suspend(() => (network.refuses ? Effect.fail(refusal) : tcp.dial(address, security)))
  }))
  const transport = Layer.provide(Layer.effect(Transport, refusing), Tcp.layer({ host: "127.0.0.1", port: 0 }))
  const runtime = ManagedRuntime.make(
    Layer.effect(Scope.Scope, Effect.scope).pipe(
      Layer.provideMerge(Cluster.layer({ cluster: "missed", cookie: `hex:${"5a".repeat(32)}`, maxMessageSize })),
      Layer.provide([Static.layer(seeds), transport]),
      Layer.provideMerge(Logger.layer([]))
    )
  )
  onTestFinished(() => runtime.dispose())
  const cluster = await runtime.runPromise(make)
  const http = createServer().listen(0, "127.0.0.1")
  await once(http, "listening")
  const io = new Server(http, { adapter: createAdapter(cluster) })
  for (const listener of cluster.listeners("up")) {
    cluster.off("up", listener).on("up", (member) => network.hidesUp || listener(member))
  }
  const client = connect(`http://127.0.0.1:${(http.address() as AddressInfo).port}`, { transports: ["websocket"] })
  onTestFinished(() => (client.close(), io.close()))
  await vi.waitUntil(() => client.connected, patience)
  const seen: Array<string> = []
  client.on("news", (from, text) => from !== cluster.self.name && seen.push(text))
  cluster.on("missed", () => seen.push("missed"))
  return { cluster, emit: (text: string) => io.emit("news", cluster.self.name, text), io, seen }
}

/** Makes the nodes end their link in an orderly way, which by itself causes no gap. */
const giveUpLinks = async (untilDone: () => Promise<unknown>) => {
  const { maxLinkBytes, renewAfterBytes } = limits
  Object.assign(limits, { maxLinkBytes: 1, renewAfterBytes: 1 })
  await untilDone().finally(() => Object.assign(limits, { maxLinkBytes, renewAfterBytes }))
}

/** Starts two servers, and makes each declare the other down. They meet again after `reconnect`. */
const startSeparated = async () => {
  const network = { refuses: false, hidesUp: false }
  const first = await startServer(network, [])
  const servers = [first, await startServer(network, first.cluster.self.addresses)]
  const allCount = (count: number) =>
    vi.waitFor(async () => {
      for (const { io } of servers) expect(await io.of("/").adapter.serverCount()).toBe(count)
    }, patience)
  await allCount(2)
  network.refuses = true
  await giveUpLinks(() => allCount(1))
  const reconnect = () => {
    network.refuses = false
    return allCount(2)
  }
  return { network, reconnect, servers }
}

describe("a server that was declared down", { timeout: 60_000 }, () => {
  it.each([
    ["one emit", ["meanwhile"]],
    ["a burst", Array.from({ length: 100 }, () => "x".repeat(1_000))],
    ["an emit that follows one that is too large", ["x".repeat(maxMessageSize), "meanwhile"]]
  ])("gets the emits of that time, or a gap: %s", async (_, texts) => {
    const { reconnect, servers } = await startSeparated()
    for (const { emit } of servers) for (const text of texts) emit(text)
    await reconnect()
    await vi.waitFor(() => {
      for (const { seen } of servers) expect(seen).not.toEqual([])
    }, patience)
  })

  it("gets the emits that follow its gap, even before it is up again", async () => {
    const { network, servers } = await startSeparated()
    for (const { emit } of servers) emit("lost")
    await setImmediate()
    Object.assign(network, { refuses: false, hidesUp: true })
    await vi.waitUntil(() => servers.every(({ seen }) => seen.length > 0), patience)
    for (const { emit } of servers) for (const text of ["first", "second"]) emit(text)
    await vi.waitFor(() => {
      for (const { seen } of servers) expect(seen.slice(-2)).toEqual(["first", "second"])
    }, patience)
  })

  it("gets each emit once after it has returned", async () => {
    const { reconnect, servers } = await startSeparated()
    await reconnect()
    for (const text of ["first", "second"]) {
      for (const { emit } of servers) emit(text)
      await vi.waitUntil(() => servers.every(({ seen }) => seen.includes(text)), patience)
    }
    for (const { seen } of servers) expect(seen.filter((each) => each === "first")).toHaveLength(1)
  })
})

describe("a server that restarts under its name", () => {
  it.each([1, 100])("gets no stale emit, gap or warning from a sender of %i emits at a time", async (burst) => {
    const warnings: Array<string> = []
    await using net = await testCluster(["a", "b"], {
      log: ({ level, message }) => void (["warn", "error"].includes(level) && warnings.push(message))
    })
    const { a, b } = net.nodes
    const [io] = [a, b].map((cluster) => new Server({ adapter: createAdapter(cluster) }))
    let sent = 0
    const emit = () => {
      for (let index = 0; index < burst; index++) io?.serverSideEmit("news", sent++, "x".repeat(1_000))
    }
    await net.advance("1 second")
    net.kill("b")
    await net.advance("10 seconds")
    expect(a.members).toHaveLength(1)
    warnings.length = 0
    emit()

    const restarted = await net.restart("b")
    expect(restarted.self.name).toBe(b.self.name)
    const seen: Array<number | "missed"> = []
    restarted.on("missed", () => seen.push("missed"))
    new Server({ adapter: createAdapter(restarted) }).on("news", (number: number) => seen.push(number))
    for (let step = 0; step < 50; step++) {
      emit()
      await net.advance("1 millis")
    }
    await net.advance("10 seconds")

    // The emits begin once the sender has heard of the new server, and then have no holes.
    const first = sent - seen.length
    expect(first).toBeGreaterThanOrEqual(burst)
    expect(first).toBeLessThan(sent)
    expect([seen, warnings]).toEqual([seen.map((_, index) => first + index), []])
  })
})
