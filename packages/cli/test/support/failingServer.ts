/** A node that keeps calling its own name `price`, which always fails. Prints a line once it has met the seed. */
import { Call, callsOf } from "@gc/core/unstable/Calls"
import * as Cluster from "@gc/core/Cluster"
import * as Program from "@gc/core/Program"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"

const [cookie = "", seed] = process.argv.slice(2)

class Ignored extends Call {
  onAnswer(): boolean {
    return false
  }

  onFailure(): void {}
}

const program = Effect.gen(function* () {
  const cluster = yield* Cluster.Cluster
  const calls = yield* callsOf(cluster)
  yield* calls.serve("call.price", (call) => call.refuse("stopped", "personal data"))
  yield* cluster.awaitMembers(2)
  process.stdout.write("ready\n")
  const call = Effect.sync(() => calls.start(new Ignored("call.price", undefined, "personal data", false)))
  return yield* Effect.forever(Effect.delay(call, "50 millis"))
})

Program.run(
  Effect.scoped(program).pipe(
    Effect.provide(Cluster.layer({ cluster: "orders", node: "new@127.0.0.1", cookie })),
    Effect.provide([Static.layer([`tcp://127.0.0.1:${seed}`]), Tcp.layer({ host: "127.0.0.1", port: 0 })])
  )
)
