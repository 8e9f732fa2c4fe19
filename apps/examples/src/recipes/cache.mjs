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
const lookup = async (key) => `${key} from query ${++queries}`

const subscription = await stale.subscribe("products")
subscription.on("message", ({ message }) => cache.delete(message))
subscription.on("gap", () => cache.clear())
cluster.on("left", () => cache.clear())

function get(key) {
  if (!cache.has(key)) {
    const product = lookup(key)
    cache.set(key, product)
    product.catch(() => cache.delete(key))
  }
  return cache.get(key)
}

async function change(key) {
  try {
    // Write to your database here, and await the result.
  } finally {
    cache.delete(key)
    stale.publish("products", key)
  }
}

for await (const line of createInterface({ input: process.stdin })) {
  const [verb, key = ""] = line.split(" ")
  if (verb === "change") await change(key)
  console.log(await get(key))
}
