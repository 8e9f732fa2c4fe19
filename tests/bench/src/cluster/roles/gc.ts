/** A process with nodes of gc: a static list and TCP, with the default options, and therefore TLS 1.3. */
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as ManagedRuntime from "effect/ManagedRuntime"
import * as Metric from "effect/Metric"
import * as Stream from "effect/Stream"
import { type Events, serve, type Start } from "./role.ts"

const host = "127.0.0.1"

/**
 * A cookie in the format of `~/.gc.cookie`, since a passphrase would cost scrypt at each start. It need not be secret: the nodes listen on
 * loopback only.
 */
const cookie = `hex:${"67".repeat(32)}`

/** The name of the slot of a node. */
const slotName = (node: string): string => node.slice(0, node.indexOf("@"))

/** The slot whose node has the option `trimMemory`. */
const trimmed = process.argv[2]

const events = (): Events => {
  const counts: Record<string, number> = {}
  for (const { attributes, id, state } of Effect.runSync(Metric.snapshot)) {
    const event = attributes?.["event"]
    if (id === "gc_events_total" && event !== undefined && "count" in state) {
      counts[event] = (counts[event] ?? 0) + Number(state.count)
    }
  }
  return counts
}

const start: Start = async (self, slots, observer) => {
  const trim = self.name === trimmed && { trimMemory: true }
  const runtime = ManagedRuntime.make(
    Cluster.layer({ cluster: "bench", node: `${self.name}@${host}`, cookie, ...trim }).pipe(
      Layer.provide(Static.layer(slots.map(({ name, port }) => `${name}@${host}:${port}`))),
      Layer.provide(Tcp.layer({ host, port: self.port })),
      // The other subjects do not log either.
      Layer.provide(Logger.layer([]))
    )
  )
  const channel = Promise.withResolvers<Channel.ByteChannel>()
  const program = Effect.gen(function* () {
    const cluster = yield* Cluster.Cluster
    const open = yield* Channel.bytes("bench")
    const watch = Stream.runForEach(cluster.events, ({ _tag, member }) =>
      Effect.sync(() => {
        if (_tag === "Up") observer.up(slotName(member.name))
        if (_tag === "Down" || _tag === "Left") observer.gone(slotName(member.name))
      })
    )
    const receive = Effect.forever(Effect.map(open.receive, (messages) => observer.received(messages.length)))
    channel.resolve(open)
    yield* Effect.all([watch, receive], { concurrency: "unbounded", discard: true })
  })
  let isLeaving = false
  runtime.runPromise(Effect.scoped(program)).catch((error: unknown) => {
    channel.reject(error)
    // An unhandled rejection, which ends the process with a stack.
    if (!isLeaving) throw error
  })
  const open = await channel.promise
  return {
    events,
    leave: () => {
      isLeaving = true
      return runtime.dispose()
    },
    broadcast: (messages, bytes) => {
      const message = new Uint8Array(bytes)
      return runtime.runPromise(Effect.replicateEffect(open.broadcast(message), messages, { discard: true }))
    }
  }
}

await serve(start)
