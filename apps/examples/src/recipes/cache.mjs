import { join } from "@gc/node"
import { createInterface } from "node:readline"

// Read from and write to your database here.
let queries = 0
const query = async (key) => `${key} from query ${++queries}`
const update = async (key) => console.log(`updated ${key}`)

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const products = await cluster.cache("products", { lookup: query })

for await (const line of createInterface({ input: process.stdin })) {
  const [verb, key = ""] = line.split(" ")
  if (verb === "change") await products.change(key, () => update(key))
  console.log(await products.get(key))
}
