import * as ProcedureFormat from "@gc/core/unstable/ProcedureFormat"
import { type Cluster, GcError, procedure, type RemoteError } from "@gc/node"
import type { TestClusterOptions } from "@gc/node/testing"
import { Socket } from "node:net"
import { Readable } from "node:stream"
import { describe, expect, it, vi } from "vitest"
import * as z from "zod"
import { simulate } from "./support/simulated.ts"

const start = async (options?: TestClusterOptions) => {
  const net = await simulate(["a", "b"], options)
  const { a, b } = net.nodes
  const reported: Array<unknown> = []
  b.on("handlerError", (error) => reported.push(error))
  const receive = async (thrown: unknown): Promise<RemoteError> => {
    const server = b.serve("fail", () => Promise.reject(thrown))
    const error = await a.call("fail").catch((each: unknown) => each)
    await server.close()
    await net.advance("1 second")
    return error as RemoteError
  }
  return { a, b, net, receive, reported }
}

const errorWith = (fields: object): Error => Object.assign(new Error("no"), fields)

describe("the error of a handler", () => {
  it("has a stack with the handler's frames, the call and its server, and the caller's awaiting functions", async () => {
    const { a, b } = await start()
    b.serve("sum-up", function sumUp(order: { basket: { items: Array<number> } }) {
      return order.basket.items.length
    })
    async function checkOut(cluster: Cluster) {
      await cluster.call("sum-up", {})
    }
    const error = (await checkOut(a).catch((thrown: unknown) => thrown)) as RemoteError
    expect(error.stack).toMatch(/^TypeError: Cannot read.*sumUp.*\n {4}at call "sum-up" on node@b\n.*checkOut/s)
  })

  it("keeps its extra fields under remote, hidden from web frameworks and from JSON.stringify", async () => {
    const { receive, reported } = await start()
    const thrown = errorWith({ code: "E_SOLD", statusCode: 409, data: { left: [0] }, node: "forged" })
    const error = await receive(thrown)
    expect(error.remote).toEqual({ node: "node@b", call: "fail", statusCode: 409, data: { left: [0] } })
    expect(error).not.toHaveProperty("statusCode")
    expect(JSON.stringify(error)).toBe('{"name":"Error","code":"E_SOLD"}')
    expect(reported).toEqual([thrown])
  })

  it("has its causes, and the errors of an AggregateError", async () => {
    const { receive } = await start()
    const refused = errorWith({ code: "ECONNREFUSED", port: 80 })
    const error = await receive(new TypeError("fetch failed", { cause: new AggregateError([refused, "text"]) }))
    expect(error.cause).toBeInstanceOf(AggregateError)
    expect((error.cause as AggregateError).errors).toMatchObject([
      { code: "ECONNREFUSED", remote: { port: 80 } },
      { message: "text" }
    ])
  })

  it("keeps its fields when a second handler rethrows it", async () => {
    const { a, b } = await start()
    a.serve("inner", () => Promise.reject(errorWith({ statusCode: 404 })))
    b.serve("outer", () => b.call("inner"))
    const error = (await a.call("outer").catch((thrown: unknown) => thrown)) as RemoteError
    expect(error.remote).toEqual({ node: "node@b", call: "outer", statusCode: 404 })
    expect(error.stack).toMatch(/at call "inner" on node@a.*at call "outer" on node@b/s)
  })

  it.each([
    ["InputInvalid", {}, {}],
    ["EncodeFailed", { to: new Map([[1, 2]]) }, {}],
    ["OptionInvalid", { to: "ada" }, { timeout: "soon" }]
  ])(
    "has the code %s only in its cause if it stems from a call that the handler itself made",
    async (code, input, options) => {
      const { a, b, reported } = await start()
      a.serve(procedure("mail", { input: z.object({ to: z.string() }), output: z.void() }), () => {})
      b.serve("order", () =>
        b.call("mail", input, options).catch((error) => Promise.reject(Object.assign(error, { order: 7 })))
      )
      const error = (await a.call("order").catch((thrown: unknown) => thrown)) as RemoteError
      expect([error.code, error.remote]).toEqual([undefined, { node: "node@b", call: "order", order: 7 }])
      expect(error.cause).toMatchObject({ code, message: error.message })
      expect((error.cause as RemoteError).remote["issues"] !== undefined).toBe(code === "InputInvalid")
      expect(reported).toMatchObject([{ code }])
    }
  )

  it("keeps a code that the app has chosen, and a code of gc that can't be mistaken for the call's own", async () => {
    const { receive } = await start()
    const own = await receive(errorWith({ code: "InputInvalid", issues: ["mine"] }))
    expect(own).toMatchObject({ code: "InputInvalid", remote: { issues: ["mine"] } })
    expect(await receive(new GcError("PresenceFull", "full"))).toMatchObject({ code: "PresenceFull" })
    expect(await receive(await receive(errorWith({ code: "E_SOLD" })))).toMatchObject({ code: "E_SOLD" })
  })

  it("omits a field that contains a Buffer, without converting the Buffer to JSON", async () => {
    const { receive } = await start()
    const output = Buffer.alloc(10)
    const toJSON = vi.spyOn(output, "toJSON")
    const error = await receive(
      errorWith({ status: 1, output: [null, output], cause: errorWith({ config: { data: output } }) })
    )
    expect(error.remote).toEqual({ node: "node@b", call: "fail", status: 1 })
    expect(toJSON).not.toHaveBeenCalled()
  })

  it("arrives as an ordinary error in spite of cycles, sockets, getters and odd fields", async () => {
    const { receive } = await start()
    const loop: Record<string, unknown> = {}
    loop["self"] = loop
    const socket = new Socket()
    const thrown = errorWith({
      loop,
      socket,
      config: { socket },
      toString: 1,
      big: "x".repeat(5_000),
      count: 1n,
      kept: 1
    })
    Object.defineProperty(thrown, "getter", { enumerable: true, get: () => expect.unreachable() })
    thrown.cause = thrown
    const error = await receive(thrown)
    expect([String(error), error.cause]).toEqual(["Error: no", undefined])
    expect(Object.keys(error.remote)).toEqual(["toString", "kept", "node", "call"])
  })

  it("has its chain of causes cut to eight errors, by both the server and the caller", async () => {
    const depthOf = (error: unknown): number => (error === undefined ? 0 : 1 + depthOf((error as Error).cause))
    let chain = new Error("first")
    let sent: object = {}
    for (let depth = 0; depth < 20; depth++) [chain, sent] = [new Error("next", { cause: chain }), { cause: sent }]
    const { receive } = await start()
    expect([
      depthOf(await receive(chain)),
      depthOf(ProcedureFormat.decodeError(sent, { node: "a", call: "x" }))
    ]).toEqual([8, 8])
  })

  it("still arrives if maxMessageSize has no room for its stack", async () => {
    const { receive } = await start({ configuration: { maxMessageSize: 200 } })
    expect(await receive(errorWith({ code: "E_SOLD" }))).toMatchObject({ message: "no", code: "E_SOLD" })
  })

  it("keeps its code and the start of its message if the message exceeds maxMessageSize", async () => {
    const { receive } = await start({ configuration: { maxMessageSize: 10_000 } })
    const error = await receive(errorWith({ code: "E_LONG", message: "x".repeat(20_000) }))
    expect(error).toMatchObject({ code: "E_LONG", message: `${"x".repeat(1_000)}…` })
  })
})

describe("handlerError", () => {
  it("reports a result that can't be sent", async () => {
    const { a, b, reported } = await start({ configuration: { maxMessageSize: 1_000 } })
    const readable = Readable.from(["a"])
    const results = [new Map([[1, 2]]), "x".repeat(2_000), readable]
    b.serve("result", (index: number) => results[index])
    for (const index of results.keys())
      await expect(a.call("result", index)).rejects.toMatchObject({ code: "unsendable" })
    expect(reported).toMatchObject(
      ["Map", "maxMessageSize", "cluster.stream()"].map((text) => ({ message: expect.stringContaining(text) }))
    )
    expect(readable.destroyed).toBe(true)
  })

  it("does not report a handler that stops because its caller has given up", async () => {
    const { a, b, net, reported } = await start()
    let hasStopped = false
    b.serve("wait", async (_, { signal }) => {
      await new Promise((resolve) => signal.addEventListener("abort", resolve))
      hasStopped = true
      signal.throwIfAborted()
    })
    await expect(net.run(a.call("wait", null, { timeout: "2s" }))).rejects.toMatchObject({ code: "timeout" })
    await net.advance("1 second")
    expect([hasStopped, reported]).toEqual([true, []])
  })
})
