/** A process with nodes of gc: a static list and TCP, with the default options, and therefore TLS 1.3. */
import * as Cluster from "@gc/core/Cluster"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as ManagedRuntime from "effect/ManagedRuntime"
import * as Stream from "effect/Stream"
import { serve, type Start } from "./role.ts"

const host = "127.0.0.1"

/**
 * A cookie in the format of `~/.gc.cookie`, since a passphrase would cost scrypt at each start. It need not be secret: the nodes listen on
 * loopback only.
 */
const cookie = `hex:${"67".repeat(32)}`

/** The name of the slot of a node. */
const slotName = (node: string): string => node.slice(0, node.indexOf("@"))

const start: Start = async (self, slots, observer) => {
  const runtime = ManagedRuntime.make(
    Cluster.layer({ cluster: "bench", node: `${self.name}@${host}`, cookie }).pipe(
      Layer.provide(Static.layer(slots.map(({ name, port }) => `${name}@${host}:${port}`))),
      Layer.provide(Tcp.layer({ host, port: self.port })),
      // The other subjects do not log either.
      Layer.provide(Logger.layer([]))
    )
  )
  const started = Promise.withResolvers<void>()
  const program = Effect.gen(function* () {
    const cluster = yield* Cluster.Cluster
    const watch = Stream.runForEach(cluster.events, ({ _tag, member }) =>
      Effect.sync(() => {
        if (_tag === "Up") observer.up(slotName(member.name))
        if (_tag === "Down" || _tag === "Left") observer.gone(slotName(member.name))
      })
    )
    started.resolve()
    yield* watch
  })
  let isLeaving = false
  runtime.runPromise(Effect.scoped(program)).catch((error: unknown) => {
    started.reject(error)
    // An unhandled rejection, which ends the process with a stack.
    if (!isLeaving) throw error
  })
  await started.promise
  return {
    leave: () => {
      isLeaving = true
      return runtime.dispose()
    }
  }
}

await serve(start)
