import { Cluster, Program } from "@gc/core"
import * as Epmd from "@gc/discovery-epmd"
import * as Registry from "@gc/registry"
import * as Tcp from "@gc/transport-tcp"
import { Console, Effect, Layer, Schema, Stream } from "effect"

class Logs extends Registry.Service<Logs>()("app/Logs", {
  name: "logs",
  input: Schema.Int,
  yields: Schema.String
}) {}

const [own = "red", other = own] = process.argv.slice(2)

const program = Effect.gen(function* () {
  const logs = yield* Logs
  yield* logs.hold(own, (count) =>
    Stream.mapEffect(Stream.range(1, count), (line) =>
      Effect.as(Effect.sleep(500), `line ${line} of ${own}`)
    )
  )
  yield* Stream.runForEach(logs.stream(other, 3), Console.log)
  return yield* Effect.never
}).pipe(Effect.scoped)

const ClusterLive = Cluster.layer({ cluster: "shop" }).pipe(
  Layer.provide([Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

Program.run(Effect.provide(program, Layer.provide(Logs.layer, ClusterLive)))
