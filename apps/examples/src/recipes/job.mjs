import { join } from "@gc/node"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { port: 0 } },
  discovery: { epmd: {} }
})
const leader = cluster.leader("mailbox")

setInterval(() => leader.isSelf && console.log("reads the mailbox"), 1_000)
