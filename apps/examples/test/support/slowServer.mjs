/** Stands for a server of the examples for crossws and Nitro that is slow. It stops reading its channel at "pause", until you type a line. */
import { join } from "@gc/node"
import { once } from "node:events"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
let count = 0
for await (const { message } of cluster.channel(process.argv[2])) {
  if (message.includes("hello")) console.log("linked")
  else if (message.includes("pause")) await once(process.stdin, "data")
  else if (message.includes("report")) console.log(`read ${count} messages`)
  else count++
}
