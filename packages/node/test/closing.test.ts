import * as CoreCluster from "@gc/core/Cluster"
import type { StandardSchema } from "@gc/node"
import { make } from "@gc/node/effect"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Exit, Layer, Logger, ManagedRuntime, Scope } from "effect"
import { once } from "node:events"
import { setImmediate as turn } from "node:timers/promises"
import { describe, expect, it, onTestFinished, vi } from "vitest"
import * as z from "zod"
import { joinTest, settings } from "./support/nodes.ts"

/** A schema that checks nothing until the test lets it, apart from the `free` first values, which a sender checks. */
const gated = (free = 0) => {
  const [started, gate] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  let calls = 0
  const validate = (value: unknown) =>
    ++calls <= free ? { value } : (started.resolve(), gate.promise.then(() => ({ value })))
  const schema: StandardSchema<unknown> = { "~standard": { version: 1, vendor: "tests", validate } }
  return { schema, started: started.promise, open: gate.resolve }
}

const effectNode = async () => {
  const errors: Array<string> = []
  const logger = Logger.make(({ logLevel, message }) => logLevel === "Error" && errors.push(String(message)))
  const runtime = ManagedRuntime.make(
    CoreCluster.layer({ cluster: "tests", node: "a@127.0.0.1", cookie: settings("a").cookie }).pipe(
      Layer.provide([Static.layer([]), Tcp.layer({ host: "127.0.0.1", port: 0 })]),
      Layer.provideMerge(Logger.layer([logger]))
    )
  )
  onTestFinished(() => runtime.dispose())
  const scope = Scope.forkUnsafe(runtime.scope)
  return {
    errors,
    core: await runtime.runPromise(CoreCluster.Cluster),
    wrap: () => runtime.runPromise(Scope.provide(make, scope)),
    close: () => runtime.runPromise(Scope.close(scope, Exit.void))
  }
}

describe("a message that a schema is still checking", () => {
  it("waits for the next listener if its own is removed", async () => {
    const a = await joinTest(settings("a"))
    const { open, schema, started } = gated(1)
    const channel = a.channel("orders", { schema }).on("message", () => expect.unreachable())
    await channel.send(a.self.name, "first")
    await started
    channel.removeAllListeners()
    open()
    await turn()
    expect(await once(channel, "message")).toMatchObject([{ message: "first" }])
  })

  it("doesn't keep other loops from having theirs checked", async () => {
    const a = await joinTest(settings("a"))
    const [checked, gate] = [new Set(), Promise.withResolvers<void>()]
    const sent = new Set()
    const validate = (value: unknown) => {
      if (!sent.has(value)) return (sent.add(value), { value })
      if (checked.add(value).size === 3) gate.resolve()
      return gate.promise.then(() => ({ value }))
    }
    const channel = a.channel("orders", { schema: { "~standard": { version: 1, vendor: "tests", validate } } })
    for (const number of [1, 2, 3]) await channel.send(a.self.name, number)
    const results = await Promise.all([1, 2, 3].map(() => channel[Symbol.asyncIterator]().next()))
    expect(results.map(({ value }) => value?.message)).toEqual([1, 2, 3])
  })

  it("causes a warning if the node leaves before its listener has got it", async () => {
    const a = await joinTest({ ...settings("a"), drainTimeout: 50 })
    const { open, schema, started } = gated(1)
    const listener = vi.fn<() => void>()
    await a.channel("orders", { schema }).on("message", listener).send(a.self.name, "first")
    await started
    await a.leave()
    open()
    await turn()
    expect(listener).not.toHaveBeenCalled()
    expect(a.warnings).toEqual([
      expect.stringContaining("has not finished its messages"),
      expect.stringContaining("dropped 1 messages, because this node left")
    ])
  })
})

it("a listener that keeps sending to its own node doesn't keep the app from closing the channel", async () => {
  const a = await joinTest(settings("a"))
  let count = 0
  const channel = a.channel("ticks").on("message", () => void (++count < 1_000 && channel.send(a.self.name, count)))
  await channel.send(a.self.name, 0)
  await once(channel, "message")
  await channel.close()
  expect([count < 1_000, a.warnings]).toEqual([true, []])
})

it("a handler doesn't start if its server has closed while a schema was checking the input", async () => {
  const a = await joinTest({ ...settings("a"), drainTimeout: 1 })
  const { open, schema, started } = gated()
  const handler = vi.fn<() => void>()
  const server = a.serve({ name: "order", input: schema, output: z.void() }, handler)
  const call = a.call("order", 1).catch(({ code }) => code)
  await started
  await server.close()
  open()
  expect([await call, handler.mock.calls]).toEqual(["stopped", []])
})

describe("the wrapper of an Effect app", () => {
  it("ends its subscriptions and removes its annotations when its scope closes", async () => {
    const { close, core, wrap } = await effectNode()
    const wrapper = await wrap()
    await wrapper.annotate("role", "api")
    const loop = Array.fromAsync(await wrapper.topics("feed").subscribe("news"))
    await close()
    expect(await loop).toEqual([])
    expect(Effect.runSync(core.members)[0]?.metadata).not.toHaveProperty("role")
  })

  it("leaves the subscriptions of another wrapper open when its scope closes", async () => {
    const { close, core, wrap } = await effectNode()
    const topics = (await wrap()).topics("feed")
    await topics.subscribe("news")
    const scope = Scope.makeUnsafe()
    const other = await Effect.runPromise(Scope.provide(Effect.provideService(make, CoreCluster.Cluster, core), scope))
    const heard = once(await other.topics("feed").subscribe("news"), "message")
    await close()
    await expect(topics.subscribe("news")).rejects.toMatchObject({ code: "Left" })
    other.topics("feed").publish("news", 1)
    expect(await heard).toMatchObject([{ message: 1 }])
    await Effect.runPromise(Scope.close(scope, Exit.void))
  })

  it("emits leaving in time for a message, even if the app leaves through Effect", async () => {
    const { core, wrap } = await effectNode()
    const wrapper = await wrap()
    const b = await joinTest(settings("b", [wrapper]))
    await wrapper.awaitMembers(2)
    const heard = once(b.channel("news"), "message")
    wrapper.on("leaving", () => void wrapper.channel("news").broadcast("goodbye"))
    await Effect.runPromise(core.leave)
    expect(await heard).toMatchObject([{ message: "goodbye" }])
  })

  it("logs an error if it listens to a channel that another wrapper is reading", async () => {
    const { errors, wrap } = await effectNode()
    for (const wrapper of [await wrap(), await wrap()]) wrapper.channel("news").on("message", () => {})
    await turn()
    expect(errors).toEqual([expect.stringMatching(/a listener gets no messages.*already open/)])
  })
})
