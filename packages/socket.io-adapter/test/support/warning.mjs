// A server whose adapter warns twice. It prints what its log and its listener of process warnings have received.
import { join } from "@gc/node"
import { createAdapter, relaySessions } from "@gc/socket.io-adapter"
import { once } from "node:events"
import { createServer } from "node:http"
import { Server } from "socket.io"

const start = (nodes) =>
  join(
    {
      cluster: "warnings",
      cookie: `hex:${"5a".repeat(32)}`,
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes } }
    },
    { log: ({ level, message }) => level === "warn" && console.log(`log: ${message}`) }
  )

const cluster = await start([])
const other = await start(cluster.self.addresses)
await other.awaitMembers(2)
relaySessions(cluster, new Server(createServer(), { adapter: createAdapter(cluster) }))
for (const channel of ["socket.io", "socket.io.relay"]) {
  const [[warning]] = await Promise.all([once(process, "warning"), other.channel(channel).broadcast("hello")])
  if (warning instanceof Error) console.log(String(warning))
}
await Promise.all([cluster.leave(), other.leave()])
