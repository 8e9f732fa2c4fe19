// A node that uses every feature of @gc/node: `member.mjs CONFIGURATION SIZE`. Once the cluster has SIZE members and a line has arrived on
// stdin, it tries each feature with every other member, and prints the name of the feature when that has worked.
import { join } from "@gc/node"
import { livePage } from "@gc/node/page"
import { createAdapter, relaySessions } from "@gc/socket.io-adapter"
import assert from "node:assert/strict"
import { once } from "node:events"
import { createServer } from "node:http"
import { setTimeout as sleep } from "node:timers/promises"
import { Server } from "socket.io"

const say = (line) => process.stdout.write(`${line}\n`)

const until = async (condition) => {
  while (!(await condition())) await sleep(20)
}

const size = Number(process.argv[3])
const cluster = await join(JSON.parse(process.argv[2]), { environment: false })
const self = cluster.self.name
cluster.on("left", ({ name }) => say(`left ${name}`))
cluster.on("down", ({ name }) => say(`down ${name}`))

const large = Buffer.alloc(1_000_000, "more than one piece")
const heard = { messages: new Set(), bytes: new Set(), topics: new Set() }
const channel = cluster
  .channel("chat")
  .on("message", ({ from, message }) => message === from && heard.messages.add(from))
const bytes = cluster
  .bytes("files")
  .on("message", ({ from, message }) => large.equals(message) && heard.bytes.add(from))
const topics = cluster.topics("news")
const subscription = await topics.subscribe("today")
subscription.on("message", ({ from, message }) => message === from && heard.topics.add(from))
subscription.on("gap", ({ from }) => say(`gap ${from}`))
const users = cluster.topics("users")
cluster.serve("notify", (user) => users.publish(user, self))
cluster.serve("greet", (name) => `${self} greets ${String(name)}`)
cluster.serve("count", async function* (to) {
  for (let number = 1; number <= to; number++) yield number
})
const online = await cluster.presence("online")
online.publish(self)

const page = await livePage(cluster, { token: "the token of the test" })
const server = createServer((request, response) =>
  request.url === "/metrics" ? response.end(cluster.metrics()) : page.handler(request, response)
)
const io = new Server(server, { adapter: createAdapter(cluster) })
relaySessions(cluster, io)
io.on("connection", (socket) => socket.on("say", (text) => io.emit("said", text)))
await once(server.listen(0, "127.0.0.1"), "listening")
say(`listening ${cluster.self.addresses[0]} http://127.0.0.1:${server.address().port}`)

await cluster.awaitMembers(size, { timeout: "2 minutes" })
say("complete")
await once(process.stdin, "data")
const others = cluster.members.filter((member) => !member.self).map(({ name }) => name)
const fromAll = (senders) => until(() => others.every((name) => senders.has(name)))

// A node publishes its entry after it has opened its channels and topics and begun to serve, so the entry shows that this node knows
// about all of those. A message that is published any earlier reaches a subscriber only as a gap.
await until(() => others.every((name) => online.get(name).length === 1))
say("works: presence")

/** Both nodes have to compute the same hash, or the publisher withholds the message for ever. */
const hearThroughFilters = async (node) => {
  const notify = (user) => cluster.call("notify", user, { node, timeout: 60_000 })
  // Unwanted messages make this node send its filters.
  for (let count = 0; count < 10; count++) await notify(`nobody/${count}`)
  for (let attempt = 0, messages = 0; messages < 3; attempt++) {
    const user = `grüße/${self}/${node}/${attempt}`
    const events = await users.subscribe(user)
    await notify(user)
    for await (const { type } of events) {
      if (type === "message") messages++
      break
    }
  }
}

const features = {
  messages: async () => {
    await Promise.all([channel.broadcast(self), bytes.broadcast(large)])
    await Promise.all([fromAll(heard.messages), fromAll(heard.bytes)])
  },
  topics: () => {
    // A subscriber may get a gap in place of any single message, so this node keeps publishing.
    setInterval(() => topics.publish("today", self), 100).unref()
    return Promise.all([fromAll(heard.topics), ...others.map(hearThroughFilters)])
  },
  calls: async () => {
    for (const node of others) {
      assert.equal(await cluster.call("greet", self, { node, timeout: 60_000 }), `${node} greets ${self}`)
      assert.deepEqual(await Array.fromAsync(cluster.stream("count", 3, { node, timeout: 60_000 })), [1, 2, 3])
    }
  },
  // Each node has a job of its own, so that every runtime gets to lead one.
  schedules: () =>
    new Promise((resolve) => {
      cluster.schedule(`tick-${self.split("@")[0]}`, { cron: "* * * * * *", lastRun: () => null, settle: 50 }, resolve)
    }),
  "socket.io": () => until(async () => (await io.of("/").adapter.serverCount()) === size)
}
await Promise.all(Object.entries(features).map(([name, tryIt]) => tryIt().then(() => say(`works: ${name}`))))
cluster.leader("mailbox", { settle: 50 }).on("change", (isSelf) => say(isSelf ? "leading" : "following"))
say("all features work")
