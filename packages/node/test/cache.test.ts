import * as ClusterCache from "@gc/cache"
import { make } from "@gc/node/effect"
import { TestNodes } from "@gc/testkit"
import { Context, Effect, Layer } from "effect"
import { AsyncLocalStorage } from "node:async_hooks"
import { describe, expect, it, vi } from "vitest"
import { simulate } from "./support/simulated.ts"

/** Starts two nodes with a cache each, whose values are the version of the database. */
const setup = async (limits = {}) => {
  const net = await simulate(["a", "b"])
  const database = { version: 1 }
  const options = { lookup: vi.fn<() => Promise<number>>(async () => database.version), ...limits }
  const [a, b] = await Promise.all([net.nodes.a.cache("prices", options), net.nodes.b.cache("prices", options)])
  const readBoth = async (key = "tea") => {
    await net.advance(100)
    return Promise.all([a.get(key), b.get(key)])
  }
  return { a, b, database, net, options, readBoth, write: () => ++database.version }
}

describe("cluster.cache", () => {
  it("shares a lookup, and keeps its value until a node changes or invalidates it", async () => {
    const { a, b, options, readBoth, write } = await setup()
    expect(await Promise.all([a.get("tea"), a.get("tea"), b.get("tea")])).toEqual([1, 1, 1])
    expect(options.lookup).toHaveBeenCalledTimes(2)
    expect([await a.change("tea", write), await a.get("tea")]).toEqual([2, 2])
    expect(await readBoth()).toEqual([2, 2])
    write()
    await b.invalidate("milk")
    expect(await readBoth()).toEqual([2, 2])
    await b.invalidate("tea")
    expect(await readBoth()).toEqual([3, 3])
    write()
    await a.invalidateAll()
    expect(await readBoth()).toEqual([4, 4])
  })

  it("lets a value expire in virtual time", async () => {
    const { net, readBoth, write } = await setup({ maxAge: "5 seconds" })
    await readBoth()
    write()
    expect(await readBoth()).toEqual([1, 1])
    await net.advance("5 seconds")
    expect(await readBoth()).toEqual([2, 2])
  })

  it("rejects the readers of a lookup that hangs", async () => {
    const { a, net, options } = await setup()
    options.lookup.mockReturnValueOnce(new Promise(() => {}))
    const reading = a.get("tea").catch(String)
    await net.advance("61 seconds")
    expect(await reading).toContain("has not finished after 60 s")
  })

  it("aborts the signal of a stuck lookup once a later one has answered", async () => {
    const { net } = await setup()
    const signals: Array<AbortSignal> = []
    const lookup = (key: string, { signal }: { signal: AbortSignal }) =>
      signals.push(signal) === 1 ? new Promise(() => {}) : key
    const cache = await net.run(net.nodes.a.cache("stuck", { lookup }))
    const first = cache.get("tea")
    await net.advance("3 seconds")
    expect([await cache.get("tea"), await first]).toEqual(["tea", "tea"])
    expect(signals.map(({ aborted }) => aborted)).toEqual([true, false])
  })

  it("has changed several keys and prefixes on every node once a write has returned", async () => {
    const { a, b, write } = await setup()
    const readAll = () => Promise.all(["7/tea", "8/tea", "cake"].map((key) => b.get(key)))
    await readAll()
    await a.change(["cake", { prefix: "7/" }], write)
    expect(await readAll()).toEqual([2, 1, 2])
  })

  it("passes on exactly what a lookup or a write throws, and doesn't cache it", async () => {
    const { a, options } = await setup()
    const tagged = Object.assign(new Error("no rows"), { _tag: "NotConnected" })
    for (const error of [tagged, "text", undefined]) {
      const fail = () => {
        throw error
      }
      options.lookup.mockImplementationOnce(fail)
      await expect(a.get("tea")).rejects.toBe(error)
      await expect(a.change("tea", fail)).rejects.toBe(error)
    }
    expect(await a.get("tea")).toBe(1)
  })

  it("notices an aborted write that commits later", async () => {
    const { a, net, readBoth, write } = await setup()
    await expect(a.change("tea", () => AbortSignal.abort().throwIfAborted())).rejects.toThrow("aborted")
    expect(await readBoth()).toEqual([1, 1])
    write()
    await net.advance("1 second")
    expect(await readBoth()).toEqual([2, 2])
  })

  it("runs a write inside its caller's AsyncLocalStorage, and a lookup outside", async () => {
    const { a, options } = await setup()
    const storage = new AsyncLocalStorage<number>()
    const read = async () => storage.getStore() as number
    options.lookup.mockImplementation(read)
    expect(await storage.run(7, async () => [await a.change("tea", read), await a.get("tea")])).toEqual([7, undefined])
  })

  it("forgets its values when a writer is killed before it can tell anyone", async () => {
    const { a, b, net, readBoth, write } = await setup()
    await readBoth()
    void a.change("tea", () => new Promise(write))
    net.kill("a")
    await net.advance("1 second")
    expect(await b.get("tea")).toBe(2)
  })

  it("finishes a change before it leaves, and afterwards only reads", async () => {
    const { a, database, net, write } = await setup()
    const { promise, resolve } = Promise.withResolvers<void>()
    const changing = a.change("tea", () => promise.then(write))
    const hasLeft = vi.fn<() => void>()
    net.nodes.b.on("left", hasLeft)
    const leaving = net.nodes.a.leave()
    await net.advance("1 second")
    expect(hasLeft).not.toHaveBeenCalled()
    resolve()
    expect(await changing).toBe(2)
    await leaving
    await expect(a.change("tea", write)).rejects.toMatchObject({ code: "Left" })
    await expect(a.invalidateAll()).rejects.toMatchObject({ code: "Left" })
    await expect(net.nodes.a.cache("other", { lookup: String })).rejects.toMatchObject({ code: "Left" })
    expect([await a.get("tea"), write(), await a.get("tea"), database.version]).toEqual([2, 3, 3, 3])
  })

  it("returns the same cache for the same options, and rejects others", async () => {
    const { a, net, options } = await setup()
    expect(await net.nodes.a.cache("prices", { ...options })).toBe(a)
    await expect(net.nodes.a.cache("prices", { lookup: String })).rejects.toMatchObject({ code: "ChannelUnavailable" })
  })

  it("rejects bad input, and leaves the name free", async () => {
    const { a, database, net, options, write } = await setup()
    const open = (given: unknown) => net.run(net.nodes.a.cache("users", given as never))
    const mistakes = [
      () => open(undefined),
      () => open(options.lookup),
      () => open({ ...options, ttl: 5 }),
      () => a.get(7 as never),
      () => a.change(7 as never, write),
      () => a.change("tea", Promise.resolve() as never)
    ]
    for (const mistake of mistakes) await expect(mistake()).rejects.toMatchObject({ code: "OptionInvalid" })
    expect([database.version, (await open(options)).name]).toEqual([1, "users"])
  })

  it("shares a name with an Effect app", () =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["plain", "effect"])
      let version = 1
      class Prices extends ClusterCache.Service<Prices>()("Prices", {
        name: "prices",
        lookup: () => Effect.sync(() => version)
      }) {}
      const Plain = Context.Service<Effect.Success<typeof make>>("Plain")
      const cluster = Context.get(yield* nodes.plain.build(Layer.effect(Plain, make)), Plain)
      const ofEffect = Context.get(yield* nodes.effect.build(Prices.layer), Prices)
      yield* Effect.promise(async () => {
        const plain = await cluster.cache("prices", { lookup: () => version })
        const readBoth = () => Promise.all([plain.get("tea"), Effect.runPromise(ofEffect.get("tea"))])
        expect(await readBoth()).toEqual([1, 1])
        await plain.change("tea", () => version++)
        expect(await readBoth()).toEqual([2, 2])
        const write = Effect.sync(() => version++)
        await Effect.runPromise(ofEffect.change("tea", write))
        expect(await readBoth()).toEqual([3, 3])
      })
    }).pipe(Effect.scoped, Effect.runPromise))
})
