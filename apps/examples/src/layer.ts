/**
 * This Effect program joins a cluster when it starts, greets the first node that it meets, and leaves when it is done.
 *
 * Run each command in its own terminal, with an address that the first one prints:
 *
 *     node apps/examples/src/layer.ts a
 *     node apps/examples/src/layer.ts b tls://127.0.0.1:41234
 *
 * Each process prints the other's greeting and then exits. The nodes read their shared cookie from GC_COOKIE, or else
 * from ~/.gc.cookie, which the first node creates.
 */
import { Address, Channel, Cluster, Program } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"

const [name = "a", ...seeds] = process.argv.slice(2)

const print = (line: string) => Effect.sync(() => void process.stdout.write(`${line}\n`))

class Greetings extends Channel.Service<Greetings>()("examples/Greetings", {
  name: "greetings",
  schema: Schema.Struct({ text: Schema.String })
}) {}

const program = Effect.gen(function* () {
  const cluster = yield* Cluster.Cluster
  const greetings = yield* Greetings
  yield* print(`listening on ${cluster.self.addresses.map(Address.format).join(" ")}`)

  yield* cluster.awaitMembers(2)
  yield* greetings.broadcast({ text: `hello from ${cluster.self.name}` })

  const heard = yield* Stream.runCollect(Stream.take(greetings.messages, 1))
  yield* print(heard.map(({ from, message }) => `${from} says: ${message.text}`).join("\n"))
})

const ClusterLive = Cluster.layer({ cluster: "examples", node: `${name}@127.0.0.1` }).pipe(
  Layer.provide([Static.layer(seeds), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

Program.run(Effect.provide(program, Layer.provideMerge(Greetings.layer, ClusterLive)))
