/**
 * This cluster uses both TCP and WebSocket. Each node chooses which of them it listens on, and can connect over either.
 *
 * Run each command in its own terminal, with an address that the first one prints:
 *
 *     node apps/examples/src/tcp-and-ws.ts a tcp ws
 *     node apps/examples/src/tcp-and-ws.ts b tcp tls://…
 *     node apps/examples/src/tcp-and-ws.ts c ws wss://…
 *
 * A node leaves once it has seen three members, or when it receives SIGTERM. The nodes read their shared cookie from
 * GC_COOKIE, or else from ~/.gc.cookie, which the first node creates.
 */
import { Address, Cluster, Program, Transport } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"

const [name = "a", ...rest] = process.argv.slice(2)
const seeds = rest.filter((argument) => argument.includes("://"))

const local = { host: "127.0.0.1", port: 0 }
const [tcp, ws] = [Tcp.make(local), Ws.make(local)]
const both = Transport.merge(tcp, ws)

// Every node can connect over both transports. Otherwise, a node that listens only on TCP could never be linked to one
// that listens only on WebSocket.
const listening = rest.includes("tcp") ? (rest.includes("ws") ? both : tcp) : ws
const TransportLive = Layer.succeed(Transport.Transport, { ...both, listen: listening.listen })

const program = Effect.gen(function* () {
  const cluster = yield* Cluster.Cluster
  process.stdout.write(`listening on ${cluster.self.addresses.map(Address.format).join(" ")}\n`)
  yield* cluster.awaitMembers(3)
  const members = yield* cluster.members
  process.stdout.write(`members: ${members.map((member) => member.name).join(" ")}\n`)
  // Give the other nodes time to see all three members before this one leaves.
  yield* Effect.sleep("1 second")
})

const ClusterLive = Cluster.layer({ cluster: "examples", node: `${name}@127.0.0.1` }).pipe(
  Layer.provide([Static.layer(seeds), TransportLive])
)

Program.run(Effect.provide(program, ClusterLive))
