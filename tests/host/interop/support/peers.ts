/** Other nodes. The arguments are their configuration, their number, and their role: `busy` ones flood the app, and a `spare` one waits for input. */
import { join } from "@gc/node"
import { once } from "node:events"

const [configuration = "", count, role] = process.argv.slice(2)
if (role === "spare") {
  // This loads gc, so that the time to reconnect doesn't depend on how fast a process starts.
  const anyPort = JSON.parse(configuration, (key, value) => (key === "port" ? 0 : value))
  await (await join(anyPort)).leave()
  process.stdout.write("ready\n")
  await once(process.stdin, "data")
}
const nodes = await Promise.all(Array.from({ length: Number(count) }, () => join(JSON.parse(configuration))))
process.stdout.write("joined\n")
for (const node of role === "busy" ? nodes : []) {
  const online = await node.presence("online")
  for (let index = 0; index < 20_000; index++) online.publish(`${index}`)
  const news = node.topics("news")
  setInterval(() => {
    for (let index = 0; index < 1_000; index++) news.publish("all", "hello")
  }, 20)
}
