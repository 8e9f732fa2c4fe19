import { procedure, type RemoteError } from "@gc/node"
import * as Schema from "effect/Schema"
import { describe, expect, it } from "vitest"
import * as z from "zod"
import { simulate } from "./support/simulated.ts"

const start = async () => {
  const net = await simulate(["a", "b"])
  return { net, ...net.nodes }
}

const all = async (items: AsyncIterable<unknown>): Promise<ReadonlyArray<unknown>> => {
  const list: Array<unknown> = []
  for await (const item of items) list.push(item)
  return list
}

describe("a value that JSON would change", () => {
  it.each([Number.NaN, new Date(Number.NaN), Buffer.from("a")])("is refused on every path: %o", async (value) => {
    const { a, b, net } = await start()
    const why = /JSON would turn .* \(at value\)/
    b.serve("get", () => ({ value }))
    b.serve("list", async function* () {
      yield { value }
    })
    await expect(net.run(a.call("get", { value }))).rejects.toMatchObject({ code: "EncodeFailed" })
    await expect(net.run(a.call("get"))).rejects.toThrow(why)
    await expect(net.run(a.call("get", { value }))).rejects.not.toThrow("byte channel")
    await expect(net.run(a.call("get"))).rejects.not.toThrow("byte channel")
    await expect(net.run(all(a.stream("list")))).rejects.toThrow(why)
    await expect(a.channel("news").send(b.self.name, { value })).rejects.toThrow(why)
    expect(() => a.topics("news").publish("x", { value })).toThrow(why)
    const presence = await net.run(Promise.resolve(a.presence("news")))
    expect(() => presence.publish("x", { value })).toThrow(why)
  })
})

class Filter extends Schema.Class<Filter>("Filter")({ name: Schema.optionalKey(Schema.String) }) {}

describe("an instance whose whole content is in its fields", () => {
  it.each([
    ["a Schema.Class without fields", new Filter({})],
    ["process.env", process.env]
  ])("arrives if it is %s", async (_, value) => {
    const { a, b, net } = await start()
    b.serve("count", (fields: object) => Object.keys(fields).length)
    expect(await net.run(a.call("count", value))).toBe(Object.keys(value).length)
  })
})

const user = z.object({ name: z.string(), teams: z.array(z.object({ id: z.int() })) })
const row = { name: "Ada", hash: "secret", teams: [{ id: 1, token: "secret" }] }
const visible = { name: "Ada", teams: [{ id: 1 }] }
let count = 0

describe("the schema of an answer", () => {
  describe.each<[string, z.ZodType, unknown, unknown]>([
    ["lists fields", user, row, visible],
    ["lacks a field whose name every object inherits", user, { ...visible, constructor: "secret" }, visible],
    ["is asynchronous", user.refine(async () => true), row, visible],
    ["renames fields", user.transform(({ name }) => ({ label: name })), row, visible],
    ["renames fields asynchronously", user.transform(async ({ name }) => name), row, visible],
    ["makes up a default", user.extend({ id: z.int().default(() => count++) }), row, visible],
    ["hides optional fields in its result", user.partial().transform((each) => () => each), row, visible],
    ["is a union", z.union([z.object({ hash: z.string(), admin: z.literal(true) }), user]), row, visible],
    ["keeps unknown fields", user.loose(), row, { ...visible, hash: "secret" }],
    ["meets bytes in a field that it strips", user, { ...row, hash: Buffer.from("a"), big: 1n }, visible],
    [
      "passes one field on, and finds nothing in another",
      z
        .object({ data: z.unknown(), more: z.object({ nick: z.string().optional() }) })
        .transform(({ data }) => new Set([data])),
      { data: { a: [1] }, more: { hash: "secret" } },
      { data: { a: [1] }, more: {} }
    ]
  ])("that %s", (_, schema, result, expected) => {
    it("decides what is sent to a caller with another schema", async () => {
      const { a, b, net } = await start()
      b.serve(procedure("get", { input: z.unknown(), output: schema }), () => result as never)
      b.serve(procedure("list", { input: z.unknown(), yields: schema }), async function* () {
        yield* [result, result] as Array<never>
      })
      const [Get, List] = [procedure("get", { output: z.unknown() }), procedure("list", { yields: z.unknown() })]
      expect(await net.run(a.call(Get))).toEqual(expected)
      expect(await net.run(all(a.stream(Get)))).toEqual([expected])
      expect(await net.run(all(a.stream(List)))).toEqual([expected, expected])
    })
  })

  it.each([
    ["immediately", (id: number) => id || undefined],
    ["later", async (id: number) => id || undefined]
  ])("gives a caller by name null for an item whose result is undefined %s", async (_, transform) => {
    const { a, b, net } = await start()
    b.serve(procedure("list", { yields: z.int().transform(transform) }), async function* () {
      yield* [1, 0, 2]
    })
    expect(await net.run(all(a.stream("list")))).toEqual([1, null, 2])
  })

  it.each([
    ["doesn't match", user, { ...row, name: 1 }, /does not match the procedure's schema: name/],
    ["doesn't match an asynchronous schema", user.refine(async () => false), row, /does not match/],
    ["has bytes in a field that it keeps", user.loose(), { ...row, hash: Buffer.from("a") }, /this Buffer/]
  ])("keeps an answer on the server that %s", async (_, schema, result, why) => {
    const { a, b, net } = await start()
    const errors: Array<unknown> = []
    b.on("handlerError", (error) => errors.push(error))
    b.serve(procedure("get", { input: z.unknown(), output: schema }), () => result as never)
    b.serve(procedure("list", { input: z.unknown(), yields: schema }), async function* () {
      yield result as never
    })
    const refusal = { code: "unsendable", message: expect.stringMatching(why) }
    await expect(net.run(a.call("get"))).rejects.toMatchObject(refusal)
    await expect(net.run(all(a.stream("list")))).rejects.toMatchObject(refusal)
    expect(errors).toMatchObject([refusal, refusal])
  })
})

describe("a thrown plain object", () => {
  it.each([
    [{ message: "duplicate key" }, "duplicate key"],
    [{}, "the handler threw an object without a message"]
  ])("keeps its code, and its fields stay out of the message: %o", async (more, message) => {
    const { a, b, net } = await start()
    b.serve("signUp", () => Promise.reject({ code: "23505", details: "ada@example.org", ...more }))
    const error = (await net.run(a.call("signUp").catch((thrown: unknown) => thrown))) as RemoteError
    expect([error.code, error.message, error.remote["details"]]).toEqual(["23505", message, "ada@example.org"])
    expect(error.stack).not.toContain("ada@")
  })
})

describe("a call whose node or key is present, but has no value,", () => {
  it.each([{ node: undefined }, { key: undefined }, { node: null }, { key: null }])("fails: %o", async (options) => {
    const { a, b, net } = await start()
    b.serve("where", () => b.self.name)
    const refusal = { code: "OptionInvalid", message: expect.stringContaining("leave the option out") }
    await expect(net.run(a.call("where", null, options as never))).rejects.toMatchObject(refusal)
    await expect(net.run(all(a.stream("where", null, options as never)))).rejects.toMatchObject(refusal)
  })
})
