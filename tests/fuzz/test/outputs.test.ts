import { procedure, type StandardSchema } from "@gc/node"
import { testCluster } from "@gc/node/testing"
import { scope, type } from "arktype"
import * as Schema from "effect/Schema"
import * as fc from "fast-check"
import Joi from "joi"
import * as v from "valibot"
import { describe, expect, it, onTestFinished } from "vitest"
import * as yup from "yup"
import * as z from "zod"
import * as mini from "zod/mini"
import { libraries } from "../src/outputs/libraries.ts"
import { cases } from "../src/outputs/models.ts"

/** Returns a function that serves an answer, and resolves to what a caller without the schema gets. */
const start = async () => {
  const net = await testCluster(["a", "b"])
  onTestFinished(() => net.close())
  const { a, b } = net.nodes
  return async (output: StandardSchema<unknown>, answer: unknown): Promise<unknown> => {
    const server = b.serve(procedure("get", { input: z.unknown(), output }), () => answer as never)
    try {
      return await net.run(a.call("get"))
    } finally {
      await net.run(server.close())
    }
  }
}

describe("the answer of a procedure", () => {
  it.each(Object.entries(libraries))("has exactly the fields that a generated schema of %s lists", async (_, build) => {
    const wireOf = await start()
    const property = fc.asyncProperty(cases, async ([model, { listed, whole }]) => {
      expect(await wireOf(build(model), whole)).toEqual(listed)
    })
    await fc.assert(property, { seed: 1, numRuns: 100, endOnFailure: true, includeErrorInReport: true })
  })

  const row = { id: 1, hash: "secret", next: { id: 2, hash: "secret" } }
  const chain = { id: 1, next: { id: 2 } }
  const zodChain: z.ZodType = z.object({ id: z.int(), next: z.lazy(() => zodChain).optional() })
  const valibotChain: v.GenericSchema = v.object({ id: v.number(), next: v.optional(v.lazy(() => valibotChain)) })
  const effectChain: Schema.Codec<unknown> = Schema.Struct({
    id: Schema.Int,
    next: Schema.optional(Schema.suspend(() => effectChain))
  })
  class User extends Schema.Class<User>("User")({ id: Schema.Int }) {}
  const id = z.object({ id: z.int() })
  const yupId = yup.object({ id: yup.number() })
  const arkId = type({ id: "number" })
  const arkHash = type({ id: "number", hash: "string" })
  const arkChain = type({ id: "number", next: arkId })
  const longHash = Schema.Trim.check(Schema.isMinLength(10))
  const effectUnion = (first: Schema.Codec<unknown, unknown>) =>
    Schema.toStandardSchemaV1(Schema.Union([first, Schema.Struct({ id: Schema.Int })]))
  const joiId = Joi.object({ id: Joi.number() })

  it.each<[string, StandardSchema<unknown>, unknown]>([
    ["a recursive schema of zod", zodChain, chain],
    ["a recursive schema of valibot", valibotChain, chain],
    ["a recursive schema of ArkType", scope({ link: { id: "number", "next?": "link" } }).export().link, chain],
    ["a recursive schema of Effect", Schema.toStandardSchemaV1(effectChain), chain],
    ["a recursive schema of Joi", Joi.object({ id: Joi.number(), next: Joi.link("#link") }).id("link"), chain],
    ["zod/mini", mini.object({ id: mini.int() }), { id: 1 }],
    ["a class of Effect", Schema.toStandardSchemaV1(User), { id: 1 }],
    ["an intersection", id.and(z.object({ next: id })), chain],
    ["a pipe from an open field", id.extend({ next: z.unknown() }).pipe(id.extend({ next: id }) as never), chain],
    ["a union of strict objects", z.union([id.strict(), id.extend({ next: id }).strict()]), chain],
    ["a fallback", id.extend({ next: z.string().catch("") }), { id: 1, next: {} }],
    ["a condition of yup", yupId.shape({ next: yup.mixed().when("id", () => yupId) }), chain],
    ["a field that Joi strips", Joi.object({ id: Joi.number(), hash: Joi.any().strip() }), { id: 1 }],
    [
      "a stripped field of Joi beside a pattern",
      joiId.keys({ hash: Joi.any().strip() }).pattern(/^h/, Joi.any()),
      { id: 1 }
    ],
    ["ArkType's union with undefined", type({ id: "number", next: arkId.or("undefined") }), chain],
    ["ArkType's union with a class", type({ id: "number", next: arkId.or("Date").or("bigint") }), chain],
    ["the member that passes ArkType's narrow", arkHash.narrow(({ id }) => id > 5).or(arkChain), chain],
    ["the member that passes ArkType's divisor", arkHash.and({ id: "number % 2" }).or(arkChain), chain],
    ["a pipe of ArkType from an open type", type("unknown").to(arkChain), chain],
    [
      "the member of Effect that passes a later check",
      effectUnion(Schema.Struct({ id: Schema.Int, hash: longHash })),
      { id: 1 }
    ],
    [
      "the member of Effect that can be transformed",
      effectUnion(Schema.Struct({ id: Schema.Int, hash: Schema.FiniteFromString })),
      { id: 1 }
    ],
    ["Effect's union with a class", effectUnion(Schema.instanceOf(Error)), { id: 1 }],
    ["any object of ArkType", type({ next: "object" }), { next: row.next }]
  ])("has the fields that are listed by %s", async (_, schema, expected) => {
    expect(await (await start())(schema, row)).toEqual(expected)
  })

  it.each<[string, StandardSchema<unknown>]>([
    ["preprocess of zod", z.preprocess((value) => value, id)],
    ["a loose object with a transformation", id.loose().transform((user) => ({ ...user, hash: undefined }))],
    ["a transformation of valibot before its object", v.pipe(v.unknown(), v.transform(Object), v.object({}))],
    ["a transformation of any object of ArkType", type("object").pipe((user) => ({ ...user, hash: undefined }))],
    [
      "a condition of Joi that strips",
      joiId.keys({ hash: Joi.string().when("id", { is: 2, otherwise: Joi.any().strip() }) })
    ],
    [
      "a condition of Joi beside stripUnknown",
      joiId.when(".id", { is: 1, otherwise: Joi.object({ hash: Joi.string() }) }).prefs({ stripUnknown: true })
    ],
    ["a pattern that Joi strips", joiId.pattern(/^h/, Joi.any().strip())],
    ["an item that Joi strips", Joi.array().items(Joi.number(), Joi.any().strip())],
    ["an alternative that Joi strips", joiId.keys({ hash: Joi.alternatives(Joi.number(), Joi.string().strip()) })],
    ["camelCase of yup", yupId.camelCase()],
    [
      "a library that describes nothing",
      { "~standard": { version: 1, vendor: "app", validate: (value) => ({ value }) } }
    ]
  ])("can't be served with %s", async (_, schema) => {
    await expect((await start())(schema, row)).rejects.toMatchObject({
      code: "OptionInvalid",
      message: expect.stringContaining('cannot tell which fields the "output" of the procedure "get" allows')
    })
  })

  it("has the listed getters of an instance, and no others", async () => {
    class Account {
      id = 1
      get name() {
        return `user ${this.id}`
      }
      get hash() {
        return `secret ${this.id}`
      }
    }
    const schema = id.extend({ name: z.string().optional() })
    expect(await (await start())(schema, new Account())).toEqual({ id: 1, name: "user 1" })
  })

  it("has the fields of each item in a tuple of ArkType", async () => {
    const schema = type([arkChain, "...", "unknown[]", arkId])
    expect(await (await start())(schema, [row, row, row])).toEqual([chain, row, { id: 1 }])
  })

  it("fails if a transformation would get an object whose fields aren't listed", async () => {
    const schema = z.any().transform((user) => user.id)
    await expect((await start())(schema, row)).rejects.toMatchObject({ code: "unsendable" })
  })
})
