import { join } from "@gc/node"
import { createInterface } from "node:readline"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const stale = cluster.topics("stale")
const cache = new Map()
let queries = 0

const subscription = await stale.subscribe("products")
subscription.on("message", ({ message }) => cache.delete(message))
subscription.on("gap", () => cache.clear())
cluster.on("left", () => cache.clear())

for await (const line of createInterface({ input: process.stdin })) {
  const [verb, key = ""] = line.split(" ")
  if (verb === "change") {
    // Write to your database here, before you delete the key.
    cache.delete(key)
    stale.publish("products", key)
  }
  if (!cache.has(key))
    cache.set(key, Promise.resolve(`${key} from query ${++queries}`))
  console.log(await cache.get(key))
}
