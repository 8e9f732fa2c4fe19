// A node for the last release: `node releasedRegistry.mjs COOKIE SEED`. It holds the key "lamp", whose handler calls the key "door".
import { join } from "@gc/node"

const [cookie, ...nodes] = process.argv.slice(2)

const cluster = await join({
  cluster: "tests",
  node: "released@127.0.0.1",
  cookie,
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { static: { nodes } }
})

const devices = await cluster.registry("devices")
devices.hold("lamp", (command) => devices.call("door", command))
