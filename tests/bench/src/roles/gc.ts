/** gc: two nodes with a channel of bytes and a typed channel. */
import * as Address from "@gc/core/Address"
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import type { NodeName } from "@gc/core/NodeName"
import type { Transport } from "@gc/core/Transport"
import type { TransportError } from "@gc/core/TransportError"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as ManagedRuntime from "effect/ManagedRuntime"
import * as Stream from "effect/Stream"
import type { Client, Sink, Pair } from "./sink.ts"
import { makeBytesClient } from "./gcBytesClient.ts"
import { makeTypedClient, Note } from "./gcTypedClient.ts"

type TransportLayer = Layer.Layer<Transport, TransportError>

export const listener = "listener@127.0.0.1" as NodeName
export const dialer = "dialer@127.0.0.1" as NodeName

export const clusterOf = (
  transport: TransportLayer,
  security: "plain" | "psk",
  node: NodeName,
  seeds: ReadonlyArray<string>,
  secret: string,
  peerExchange = true
) =>
  Cluster.layer({ cluster: "bench", node, cookie: `hex:${secret}`, security, peerExchange }).pipe(
    Layer.provide(Static.layer(seeds)),
    Layer.provide(transport)
  )

const serveBytes = (sink: Sink) =>
  Effect.gen(function* () {
    const channel = yield* Channel.bytes("bytes")
    while (true) {
      const messages = yield* channel.receive
      if (sink.mode === "echo") {
        yield* channel.sendAll(
          dialer,
          messages.map(({ message }) => message)
        )
      } else for (const { message } of messages) sink.count(message.length)
    }
  })

const serveTyped = (sink: Sink) =>
  Effect.gen(function* () {
    const channel = yield* Channel.make("typed", Note)
    yield* Stream.runForEach(channel.messages, ({ message }) => {
      if (sink.mode === "echo") return channel.send(dialer, message)
      return Effect.sync(() => sink.count(message.text.length))
    })
  })

const pair = (transport: TransportLayer, security: "plain" | "psk"): Pair => ({
  listen: async (sink, secret) => {
    const runtime = ManagedRuntime.make(clusterOf(transport, security, listener, [], secret))
    const serve = Effect.scoped(Effect.all([serveBytes(sink), serveTyped(sink)], { concurrency: 2, discard: true }))
    runtime.runPromise(serve).catch(fatal)
    const cluster = await runtime.runPromise(Cluster.Cluster)
    const [address] = cluster.self.addresses
    if (address === undefined) throw new Error("the node has no address")
    return Address.format(address)
  },
  connect: async (address, secret) => {
    const runtime = ManagedRuntime.make(clusterOf(transport, security, dialer, [address], secret))
    const ready = Promise.withResolvers<(variant: string) => Client>()
    const program = Effect.gen(function* () {
      const cluster = yield* Cluster.Cluster
      const bytes = yield* makeBytesClient(listener)
      const typed = yield* makeTypedClient(listener)
      yield* cluster.awaitMembers(2)
      const run = <A>(effect: Effect.Effect<A, unknown>) => runtime.runPromise(effect)
      ready.resolve((variant) =>
        variant.endsWith("-typed") ? typed(run) : variant.endsWith("-batch") ? bytes(run, true) : bytes(run, false)
      )
      return yield* Effect.never
    })
    runtime.runPromise(Effect.scoped(program)).catch(fatal)
    return ready.promise
  }
})

const fatal = (error: unknown): void => {
  process.stderr.write(`${String(error)}\n`)
  process.exit(1)
}

const onLoopback = { host: "127.0.0.1", port: 0 } as const

export const onTcp = Tcp.layer(onLoopback)

/** Over plain TCP. */
export const tcp = pair(onTcp, "plain")
/** Over TCP with the default security, TLS 1.3. */
export const psk = pair(onTcp, "psk")
/** Over plain WebSocket. */
export const ws = pair(Ws.layer(onLoopback), "plain")
