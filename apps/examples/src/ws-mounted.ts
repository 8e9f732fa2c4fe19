/**
 * This node shares a port with your app's HTTP server, and accepts connections on one of its paths. The example assumes
 * that a proxy in front of it adds TLS, so it turns off gc's own encryption with `security: "plain"`.
 *
 * Run each command in its own terminal, with the port that the first one prints. The last one lists the members:
 *
 *     node apps/examples/src/ws-mounted.ts a
 *     node apps/examples/src/ws-mounted.ts b ws://127.0.0.1:41234/cluster
 *     curl http://127.0.0.1:41234/
 */
import { Address, Cluster, Program } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as http from "node:http"

const [name = "a", ...seeds] = process.argv.slice(2)

let members = "no members yet"

/** Starts the HTTP server, and closes it after the node has left the cluster. */
const serve = Effect.acquireRelease(
  Effect.callback<http.Server>((resume) => {
    const server = http.createServer((_request, response) => response.end(`${members}\n`))
    server.listen(0, "127.0.0.1", () => resume(Effect.succeed(server)))
  }),
  (server) => Effect.sync(() => server.close())
)

const TransportLive = Layer.unwrap(Effect.map(serve, (server) => Ws.layer({ server, path: "/cluster" })))

const ClusterLive = Cluster.layer({ cluster: "examples", node: `${name}@127.0.0.1`, security: "plain" }).pipe(
  Layer.provide([Static.layer(seeds), TransportLive])
)

const MembersLive = Effect.gen(function* () {
  const cluster = yield* Cluster.Cluster
  process.stdout.write(`listening on ${cluster.self.addresses.map(Address.format).join(" ")}\n`)
  yield* cluster.awaitMembers(2)
  members = (yield* cluster.members).map((member) => member.name).join(" ")
  process.stdout.write(`members: ${members}\n`)
}).pipe(Layer.effectDiscard)

Program.run(Layer.launch(Layer.provide(MembersLive, ClusterLive)))
