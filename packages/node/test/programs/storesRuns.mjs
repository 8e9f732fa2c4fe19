// Runs a schedule whose first run never ends. Its store is asynchronous, and prints each value that it has saved.
import { join } from "@gc/node"
import { setTimeout as sleep } from "node:timers/promises"

const cluster = await join({
  cluster: "tests",
  cookie: `hex:${"5a".repeat(32)}`,
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { static: { nodes: [] } }
})
const values = new Map()
const store = {
  get: async (key) => values.get(key),
  set: async (key, value) => {
    await sleep(10)
    values.set(key, value)
    console.log(`saved ${value}`)
  }
}
cluster.schedule("import", { cron: "* * * * * *", store }, () => (console.log("runs"), new Promise(() => {})))
