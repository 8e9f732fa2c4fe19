/**
 * A node that publishes to random topics while it keeps subscribing and unsubscribing: `node userTopics.ts NAME NODES MESSAGES [SEED]`.
 * Each line on stdin starts its next step. Each message says when the one before it was published, by the clock that all processes
 * share, so a subscription can tell whether it had a right to that one. The process fails at the first broken guarantee.
 */
import { join } from "@gc/node"
import assert from "node:assert/strict"
import { createInterface } from "node:readline"

const [name = "", size = "", messages = "", ...nodes] = process.argv.slice(2)
const steps = createInterface(process.stdin)[Symbol.asyncIterator]()
const finishStep = (line: string) => {
  process.stdout.write(`${line}\n`)
  return steps.next()
}
const now = (): number => Number(process.hrtime.bigint() / 1_000n)
const pick = <A>(all: ReadonlyArray<A>): A => all[Math.floor(Math.random() * all.length)] as A

const cluster = await join({
  cluster: "shop",
  node: `${name}@127.0.0.1`,
  cookie: `hex:${"5a".repeat(32)}`,
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { static: { nodes } }
})
type Message = readonly [topic: string, n: number, previousAt: number]
const users = cluster.topics<Message>("users")
const topics = Array.from({ length: 100 }, (_, user) => ({ topic: `user/${user}`, n: 0, at: 0 }))
const counts = { published: 0, received: 0, subscriptions: 0, gaps: 0 }
cluster.serve("ping", () => true)
process.stdout.write(`at ${cluster.self.addresses.join()}\n`)
await cluster.awaitMembers(Number(size), { timeout: Infinity })
const members = cluster.members.map((member) => member.name)
await finishStep("complete")

/** Stays subscribed until every node has been heard, so that a topic that stays filtered out makes the run hang. */
const follow = async (topic: string): Promise<void> => {
  const subscription = await users.subscribe(topic)
  const readyAt = now()
  const [lasts, gapsAt] = [new Map<string, number>(), new Map<string, number>()]
  counts.subscriptions++
  for await (const event of subscription) {
    if (event.type === "gap") {
      gapsAt.set(event.from, now())
      counts.gaps++
      continue
    }
    const [actual, n, previousAt] = event.message
    const last = lasts.get(event.from)
    const what = `message ${n} of ${event.from} on ${topic}`
    assert.equal(actual, topic)
    assert.ok(n > (last ?? 0), `${what} came after message ${last}`)
    const isAfterLoss = last === undefined ? previousAt > readyAt : n > last + 1
    assert.ok(!isAfterLoss || (gapsAt.get(event.from) ?? 0) >= previousAt, `${what} followed a loss without a gap`)
    counts.received++
    if (lasts.set(event.from, n).size === members.length) return
  }
}

const publishing = { isOver: false }
const published = (async () => {
  while (!publishing.isOver) {
    for (let count = 0; count < 50; count++, counts.published++) {
      const state = pick(topics)
      const previousAt = state.at
      state.at = now()
      users.publish(state.topic, [state.topic, ++state.n, previousAt])
    }
    // Waiting for another node keeps the queues short, so that hardly any loss is excused by a gap.
    await cluster.call("ping", null, { node: pick(members), timeout: 60_000 })
  }
})()
await Promise.all(
  Array.from({ length: 10 }, async () => {
    while (counts.published < Number(messages)) await follow(pick(topics).topic)
  })
)
await finishStep("followed")
publishing.isOver = true
await published
await finishStep(`counts ${JSON.stringify(counts)}`)

// A wait for any member would need a turn of the event loop.
const subscribing = Promise.all(Array.from({ length: 20 }, (_, user) => users.subscribe(`late/${user}`)))
const hasWaited = await Promise.race([
  subscribing.then(() => false),
  new Promise((resolve) => setImmediate(resolve, true))
])
await finishStep(`waited ${String(hasWaited)}`)
