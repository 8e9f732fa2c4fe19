/** An app that uses each feature of `@gc/node`, as the manual shows it. */
import { CallError, type Cluster, GcError, procedure, type RemoteError } from "@gc/node"
import { livePage } from "@gc/node/page"
import { createAdapter } from "@gc/socket.io-adapter"
import { Schema } from "effect"
import assert from "node:assert/strict"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { Server } from "socket.io"
import { reportSuccess, until } from "./support/checks.ts"
import { joinAs, onLoopback } from "./support/nodes.ts"

const members = async (a: Cluster, b: Cluster): Promise<void> => {
  await b.annotate("role", "worker")
  await until("the metadata", () => a.members[1]?.metadata["role"] === "worker")
  assert.deepEqual(
    a.members.map(({ appVersion, name, self, state }) => [name, self, state, appVersion]),
    [
      ["a@127.0.0.1", true, "alive", "1.2.3"],
      ["b@127.0.0.1", false, "alive", undefined]
    ]
  )
  assert.equal(a.isReady, true)
}

const topics = async (a: Cluster, b: Cluster): Promise<void> => {
  const subscription = await a.topics<string>("chat").subscribe("lobby")
  const arrived = once(subscription, "message")
  b.topics<string>("chat").publish("lobby", "hello")
  const [{ from, message }] = await arrived
  assert.deepEqual([from, message], [b.self.name, "hello"])
}

const channels = async (a: Cluster, b: Cluster): Promise<void> => {
  const orders = a.channel<{ id: number }>("orders")
  assert.deepEqual(await b.channel("orders").broadcast({ id: 7 }), [a.self.name])
  for await (const { from, message } of orders) {
    assert.deepEqual([from, message], [b.self.name, { id: 7 }])
    break
  }
  const arrived = once(a.bytes("files"), "message")
  await b.bytes("files").send(a.self.name, Uint8Array.of(1, 2, 3))
  assert.deepEqual([...(await arrived)[0].message], [1, 2, 3])
}

const presence = async (a: Cluster, b: Cluster): Promise<void> => {
  const online = await a.presence<number>("online")
  const publication = (await b.presence<number>("online")).publish("ada", 1)
  publication.update(2)
  await until("the entry", () => online.get("ada")[0]?.value === 2)
  assert.deepEqual(online.entries, [{ node: b.self.name, key: "ada", value: 2 }])
  publication.end()
  await until("the end of the entry", () => online.entries.length === 0)

  const theirs = await b.presence<number>("online")
  theirs.group("shop").publish("grace", 3)
  await until("the entry of a group", () => online.group("shop").get("grace")[0]?.value === 3)
  assert.deepEqual(online.entries, [])
}

const cache = async (a: Cluster, b: Cluster): Promise<void> => {
  let stored = "old"
  const open = (node: Cluster) => node.cache("products", { lookup: () => stored })
  const [reader, writer] = await Promise.all([open(a), open(b)])
  assert.equal(await reader.get("tea"), "old")
  await writer.change("tea", () => (stored = "new"))
  await until("the changed value", async () => (await reader.get("tea")) === "new")
}

const price = procedure("price", {
  input: Schema.toStandardSchemaV1(Schema.Struct({ product: Schema.String })),
  output: Schema.toStandardSchemaV1(Schema.String)
})

const calls = async (a: Cluster, b: Cluster): Promise<void> => {
  a.serve(price, ({ product }, { from, headers }) => {
    if (product !== "tea") throw Object.assign(new Error("sold out"), { code: "SoldOut", statusCode: 409 })
    return `for ${from} in the ${headers["tenant"]}`
  })
  const options = { headers: { tenant: "north" }, timeout: "1 minute" } as const
  assert.equal(await b.call(price, { product: "tea" }, options), "for b@127.0.0.1 in the north")
  assert.deepEqual(await b.callAll(price, { product: "tea" }, options), [
    { node: a.self.name, value: "for b@127.0.0.1 in the north" }
  ])
  await assert.rejects(b.call("price", { product: 7 }), { code: "InputInvalid" })
  const error = (await b.call(price, { product: "milk" }).catch((thrown: unknown) => thrown)) as RemoteError
  assert.deepEqual(
    [error.message, error.code, error.remote.node, error.remote.call, error.remote["statusCode"]],
    ["sold out", "SoldOut", a.self.name, "price", 409]
  )

  a.serve("rows", async function* () {
    yield* [1, 2, 3]
  })
  const rows: Array<number> = []
  for await (const row of b.stream<number>("rows")) rows.push(row)
  assert.deepEqual(rows, [1, 2, 3])
}

