import { join } from "@gc/node"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const leader = cluster.leader("mailbox")

setInterval(() => leader.isSelf && console.log("reads the mailbox"), 1_000)
