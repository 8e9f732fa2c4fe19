/**
 * This example uses gc's Effect API from an app that doesn't otherwise use Effect. A ManagedRuntime holds the cluster
 * and turns its effects into promises, and disposing of the runtime leaves the cluster.
 *
 *     node apps/examples/src/managed-runtime.ts
 *
 * The program prints the members and every change to them, or an error if the node can't start. On Ctrl-C or SIGTERM,
 * it leaves the cluster and prints `left`.
 */
import { Cluster } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as ManagedRuntime from "effect/ManagedRuntime"
import * as Stream from "effect/Stream"

const ClusterLive = Cluster.layer({ cluster: "examples", node: "plain@127.0.0.1" }).pipe(
  Layer.provide([Static.layer(process.argv.slice(2)), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

const runtime = ManagedRuntime.make(ClusterLive)

const stop = async (): Promise<void> => {
  await runtime.dispose()
  process.stdout.write("left\n")
}
process.once("SIGINT", () => void stop())
process.once("SIGTERM", () => void stop())

const cluster = await runtime.runPromise(Cluster.Cluster).catch((error: Error) => {
  process.stderr.write(`${error.message}\n`)
  process.exit(1)
})

const members = await runtime.runPromise(cluster.members)
process.stdout.write(`members: ${members.map((member) => member.name).join(", ")}\n`)

runtime.runFork(
  Stream.runForEach(cluster.events, (event) =>
    Effect.sync(() => void process.stdout.write(`${event._tag} ${event.member.name}\n`))
  )
)
