/**
 * This node shares a port with your app's HTTP server, and accepts connections on one of its paths. The example assumes
 * that a proxy in front of it adds TLS, so it turns off gc's own encryption with `security: "plain"`.
 *
 *     node apps/examples/src/ws-mounted.ts a                                  # prints its address
 *     node apps/examples/src/ws-mounted.ts b ws://127.0.0.1:41234/cluster     # in another terminal
 *     curl http://127.0.0.1:41234/                                            # prints the members
 */
import * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import * as Program from "@gc/core/Program"
import { Transport } from "@gc/core/Transport"
import * as Static from "@gc/discovery-static"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as http from "node:http"

const [name = "a", ...seeds] = process.argv.slice(2)

/** Starts the HTTP server, and closes it after the node has left the cluster. */
const serve = (answer: () => string) =>
  Effect.acquireRelease(
    Effect.callback<http.Server>((resume) => {
      const server = http.createServer((_request, response) => response.end(answer()))
      server.listen(0, "127.0.0.1", () => resume(Effect.succeed(server)))
    }),
    (server) => Effect.sync(() => server.close())
  )

const program = Effect.gen(function* () {
  let members = "no members yet"
  const server = yield* serve(() => `${members}\n`)
  const cluster = yield* Cluster.make({
    cluster: "examples",
    node: `${name}@127.0.0.1`,
    cookie: process.env["GC_COOKIE"],
    security: "plain"
  }).pipe(Effect.provideService(Transport, Ws.make({ server, path: "/cluster" })))
  process.stdout.write(`listening on ${cluster.self.addresses.map(Address.format).join(" ")}\n`)
  yield* cluster.awaitMembers(2)
  members = (yield* cluster.members).map((member) => member.name).join(" ")
  process.stdout.write(`members: ${members}\n`)
  return yield* Effect.never
})

Program.run(Effect.provide(program, Static.layer(seeds)))
