import { once } from "node:events"
import { describe, expect, it } from "vitest"
import { z } from "zod"
import { hang, simulate } from "./support/simulated.ts"

const setUp = async () => {
  const net = await simulate(["a", "b"])
  const [a, b] = await net.run(Promise.all([net.nodes.a.registry("devices"), net.nodes.b.registry("devices")]))
  return { net, a, b }
}

const failureOf = (call: Promise<unknown>): Promise<unknown> => call.catch((error: unknown) => error)

describe("cluster.registry", () => {
  it("waits for a holder, and otherwise says that nobody held the key", async () => {
    const { a, b, net } = await setUp()
    const [lamp, door] = [b.call("lamp", "on"), failureOf(b.call("door", "open", { timeout: "2 seconds" }))]
    await net.advance("1 second")
    a.hold("lamp", (command, { from }) => [command, from])
    expect(await net.run(lamp)).toEqual(["on", net.nodes.b.self.name])
    expect(await net.run(door)).toMatchObject({ code: "notHeld", mayHaveRun: false, retryable: true })
    expect([b.holderOf("lamp"), b.holderOf("door")]).toEqual([net.nodes.a.self.name, undefined])
  })

  it("tells the older holder, and only repeats the calls that allow it", async () => {
    const { a, b, net } = await setUp()
    const ids: Array<string> = []
    const older = a.hold("lamp", (_, { id }) => (ids.push(id), hang()))
    const calls = [b.call("lamp", 1, { repeatable: true }), failureOf(b.call("lamp", 2))]
    await net.advance("1 second")
    b.hold("lamp", (_, { id }) => id)
    expect(await net.run(Promise.all(calls))).toMatchObject([ids[0], { code: "stopped", mayHaveRun: true }])
    expect(older.signal.reason).toMatchObject({ code: "Replaced" })
  })

  it("ends a hold with its signal, and takes no key for one that has already aborted", async () => {
    const { a, net } = await setUp()
    const connection = new AbortController()
    const held = a.hold("lamp", () => "live", { signal: connection.signal })
    await once(a.hold("lamp", () => "closed", { signal: AbortSignal.abort() }).signal, "abort")
    expect(await net.run(a.call("lamp", "on"))).toBe("live")
    connection.abort()
    expect([held.signal.aborted, a.holderOf("lamp")]).toEqual([true, undefined])
  })

  it("aborts the handler of a call that times out", async () => {
    const { a, b, net } = await setUp()
    const signals: Array<AbortSignal> = []
    a.hold("lamp", (_, { signal }) => (signals.push(signal), hang()))
    const failure = await net.run(failureOf(b.call("lamp", "on", { timeout: 500 })))
    expect(failure).toMatchObject({ code: "timeout", mayHaveRun: true })
    await net.advance("1 second")
    expect(signals).toMatchObject([{ aborted: true }])
  })

  it("answers more calls at once than a member accepts, each key's in order", async () => {
    const { a, b, net } = await setUp()
    const { promise: gate, resolve: open } = Promise.withResolvers<void>()
    const keys = Array.from({ length: 150 }, (_, index) => `device-${index}`)
    const numbers = Array.from({ length: 30 }, (_, index) => index)
    const got = keys.map((key) => {
      const inputs: Array<unknown> = []
      a.hold(key, (input) => (inputs.push(input), gate))
      return inputs
    })
    await net.advance("1 second")
    const calls = Promise.all(numbers.flatMap((number) => keys.map((key) => b.call(key, number))))
    await net.advance("1 second")
    expect(got.flat().length).toBeLessThan(keys.length * numbers.length)
    open()
    await net.run(calls)
    expect(got).toEqual(keys.map(() => numbers))
  })

  it("moves the keys of a leaving node, and finishes that node's calls on their next holder", async () => {
    const { a, b, net } = await setUp()
    const held = a.hold("lamp", () => "a")
    held.signal.addEventListener("abort", () => ["lamp", "door"].forEach((key) => b.hold(key, () => "b")))
    const door = a.call("door", "open")
    await net.run(net.nodes.a.leave())
    expect([await door, await net.run(b.call("lamp", "on"))]).toEqual(["b", "b"])
    expect(held.signal.reason).toMatchObject({ code: "Left" })
    expect(await failureOf(a.call("lamp", "on"))).toMatchObject({ code: "notSent", retryable: false })
  })

  it("finishes a call that a leaving node makes while it waits for an earlier one", async () => {
    const { a, b, net } = await setUp()
    b.hold("lamp", (command) => net.advance(500).then(() => command))
    await net.advance("1 second")
    const before = a.call("lamp", "before")
    const after = net.advance(300).then(() => a.call("lamp", "after"))
    await net.run(net.nodes.a.leave())
    expect([await before, await after]).toEqual(["before", "after"])
  })

  it("doesn't report a repeatable call as not sent once a handler has received it", async () => {
    const { a, b, net } = await setUp()
    const held = b.hold("lamp", hang)
    const call = failureOf(a.call("lamp", "on", { repeatable: true }))
    await net.advance("1 second")
    held.end()
    await net.run(net.nodes.a.leave())
    expect(await call).toMatchObject({ code: "stopped", mayHaveRun: true })
  })

  it("checks and strips values, and keeps the order behind an asynchronous schema", async () => {
    const net = await simulate(["a"])
    const slowly = async (text: string) => {
      for (const _ of text) await Promise.resolve()
      return true
    }
    const schemas = { input: z.string().refine(slowly), output: z.object({ count: z.number() }) }
    const devices = await net.run(net.nodes.a.registry("devices", schemas))
    const got: Array<number> = []
    devices.hold("lamp", (text) => ({ count: got.push(text.length), secret: 1 }))
    const answers = await net.run(Promise.all([devices.call("lamp", "x".repeat(50)), devices.call("lamp", "")]))
    expect([got, answers]).toEqual([
      [50, 0],
      [{ count: 1 }, { count: 2 }]
    ])
    expect(await net.run(failureOf(devices.call("lamp", 7 as never)))).toMatchObject({ code: "InputInvalid" })
  })

  it("rejects wrong keys and options, and a key for which there is no room", async () => {
    const net = await simulate(["a"])
    const devices = await net.run(net.nodes.a.registry("devices"))
    expect(() => devices.hold(7 as never, hang)).toThrow("the key is of type number")
    await expect(devices.call("lamp", 1, { node: "b" } as never)).rejects.toMatchObject({ code: "OptionInvalid" })
    await expect(devices.call("lamp", 1, { repeat: true } as never)).rejects.not.toThrow("headers")
    // JSON needs six bytes for each of these characters.
    const padding = "\u0001".repeat(250)
    const fill = () => {
      for (let count = 0; count < 12_000; count++) devices.hold(padding + count, hang)
    }
    expect(fill).toThrow(expect.objectContaining({ code: "RegistryFull" }))
  })
})
