import { Cluster, Leader, Program } from "@gc/core"
import * as Epmd from "@gc/discovery-epmd"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Schedule } from "effect"

const MailboxLive = Leader.layer(
  "mailbox",
  Effect.repeat(Effect.log("reads the mailbox"), Schedule.spaced("1 second"))
)

const ClusterLive = Cluster.layer({ cluster: "shop" }).pipe(
  Layer.provide([Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

Program.run(Layer.launch(Layer.provide(MailboxLive, ClusterLive)))
