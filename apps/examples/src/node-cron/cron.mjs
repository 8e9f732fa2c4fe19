import { join } from "@gc/node"
import cron from "node-cron"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const leader = cluster.leader("cron")

cron.setRunCoordinator({ shouldRun: () => leader.check() })
cron.schedule("* * * * * *", () => console.log("reads the mailbox"), {
  name: "mailbox",
  distributed: true
})
