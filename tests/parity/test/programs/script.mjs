// Waits for its server, sends one message and exits. The arguments are the API, the transport, the method and the server's address.
import { Channel, Cluster } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { join } from "@gc/node"
import * as Tcp from "@gc/transport-tcp"
import * as Ws from "@gc/transport-ws"
import { Effect, Layer } from "effect"

const [api, transport, method, address] = process.argv.slice(2)
const listen = { host: "127.0.0.1", port: 0 }
const message = Uint8Array.of(7)

const sendTo = (members, jobs) => (method === "send" ? jobs.send(members[1].name, message) : jobs.broadcast(message))

if (api === "node") {
  const cluster = await join(
    { cluster: "parity", transport: { [transport]: listen }, discovery: { static: { nodes: [address] } } },
    { settle: 0 }
  )
  const jobs = cluster.bytes("jobs")
  await cluster.awaitMembers(2)
  void sendTo(cluster.members, jobs)
  process.exit(0)
}

const script = Effect.gen(function* () {
  const cluster = yield* Cluster.Cluster
  const jobs = yield* Channel.bytes("jobs")
  yield* cluster.awaitMembers(2)
  yield* sendTo(yield* cluster.members, jobs)
  process.exit(0)
})
const network = [Static.layer([address]), { tcp: Tcp, ws: Ws }[transport].layer(listen)]
await Effect.runPromise(
  Effect.provide(Effect.scoped(script), Layer.provide(Cluster.layer({ cluster: "parity" }), network))
)
