/** The counterpart of `app.ts` for `@gc/node`. */
import { join } from "@gc/node"

const cluster = await join(
  {
    cluster: "startup",
    cookie: `hex:${"5a".repeat(32)}`,
    transport: { tcp: { host: "127.0.0.1", port: 0 } },
    discovery: { static: { nodes: [] } }
  },
  { settle: 0 }
)
cluster.serve("ping", () => null)
await cluster.call("ping", null)
const { system, user } = process.cpuUsage()
process.stdout.write(`started ${(system + user) / 1_000} ${process.memoryUsage.rss() / 2 ** 20}\n`)
await cluster.leave()
