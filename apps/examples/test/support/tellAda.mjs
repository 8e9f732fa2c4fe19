/** Joins the cluster of the gateways, and keeps sending its argument to Ada. Unlike a typed line, it can contain line breaks. */
import { join } from "@gc/node"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const users = cluster.topics("users")
console.log("joined")
setInterval(() => users.publish("user/ada", process.argv[2]), 50)