/** During an upgrade, the nodes of both releases have to send a key to the same server. */
const keys = async (a: Cluster, b: Cluster): Promise<void> => {
  for (const node of [a, b]) node.serve("owner", () => node.self.name[0])
  for (const caller of [a, b]) {
    await until("two servers", async () => (await caller.callAll("owner")).length === 2)
    const owners = Array.from({ length: 24 }, (_, room) => caller.call<string>("owner", null, { key: `room/${room}` }))
    assert.equal((await Promise.all(owners)).join(""), "bbabbbabaabbbaabababaaab")
  }
}

const jobs = async (a: Cluster): Promise<void> => {
  const leader = a.leader("mailbox", { settle: 50 })
  await new Promise((resolve, reject) => void leader.run(resolve).catch(reject))
  assert.equal(await leader.check(), true)
  await leader.end()

  const runs: Array<Date> = []
  const job = a.schedule("report", { cron: "* * * * * *", settle: 50, lastRun: () => runs.at(-1) }, (due) =>
    runs.push(due)
  )
  await until("two runs", () => runs.length >= 2)
  assert.equal(Number(runs[1]) - Number(runs[0]), 1_000)
  await job.end()
}

const errors = async (a: Cluster, b: Cluster): Promise<void> => {
  const channel = a.channel("errors")
  a.serve("slow", (_, { signal }) => once(signal, "abort"))
  const { port } = new URL(a.self.addresses[0] ?? "")
  const failures: Record<string, () => Promise<unknown>> = {
    OptionInvalid: () => a.call("slow", null, { key: "a", node: a.self.name }),
    ValuesInvalid: () => joinAs("c", { maxMembers: 0 }),
    ListenFailed: () => joinAs("c", { transport: { tcp: { ...onLoopback, port: Number(port) } } }),
    NotConnected: () => channel.send("nobody@nowhere", 1),
    MessageTooLarge: () => channel.send(b.self.name, "x".repeat(17 * 2 ** 20)),
    EncodeFailed: () => channel.send(b.self.name, new Map([[1, 2]])),
    AwaitTimeout: () => a.awaitMembers(3, { timeout: 10 })
  }
  for (const [code, fail] of Object.entries(failures)) {
    await assert.rejects(fail, GcError)
    await assert.rejects(fail, { code })
  }
  const callNobody = () => b.call("slow", null, { node: "nobody@nowhere" })
  await assert.rejects(callNobody, CallError)
  await assert.rejects(callNobody, { code: "notSent", node: "nobody@nowhere", mayHaveRun: false, retryable: true })
  await assert.rejects(b.call("slow", null, { timeout: 100 }), { code: "timeout" })
}

/** Checks the metrics of what the parts above have done. */
const metrics = async (a: Cluster): Promise<void> => {
  const valueOf = (name: string, labels: Readonly<Record<string, string>> = {}) => {
    const wanted = Object.entries({ cluster: "shop", node: a.self.name, ...labels })
    return a
      .metrics("json")
      .find((each) => each.name === name && wanted.every(([key, value]) => each.labels[key] === value))?.value
  }
  await until("the number of members", () => valueOf("gc_members") === 2)
  await until("the failed calls", () => valueOf("gc_calls_total", { name: "call.price", outcome: "failed" }) === 2)
  await until("the message", () => valueOf("gc_topic_messages_total", { name: "chat", outcome: "received" }) === 1)
  await until("the event", () => valueOf("gc_events_total", { event: "events_Up" }) !== undefined)
  assert.match(a.metrics(), /^gc_links\{.*\} 1$/m)
}

const webServers = async (a: Cluster, b: Cluster): Promise<void> => {
  const page = await livePage(a)
  const http = createServer(page.handler).listen(0, "127.0.0.1")
  await once(http, "listening")
  const response = await fetch(`http://127.0.0.1:${(http.address() as AddressInfo).port}/`)
  assert.match(await response.text(), /<html/)

  const here = new Server(http, { adapter: createAdapter(a) })
  const there = new Server(createServer(), { adapter: createAdapter(b) })
  there.on("ping", (answer: (text: string) => void) => answer("pong"))
  await until("the other server", async () => (await here.serverSideEmitWithAck("ping")).join() === "pong")
  http.closeAllConnections()
  await Promise.all([here.close(), there.close()])
}

const leaving = async (a: Cluster, b: Cluster): Promise<void> => {
  const [[{ name }]] = await Promise.all([once(a, "left"), once(b, "closed"), b.leave()])
  assert.equal(name, b.self.name)
  await assert.rejects(b.awaitMembers(2), { code: "Left" })
}

const a = await joinAs("a", { appVersion: "1.2.3" })
const b = await joinAs("b", { discovery: { static: { nodes: a.self.addresses } } })
await Promise.all([a.awaitMembers(2), b.awaitMembers(2)])
for (const part of [
  members,
  topics,
  channels,
  presence,
  cache,
  calls,
  keys,
  jobs,
  errors,
  metrics,
  webServers,
  leaving
]) {
  await part(a, b)
}
await a.leave()
reportSuccess()
