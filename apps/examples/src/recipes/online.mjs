import { join } from "@gc/node"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const online = await cluster.presence("online")

online.on("change", () =>
  console.log(
    online.entries.map(({ key, node }) => `${key} on ${node}`).join(", ")
  )
)
online.publish(process.argv[2] ?? "ada")
