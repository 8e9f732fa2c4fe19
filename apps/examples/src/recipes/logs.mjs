import { join } from "@gc/node"
import { setTimeout as sleep } from "node:timers/promises"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const logs = await cluster.registry("logs")
const [own = "red", other = own] = process.argv.slice(2)

logs.hold(own, async function* (count, { signal }) {
  for (let line = 1; line <= count; line++) {
    yield await sleep(500, `line ${line} of ${own}`, { signal })
  }
})

async function follow(key) {
  for await (const line of logs.stream(key, 3)) console.log(line)
}

await follow(other)
