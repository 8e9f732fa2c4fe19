/** gc with a listening end that reads by `consume` instead of `receive`, without copies. */
import * as Address from "@gc/core/Address"
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import * as Effect from "effect/Effect"
import * as ManagedRuntime from "effect/ManagedRuntime"
import type { Sink, Pair } from "./sink.ts"
import * as gc from "./gc.ts"

const serve = (sink: Sink) =>
  Effect.gen(function* () {
    const channel = yield* Channel.bytes("bytes")
    while (true) {
      yield* channel.consume((messages) => {
        if (sink.mode === "echo") {
          const replies = messages.map(({ message }) => message.slice())
          return channel.sendAll(gc.dialer, replies)
        }
        for (const { message } of messages) sink.count(message.length)
        return Effect.void
      })
    }
  })

const pair = (security: "plain" | "psk", connect: Pair["connect"]): Pair => ({
  listen: async (sink, secret) => {
    const runtime = ManagedRuntime.make(gc.clusterOf(gc.onTcp, security, gc.listener, [], secret))
    runtime.runPromise(Effect.scoped(serve(sink))).catch((error: unknown) => {
      process.stderr.write(`${String(error)}\n`)
      process.exit(1)
    })
    const { self } = await runtime.runPromise(Cluster.Cluster)
    const [address] = self.addresses
    if (address === undefined) throw new Error("the node has no address")
    return Address.format(address)
  },
  connect
})

/** Over plain TCP. */
export const tcp = pair("plain", gc.tcp.connect)
/** Over TCP with the default security, TLS 1.3. */
export const psk = pair("psk", gc.psk.connect)
