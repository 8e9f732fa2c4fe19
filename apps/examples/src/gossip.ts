/**
 * These nodes find each other by UDP multicast, without any configuration. In this example, the packets never leave
 * your machine.
 *
 * Run each command in its own terminal. A second argument replaces the group 230.1.1.251.
 *
 *     node apps/examples/src/gossip.ts a
 *     node apps/examples/src/gossip.ts b
 *
 * Each node logs when another joins or leaves. Press Ctrl-C to leave the cluster.
 */
import { Cluster, Program } from "@gc/core"
import * as Gossip from "@gc/discovery-gossip"
import * as Tcp from "@gc/transport-tcp"
import * as Layer from "effect/Layer"

const [name = "a", multicastAddr] = process.argv.slice(2)

const ClusterLive = Cluster.layer({ cluster: "examples", node: `${name}@127.0.0.1` }).pipe(
  Layer.provide([Gossip.layer({ multicastAddr, multicastIf: "127.0.0.1" }), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

Program.run(Layer.launch(ClusterLive))
