// Joins one cluster several times, as a module does that a development server reloads, and prints the warnings about it.
import { join } from "@gc/node"

const configuration = {
  cluster: "tests",
  cookie: `hex:${"5a".repeat(32)}`,
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { static: { nodes: [] } }
}
const nodes = []
const start = async (what, more) => {
  const log = ({ level, message }) => level === "warn" && console.log(`${what}: ${message}`)
  nodes.push(await join({ ...configuration, ...more }, { environment: false, settle: 0, log }))
}

await start("first")
process.env.NODE_ENV = "test"
await start("in a test")
process.env.NODE_ENV = "development"
await start("named", { node: "other@127.0.0.1" })
await start("another cluster", { cluster: "other" })
await start("reloaded")
await start("reloaded again")
await Promise.all(nodes.map((node) => node.leave()))
console.log("done")
