// A node for the last release: `node released.mjs COOKIE SEED`. It is a candidate for the job "report", publishes an entry in the
// presence "online", and prints the changes of that presence.
import { join } from "@gc/node"

const [cookie, ...nodes] = process.argv.slice(2)

const cluster = await join({
  cluster: "tests",
  node: "released@127.0.0.1",
  cookie,
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { static: { nodes } }
})

const online = await cluster.presence("online")
online.on("change", (changes) => {
  for (const { key, type, value } of changes) console.log(`${type} ${key} ${value}`)
})
online.publish("grace", 0)

await cluster.awaitMembers(2, { timeout: Infinity })
await cluster.leader("report", { minMembers: 2 }).run(() => console.log("runs the job"))
