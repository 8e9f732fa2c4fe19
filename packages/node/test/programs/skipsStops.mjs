// Starts three keys, and exits on SIGTERM without leaving.
import { join } from "@gc/node"

const cluster = await join({
  cluster: "tests",
  cookie: `hex:${"5a".repeat(32)}`,
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { static: { nodes: [] } }
})
const rooms = await cluster.registry("rooms")
rooms.serve(() => ({ handle: () => 1, stop: () => console.log("stopped") }))
await Promise.all(["a", "b", "c"].map((room) => rooms.call(room, null)))
process.once("SIGTERM", () => process.exit())
console.log("runs")
