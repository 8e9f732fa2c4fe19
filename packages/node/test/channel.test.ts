import type { Channel, Message, StandardSchema } from "@gc/node"
import { EventEmitter, once } from "node:events"
import { assert, describe, it } from "vitest"
import { failureOf, joinPair, joinTest, settings } from "./support/nodes.ts"
import { simulate } from "./support/simulated.ts"

const codeOf = async (promise: Promise<unknown>): Promise<string> => (await failureOf(promise)).code

const take = async <T>(channel: Channel<T>, count: number): Promise<ReadonlyArray<Message<T>>> => {
  const taken: Array<Message<T>> = []
  for await (const message of channel) if (taken.push(message) === count) break
  return taken
}

interface Order {
  readonly id: number
}

/** A schema like those of zod and other libraries. */
const order: StandardSchema<Order> = {
  "~standard": {
    version: 1,
    vendor: "tests",
    validate: async (value) =>
      typeof value === "object" && value !== null && "id" in value && typeof value.id === "number"
        ? { value: { id: value.id } }
        : { issues: [{ message: "is no number", path: [{ key: "order" }, "id"] }] }
  }
}

const notFound = Object.assign(new Error("no such file"), { code: "ENOENT", errno: -2 })

describe("a channel", () => {
  it("delivers JSON values in order, in sends and broadcasts", async () => {
    const { a, b } = await joinPair()
    const chat = a.channel<{ text: string }>("chat")
    const heard = take(b.channel<{ text: string }>("chat"), 3)
    for (const text of ["1", "2"]) assert.deepStrictEqual(await chat.broadcast({ text }), ["b@127.0.0.1"])
    await chat.send("b@127.0.0.1", { text: "3" })
    assert.deepStrictEqual(
      await heard,
      ["1", "2", "3"].map((text) => ({ from: "a@127.0.0.1", message: { text } }))
    )
    await chat.send("a@127.0.0.1", { text: "to self" })
    assert.deepStrictEqual(await take(chat, 1), [{ from: "a@127.0.0.1", message: { text: "to self" } }])
    assert.strictEqual(await codeOf(chat.send("c@127.0.0.1", { text: "" })), "NotConnected")
    assert.strictEqual(await codeOf(a.channel("chat").broadcast(undefined)), "EncodeFailed")
  })

  it.each([
    [new Map([[1, 2]]), "would turn this Map into {}"],
    [{ users: [new Set([1])] }, "would turn this Set into {} (at users.0)"],
    [{ failure: new Error("wrong") }, "would drop the message of this Error (at failure)"],
    [Object.assign(new TypeError("wrong"), { code: "E" }), "would drop the message of this TypeError"],
    [{ results: [{ failure: notFound }] }, "would drop the message of this Error (at results.0.failure)"],
    [Promise.resolve(1), "would turn this Promise into {}"],
    [{ headers: new Headers({ a: "b" }) }, "would turn this Headers into {} (at headers)"],
    [{ toJSON: () => ({ e: new Error("x") }) }, "would drop the message of this Error (at e)"],
    [{ job: { toJSON: () => [new Map([[1, 2]])] } }, "would turn this Map into {} (at job.0)"],
    [{ at: { toJSON: () => new Date(0) } }, "would turn this Date into {} (at at)"],
    [
      Object.create(Object.create(null, { [Symbol.toStringTag]: { value: "Handle" } })),
      "would turn this Handle into {}"
    ]
  ])("refuses %o, which would arrive without its content", async (message, says) => {
    const a = await joinTest(settings("a"))
    const { code, message: text } = await failureOf(a.channel("chat").broadcast(message))
    assert.strictEqual(code, "EncodeFailed")
    assert.include(text, `JSON ${says}; convert it to a plain JSON value`)
  })

  it("delivers values that have a toJSON method, and other values that lose nothing in JSON", async () => {
    const { a, b } = await joinPair()
    class Ping {}
    class Position {
      readonly x = 1
    }
    const failure = Object.assign(new Error("wrong"), { toJSON: () => ({ message: "wrong" }) })
    const tree = { cause: new Map(), left: {}, right: {}, toJSON: () => "a tree" }
    tree.left = tree
    tree.right = tree
    const itself = { a: 1, toJSON: (): unknown => itself }
    const given = {
      date: new Date(0),
      absent: undefined,
      empty: {},
      text: "{}",
      none: [],
      ping: new Ping(),
      position: new Position(),
      numbers: [Object(1)],
      failure,
      tree,
      itself
    }
    const heard = take(b.channel("chat"), 1)
    await a.channel("chat").broadcast(given)
    assert.deepStrictEqual((await heard)[0]?.message, JSON.parse(JSON.stringify(given)))
  })

  it("gives each message to every listener, also while a loop reads", async () => {
    const { a, b } = await joinPair()
    const news = b.channel<number>("news")
    const heard: Array<string> = []
    const first = (received: Message<number>) => heard.push(`first ${received.message}`)
    news.on("message", first)
    news.on("message", ({ from, message }) => heard.push(`second ${message} of ${from}`))
    const sender = a.channel<number>("news")
    await sender.broadcast(1)
    await once(news, "message")
    const loop = take(news, 1)
    await sender.broadcast(2)
    await loop
    news.off("message", first)
    await sender.broadcast(3)
    while (heard.length < 5) await once(news, "message")
    assert.deepStrictEqual(heard, [
      "first 1",
      "second 1 of a@127.0.0.1",
      "first 2",
      "second 2 of a@127.0.0.1",
      "second 3 of a@127.0.0.1"
    ])
  })

  it("has iterators that are iterable", async () => {
    const { a, b } = await joinPair()
    const iterator = b.channel<number>("news")[Symbol.asyncIterator]()
    for (const message of [1, 2]) await a.channel("news").broadcast(message)
    assert.strictEqual((await iterator.next()).value?.message, 1)
    for await (const { message } of iterator as AsyncIterableIterator<Message<number>>) {
      assert.strictEqual(message, 2)
      break
    }
  })

  it("stops waiting for a slow reader when a signal aborts", async () => {
    const { a, b } = await joinPair()
    const reader = b.bytes("files")[Symbol.asyncIterator]()
    const files = a.bytes("files")
    const aborting = new AbortController()
    const sent = Array.from({ length: 64 }, () =>
      files.send("b@127.0.0.1", new Uint8Array(1 << 20), { signal: aborting.signal })
    )
    const waiting = Promise.all(sent)
    aborting.abort(new Error("the request is over"))
    assert.strictEqual((await failureOf(waiting)).message, "the request is over")
    await reader.return?.()
    const never = a.awaitMembers(9, { signal: AbortSignal.timeout(10) })
    assert.strictEqual((await failureOf(never)).name, "TimeoutError")
  })

  it.each(["send", "broadcast"])("ignores the extra arguments that %s receives as a callback", async (method) => {
    const { a, b } = await joinPair()
    const chat = a.channel("chat")
    const bound: (message: unknown) => Promise<unknown> =
      method === "send" ? chat.send.bind(chat, b.self.name) : chat.broadcast.bind(chat)
    const sent = ["first", "second"].map(bound)
    const callback = (...args: [unknown]) => void sent.push(bound(...args))
    new Set([{ signal: "SIGTERM" }]).forEach(callback)
    new Map([["key", "value"]]).forEach(callback)
    new EventEmitter().on("message", callback).emit("message", "frame", true)
    await Promise.all(sent)
    assert.deepStrictEqual(
      (await take(b.channel("chat"), 5)).map(({ message }) => message),
      ["first", "second", { signal: "SIGTERM" }, "value", "frame"]
    )
  })

  it("rejects a signal that is not an AbortSignal", async () => {
    const a = await joinTest(settings("a"))
    const { message } = await failureOf(a.channel("chat").broadcast("hello", { signal: 5 as never }))
    assert.strictEqual(message, 'option "signal" is 5: expected an AbortSignal')
  })

  it("delivers bytes", async () => {
    const { a, b } = await joinPair()
    const heard = take(b.bytes("files"), 1)
    await a.bytes("files").send("b@127.0.0.1", Uint8Array.of(0, 255))
    assert.deepStrictEqual([...((await heard)[0]?.message ?? [])], [0, 255])
    assert.strictEqual(await codeOf(a.bytes("files").broadcast("text" as never)), "EncodeFailed")
  })

  it("skips messages that do not match its schema, with one warning", async () => {
    const { a, b } = await joinPair()
    const heard = take(b.channel("orders", { schema: order }), 2)
    const anything = a.channel("orders")
    for (const message of [{ id: 1, other: true }, { id: "2" }, "none", { id: 3 }]) await anything.broadcast(message)
    assert.deepStrictEqual(
      (await heard).map(({ message }) => message),
      [{ id: 1 }, { id: 3 }]
    )
    assert.strictEqual(b.warnings.length, 1)
    assert.match(
      b.warnings.join(),
      /does not match the channel.*\(.*channel=orders from=a@127\.0\.0\.1 detail=order.id: is no number\)/
    )
  })

  it("is the same object for each name, and gives each message to one loop", async () => {
    const { a, b } = await joinPair()
    const jobs = b.channel<number>("jobs")
    assert.strictEqual(b.channel("jobs"), jobs)
    assert.throws(() => b.bytes("jobs"), /^channel jobs is already open with a different schema or message format/)
    assert.throws(() => b.channel(""), /^channel /)
    const noSchema = /^option "schema" is an object: expected a schema from zod, valibot, arktype/
    assert.throws(() => b.channel("other", { schema: {} as never }), noSchema)
    assert.throws(() => b.channel("other", order as never), /^option "~standard" is unknown: expected .*schema/)
    const loops = [take(jobs, 2), take(jobs, 2)]
    for (const job of [1, 2, 3, 4]) await a.channel<number>("jobs").broadcast(job)
    const done = (await Promise.all(loops)).flat().map(({ message }) => message)
    assert.sameMembers(done, [1, 2, 3, 4])
    await jobs.close()
    assert.notStrictEqual(b.channel("jobs"), jobs)
    assert.deepStrictEqual(await take(jobs, 1), [])
  })

  it("leaves a later channel with the same name alone when it is closed again", async () => {
    const { b } = await joinPair()
    const first = b.channel("jobs")
    await first.close()
    const second = b.channel("jobs")
    const loop = take(second, 1)
    await first.close()
    assert.strictEqual(b.channel("jobs"), second)
    await b.leave()
    assert.deepStrictEqual(await loop, [])
  })

  it("keeps messages that arrive between two loops", async () => {
    const { a, b } = await joinPair()
    const jobs = b.channel<number>("jobs")
    const first = take(jobs, 1)
    for (const job of [1, 2]) await a.channel<number>("jobs").broadcast(job)
    await first
    await a.channel<number>("jobs").broadcast(3)
    assert.deepStrictEqual(
      (await take(jobs, 2)).map(({ message }) => message),
      [2, 3]
    )
  })

  it("ends its loops when the node leaves", async () => {
    const { b } = await joinPair()
    const loops = [take(b.channel("chat"), 1), take(b.bytes("files"), 1)]
    await b.leave()
    assert.deepStrictEqual(await Promise.all(loops), [[], []])
  })

  it("ends waiting sends when the receiver leaves without reading", async () => {
    // In real time, a slow machine could take so long to send that gc discards the unread messages first.
    const net = await simulate(["a"])
    const { a } = net.nodes
    const [self, message] = [a.bytes("self"), new Uint8Array(1 << 20)]
    const settled = Promise.allSettled(Array.from({ length: 40 }, () => self.send(a.self.name, message)))
    await net.run(a.leave())
    assert.include(
      (await settled).map((each) => (each.status === "rejected" ? (each.reason as { code: string }).code : "")),
      "Left"
    )
  })
})
