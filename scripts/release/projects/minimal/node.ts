/** A node: `node node.js NAME [ADDRESS …]`. It prints a JSON object per line, and leaves at SIGTERM. */
import * as Address from "@gc/core/Address"
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"

// This project tests that the packages do not need @types/node.
declare const process: {
  readonly argv: ReadonlyArray<string>
  readonly stdout: { readonly write: (text: string) => unknown }
  readonly once: (signal: string, listener: () => void) => unknown
  exitCode: number
}

const [name = "a", ...seeds] = process.argv.slice(2)

const print = (record: { readonly event: string; readonly [key: string]: unknown }) =>
  Effect.sync(() => void process.stdout.write(`${JSON.stringify(record)}\n`))

const program = Effect.gen(function* () {
  const cluster = yield* Cluster.Cluster
  const chat = yield* Channel.make("chat", Schema.Struct({ text: Schema.String }))
  yield* print({ event: "listening", addresses: cluster.self.addresses.map(Address.format) })

  yield* Effect.forkChild(
    Stream.runForEach(chat.messages, ({ from, message }) => print({ event: "heard", from, text: message.text }))
  )
  // The other processes start only now, which can take long on a busy machine.
  yield* cluster.awaitMembers(3, { timeout: "10 minutes" })
  const members = yield* cluster.members
  yield* print({ event: "formed", members: members.map((member) => member.name).toSorted() })
  yield* chat.broadcast({ text: `hello from ${cluster.self.name}` })
  return yield* Effect.never
})

const ClusterLive = Cluster.layer({ cluster: "release-check", node: `${name}@127.0.0.1` }).pipe(
  Layer.provide([Static.layer(seeds), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

// @ts-expect-error Tests that the packages have types, and that these reject a wrong option.
export const wrong = () => Cluster.layer({ cluster: 1 })

const fiber = Effect.runFork(program.pipe(Effect.scoped, Effect.provide(ClusterLive)))

process.once("SIGTERM", () => {
  Effect.runPromise(Fiber.interrupt(fiber)).then(
    () => process.stdout.write(`${JSON.stringify({ event: "left" })}\n`),
    () => (process.exitCode = 1)
  )
})
