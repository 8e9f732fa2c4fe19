// Gets SIGTERM while it keeps calling another member, and makes a last call when its node has left. The argument is the configuration.
import { join } from "@gc/node"
import { setTimeout } from "node:timers/promises"

const cluster = await join(JSON.parse(process.argv[2]), { environment: false })
await cluster.call("price")
cluster.on("closed", () => void cluster.call("price"))
process.kill(process.pid, "SIGTERM")
while (true) {
  await cluster.call("price")
  await setTimeout(1)
}
