// Makes calls after an idle moment, 32 at a time, and prints how many bytes of each reach V8's old generation.
import { join } from "@gc/node"
import { GCProfiler } from "node:v8"

const options = { environment: false, signals: false }
const node = (name, nodes) => ({
  cluster: "tests",
  node: `${name}@127.0.0.1`,
  cookie: `hex:${"5a".repeat(32)}`,
  detector: "wan",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { static: { nodes } }
})
const server = await join(node("server", []), options)
const caller = await join(node("caller", server.self.addresses), options)
await caller.awaitMembers(2)
server.serve("echo", (request) => request)

const callers = 32
const call = (count) =>
  Promise.all(
    Array.from({ length: callers }, async () => {
      for (let made = 0; made < count / callers; made++) await caller.call("echo", { id: 7, name: "customer 7" })
    })
  )
const oldBytes = ({ heapSpaceStatistics }) =>
  heapSpaceStatistics.find(({ spaceName }) => spaceName === "old_space").spaceUsedSize

await call(16_000)
// An app's other work causes such collections while no call is in progress.
for (let count = 0; count < 3; count++) global.gc({ type: "minor" })
await call(8_000)

const measured = 32_000
const profiler = new GCProfiler()
profiler.start()
await call(measured)
const scavenges = profiler.stop().statistics.filter(({ gcType }) => gcType === "Scavenge")
const promoted = scavenges.reduce((sum, { afterGC, beforeGC }) => sum + oldBytes(afterGC) - oldBytes(beforeGC), 0)
console.log(`${Math.round(promoted / measured)} bytes in ${scavenges.length} collections`)
await Promise.all([server.leave(), caller.leave()])
