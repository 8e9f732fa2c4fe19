/**
 * These nodes find each other as Erlang nodes do. Each one registers with this machine's port mapper, epmd, on port
 * 4369 or ERL_EPMD_PORT. If no epmd is running, the first node acts as one.
 *
 * Run each command in its own terminal:
 *
 *     node apps/examples/src/epmd.ts a
 *     node apps/examples/src/epmd.ts b
 *
 * Each node logs when another joins or leaves. Press Ctrl-C to leave the cluster.
 */
import { Cluster, Program } from "@gc/core"
import * as Epmd from "@gc/discovery-epmd"
import * as Tcp from "@gc/transport-tcp"
import * as Layer from "effect/Layer"

const [name = "a"] = process.argv.slice(2)

const ClusterLive = Cluster.layer({ cluster: "examples", node: `${name}@127.0.0.1` }).pipe(
  Layer.provide([Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

Program.run(Layer.launch(ClusterLive))
