import { join } from "@gc/node"
import { z } from "zod"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { port: 0 } },
  discovery: { epmd: {} }
})
const payments = cluster.channel("payments", {
  schema: z.object({ id: z.number() })
})

payments.on("message", ({ message }) => console.log(`payment ${message.id}`))

await payments.send(cluster.self.name, { id: "one" }).catch(console.error)
await payments.send(cluster.self.name, { id: 2 })
