/** A node that uses `@gc/node`. */
import { join, type Member } from "@gc/node"
import { once } from "node:events"
import { type Id, job, type MemberEvent } from "../history.ts"
import {
  gossip,
  handle,
  hear,
  listening,
  type Numbered,
  options,
  ownTopic,
  record,
  role,
  schedule,
  startTraffic
} from "./self.ts"
import { serveSockets } from "./sockets.ts"
import { awaitTurn } from "./turn.ts"

await awaitTurn()

const cluster = await join({
  ...options,
  ...(role.seed === undefined
    ? { transport: { ws: listening }, discovery: { gossip } }
    : { transport: { tcp: listening }, discovery: { static: { nodes: [role.seed] } } })
})

const recordEvent = (event: MemberEvent, { metadata }: Member): void =>
  record({ is: "seen", peer: metadata["id"] as Id, event })

for (const member of cluster.members) recordEvent("up", member)
cluster.on("up", (member) => recordEvent("up", member))
cluster.on("down", (member) => recordEvent("down", member))
cluster.on("left", (member) => recordEvent("left", member))

cluster.serve<Numbered>("echo", handle)

const channel = cluster.channel<Numbered>("numbers")
channel.on("message", ({ message }) => hear("channel", message))

const presence = await cluster.presence<number>("online")
presence.on("change", (changes) => {
  for (const { key, type, value } of changes) record({ is: "entry", owner: key, ...(type === "set" && { n: value }) })
})

const topics = cluster.topics<Numbered>("numbers")
const subscription = await topics.subscribe(ownTopic)
record({ is: "subscribed", topic: ownTopic })
subscription.on("message", ({ message }) => record({ is: "received", from: message.by, n: message.n }))
subscription.on("gap", ({ from }) => record({ is: "gap", node: from }))

const sockets = await serveSockets(cluster)
const entry = presence.publish(role.id, 0)
const stopTraffic = startTraffic({
  call: (question) => cluster.call<number>("echo", question),
  publish: (topic, message) => topics.publish(topic, message),
  broadcast: { channel: (message) => channel.broadcast(message), "socket.io": sockets.emit },
  countMessages: (outcome) =>
    cluster
      .metrics("json")
      .find(({ labels, name }) => name === "gc_topic_messages_total" && labels["outcome"] === outcome)?.value ?? 0,
  announce: (n) => entry.update(n)
})
process.once(
  "SIGTERM",
  () =>
    void stopTraffic()
      .then(sockets.close)
      .then(() => cluster.leave())
)

// A node that has not met the leader yet would make itself a second one.
await cluster.awaitMembers(role.nodes, { timeout: Infinity })
cluster.schedule(schedule.name, { ...schedule.options, lastRun: schedule.lastRun }, schedule.run)
record({ is: "candidate" })
await cluster.leader(job).run(async ({ signal }) => {
  record({ is: "leading", isLeading: true })
  await once(signal, "abort")
  record({ is: "leading", isLeading: false })
})
