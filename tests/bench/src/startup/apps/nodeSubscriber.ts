/** Subscribes with `@gc/node`, and leaves again. */
import { join } from "@gc/node"
import { address, cookie, reportStart } from "./reportStart.ts"

const cluster = await join({
  cluster: "bench",
  cookie,
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { static: { nodes: [address] } }
})
await cluster.topics("chat").subscribe("lobby")
reportStart()
await cluster.leave()
