/** A node of the app that uses `@gc/node`. */
import { join, procedure } from "@gc/node"
import * as Schema from "effect/Schema"
import { awaitTurn } from "../../rollout/node/turn.ts"
import { type Activity, isNew, Item, itemOf, options, receive, record, role, schedule, startTraffic } from "./self.ts"

const schema = Schema.toStandardSchemaV1(Item)
const Quote = procedure("quote", { input: schema, output: schema })
const Discount = procedure("discount", { input: schema, output: schema })

await awaitTurn()

const cluster = await join({
  ...options,
  transport: { tcp: { host: role.host, port: role.port } },
  discovery: { static: { nodes: role.peers } }
})

cluster.serve(Quote, (item) => receive("procedure input", item))
if (isNew) cluster.serve(Discount, (item) => receive("new procedure", item))

const presence = await cluster.presence("shelves", { schema })
presence.on("change", (changes) => {
  for (const { type, value } of changes) if (type === "set") receive("presence", value)
})
const entry = presence.publish(role.id, itemOf(role.id))

const topics = cluster.topics("stock", { schema })
const subscription = await topics.subscribe("tea")
subscription.on("message", ({ message }) => void receive("topic", message))

await cluster.awaitMembers(role.peers.length, { timeout: Infinity })
cluster.schedule(schedule.name, schedule.options, schedule.run)

const discount: Activity = [500, async (item) => receive("new procedure", await cluster.call(Discount, item), item.key)]

const stopTraffic = startTraffic([
  [200, async (item) => receive("procedure output", await cluster.call(Quote, item), item.key)],
  [500, (item) => topics.publish("tea", item)],
  [500, (item) => entry.update(item)],
  ...(isNew ? [discount] : [])
])
process.once("SIGTERM", () => void stopTraffic().then(() => cluster.leave()))
record({ is: "ready" })
