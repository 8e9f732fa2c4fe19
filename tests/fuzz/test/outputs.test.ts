import { seeds, sized } from "@gc/harness/size"
import { procedure, type StandardSchema } from "@gc/node"
import { testCluster } from "@gc/node/testing"
import { scope, type } from "arktype"
import * as OldSchema from "effect-4.1/Schema"
import * as Schema from "effect/Schema"
import * as fc from "fast-check"
import Joi from "joi"
import * as v from "valibot"
import { describe, expect, it, onTestFinished } from "vitest"
import * as yup from "yup"
import * as z from "zod"
import * as mini from "zod/mini"
import * as z3 from "zod/v3"
import { libraries } from "../src/outputs/libraries.ts"
import { cases, marksOf, type Tree, trees } from "../src/outputs/models.ts"
import { start } from "./support/answers.ts"

const resultOf = async (schema: StandardSchema<unknown>, value: unknown): Promise<unknown> => {
  const checked = await schema["~standard"].validate(structuredClone(value))
  expect(checked.issues).toBeUndefined()
  return JSON.parse(JSON.stringify(checked.value))
}

/** With an older Effect, `serve` may reject a union without a tag. Resolves to whether it has. */
const isRejected = (library: string, sending: Promise<unknown>): Promise<boolean> =>
  sending.then(
    () => false,
    (error) =>
      library.startsWith("Effect 4") && error.code === "OptionInvalid" && error.message.includes("upgrade Effect")
  )

const runs = (brief: number) => ({ numRuns: sized(brief, 10 * brief), endOnFailure: true, includeErrorInReport: true })

describe.each(Object.entries(libraries))("a generated output schema of %s", (library, { build, tree }) => {
  it.each(seeds(1))(
    "sends exactly the listed fields, and its result to a caller by name, with seed %i",
    async (seed) => {
      const wireOf = await start()
      const property = fc.asyncProperty(cases, async ([model, { listed, whole }]) => {
        const schema = build(model)
        const sending = wireOf(schema, whole)
        if (JSON.stringify(model).includes('"either"') && (await isRejected(library, sending))) return
        expect(await sending).toEqual(listed)
        const byName = await wireOf(schema, whole, true)
        expect(byName).toEqual(await resultOf(schema, listed))
        expect(JSON.stringify(byName)).not.toMatch(/secret|removed/)
      })
      await fc.assert(property, { seed, ...runs(100) })
    }
  )

  it.each(["literal", "enum", "check", "presence"] as const)(
    "visits each value of a tree only a few times, if the members differ by %s",
    async (difference) => {
      const wireOf = await start()
      let checks = 0
      const schema = tree(difference, () => (checks++, true))
      const property = fc.asyncProperty(trees, async (root) => {
        const visits = new Map<Tree, number>()
        // Like the models of an ORM, each node returns new objects whenever it is read.
        const wholeOf = (node: Tree) => ({
          ...marksOf(difference, node.isFirst),
          text: "tea",
          private: node.isFirst ? "listed" : "secret",
          get children() {
            visits.set(node, (visits.get(node) ?? 0) + 1)
            return node.children.map(wholeOf)
          }
        })
        const listedOf = ({ children, isFirst }: Tree) => ({
          ...marksOf(difference, isFirst),
          ...(isFirst && { private: "listed" }),
          text: "tea",
          children: children.map(listedOf)
        })
        checks = 0
        await resultOf(schema, listedOf(root))
        const ownChecks = checks
        checks = 0
        const sending = wireOf(schema, wholeOf(root))
        if (/check|presence/.test(difference) && (await isRejected(library, sending))) return
        expect(await sending).toEqual(listedOf(root))
        // Only an asynchronous check tells these members apart, so the answer is copied again for each level.
        const isRepeated = library.includes("asynchronous") && difference === "check"
        expect(Math.max(...visits.values())).toBeLessThanOrEqual(isRepeated ? 6 * 13 : 6)
        expect(checks).toBeLessThanOrEqual((isRepeated ? 13 : 1) * (ownChecks + 3 * visits.size))
      })
      await fc.assert(property, { seed: seeds(1)[0], ...runs(8) })
    }
  )
})

describe("the answer of a procedure", () => {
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
    ["a relative link of Joi", joiId.keys({ next: Joi.link("..") }), chain],
    ["a relative link of Joi in a list", joiId.keys({ next: Joi.array().items(Joi.link("...")).single() }), chain],
    ["a link of Joi to its root", joiId.keys({ next: Joi.link("/") }), chain],
    ["a link of Joi to a field", Joi.object({ id: Joi.number(), other: joiId, next: Joi.link("/other") }), chain],
    ["a single item of Joi", joiId.keys({ next: Joi.array().items(joiId).single() }), chain],
    ["an extension of Joi", Joi.extend({ type: "user", base: joiId }).user(), { id: 1 }],
    ["a loose record", z.looseRecord(z.string().regex(/^other/), id), row],
    ["a loose record whose key matches", z.looseRecord(z.literal("next"), id), { ...row, next: { id: 2 } }],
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
    ["a transformation of a loose object", id.loose().transform((each) => ({ id: each.id }))],
    ["preprocess behind a lazy schema", z.object({ next: z.lazy(() => z.preprocess((value) => value, id)) })],
    ["a schema of zod inside ArkType", type({ next: id })],
    ["a link of Joi that leads nowhere", joiId.keys({ next: Joi.link("#missing") })],
    ["an unknown type of valibot", v.object({ next: { ...v.any(), type: "model" } })],
    [
      "a union of classes of an older Effect",
      OldSchema.toStandardSchemaV1(OldSchema.Union([OldSchema.instanceOf(Error), OldSchema.Struct({})]))
    ],
    ["a transformation of valibot before its object", v.pipe(v.unknown(), v.transform(Object), v.object({}))],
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

  it.each(seeds(1))("has all of a value of ArkType's object.json (seed %i)", async (seed) => {
    const send = await start()
    const objects = fc.dictionary(fc.string(), fc.jsonValue()).map((value) => JSON.parse(JSON.stringify(value)))
    const arrives = fc.asyncProperty(objects, async (value) => {
      expect(await send(type("object.json"), value)).toEqual(value)
    })
    await fc.assert(arrives, { ...runs(50), seed, examples: [[{ a: [1] }], [{ a: [[{ b: [null] }]] }]] })
  })

  it.each<[string, StandardSchema<unknown>]>([
    ["ArkType", type({ "[string]": arkId })],
    ["valibot", v.record(v.string(), v.object({ id: v.number() }))]
  ])("has the listed fields of each item if a record of %s accepts an array", async (_, schema) => {
    expect(await (await start())(schema, [row, row])).toEqual([{ id: 1 }, { id: 1 }])
  })

  const listOrObject = Joi.alternatives().conditional(Joi.array(), {
    // oxlint-disable-next-line unicorn/no-thenable
    then: Joi.array().items(joiId),
    otherwise: Joi.object()
  })

  it.each<[string, StandardSchema<unknown>, unknown]>([
    ["a loose branch of Joi", listOrObject, [{ id: 1 }]],
    ["a loose object of zod with a fallback", z.looseObject({}).catch({}), []],
    ["a record of zod with a fallback", z.record(z.string(), z.unknown()).catch({}), []]
  ])("doesn't get the items of an array from %s, which only accepts objects", async (_, schema, expected) => {
    expect(await (await start())(schema, [row])).toEqual(expected)
  })

  it("has all of an array that a custom type of yup accepts", async () => {
    expect(await (await start())(yup.mixed({ type: "array", check: Array.isArray }), [row])).toEqual([row])
  })

  it("has the required getters beside a toJSON, but no field of its own that toJSON hides", async () => {
    class Document {
      hash = "secret"
      get id() {
        return 1
      }
      get token() {
        return "secret"
      }
      toJSON() {
        return { name: "tea" }
      }
    }
    const schema = id.extend({ name: z.string(), hash: z.string().optional() })
    const wireOf = await start()
    const outputs = [
      schema.nullable(),
      schema.extend({ token: z.string().optional() }),
      v.object({ id: v.number(), name: v.string(), token: v.optional(v.string()) }),
      type({ id: "number", name: "string", "token?": "string" }),
      joiId.keys({ id: Joi.number().required(), name: Joi.string(), token: Joi.string() }),
      yup.object({ id: yup.number().required(), name: yup.string(), token: yup.string() })
    ]
    for (const output of outputs) expect(await wireOf(output, new Document())).toEqual({ id: 1, name: "tea" })
  })

  describe("with a toJSON that hides getters", () => {
    class Account {
      get id() {
        return 1
      }
      get email() {
        return "secret"
      }
      get deletedAt() {
        return null
      }
      get domain() {
        throw new Error("this account has no domain")
      }
      toJSON() {
        return { name: "tea" }
      }
    }
    const Public = z.object({ name: z.string() })
    const Full = Public.extend({ email: z.string() })
    const text = z.string().optional()

    it.each<[string, z.ZodType]>([
      ["optional fields", Public.extend({ email: text, deletedAt: text, domain: text })],
      ["a default", Public.extend({ email: z.string().default("hidden") })],
      ["a fallback", Full.catch({ name: "", email: "" })],
      ["a union", z.union([Full, Public])]
    ])("has none of them for %s", async (_, schema) => {
      expect(await (await start())(schema, new Account())).toEqual({ name: "tea" })
    })

    it("doesn't choose a member by them, even if another field needs a getter", async () => {
      const schema = z.object({ id, user: z.union([z.object({ user: Full }), z.object({ user: Public })]) })
      const answer = { id: new Account(), user: { user: new Account() } }
      expect(await (await start())(schema, answer)).toEqual({ id: { id: 1 }, user: { user: { name: "tea" } } })
    })
  })

  it("has the fields of each item in a tuple of an older JSON Schema", async () => {
    const item = { type: "object", properties: { id: { type: "number" } } }
    const input = () => ({ type: "array", items: [item, true], additionalItems: item })
    const schema = {
      "~standard": { version: 1, vendor: "app", validate: (value) => ({ value }), jsonSchema: { input } }
    }
    expect(await (await start())(schema, [row, row, row])).toEqual([{ id: 1 }, row, { id: 1 }])
  })

  const orEmpty = (value) => value ?? {}
  const freeForm = z.record(z.string(), z.unknown())

  it.each<[string, StandardSchema<unknown>]>([
    ["an unknown value of zod", z.unknown().transform(orEmpty)],
    ["a custom value of zod", z.custom().transform(orEmpty)],
    ["a record of zod", freeForm.nullable().transform(orEmpty)],
    ["a loose object of zod", z.looseObject({}).nullable().transform(orEmpty)],
    ["preprocess of zod", z.preprocess(orEmpty, freeForm)],
    ["JSON of zod", z.preprocess(orEmpty, z.json())],
    ["valibot", v.pipe(v.unknown(), v.transform(orEmpty))],
    ["ArkType", type("unknown").pipe(orEmpty)],
    ["yup", yup.object().transform(orEmpty)]
  ])("has all of a free-form value with a default, in %s", async (_, schema) => {
    const wireOf = await start()
    expect([await wireOf(schema, row), await wireOf(schema, row, true)]).toEqual([row, row])
    expect(await wireOf(schema, null, true)).toEqual({})
  })

  it("has a free-form value that gains fields, and that the schema moves", async () => {
    const settings = z.any().transform((each) => ({ theme: "dark", ...each }))
    const schema = z.object({ settings }).transform((each) => new Map([["all", [each.settings]]]))
    expect(await (await start())(schema, { settings: row })).toEqual({ settings: row })
  })

  const onlyId = (each) => ({ id: each.id })

  it.each<[string, StandardSchema<unknown>]>([
    ["any of zod", z.any().transform(onlyId)],
    ["a custom value of zod", z.custom().transform(onlyId)],
    ["a record of zod", freeForm.nullable().transform(onlyId)],
    ["a bare transformation of zod", z.transform(onlyId)],
    ["a pipe of zod", z.any().transform(onlyId).optional().pipe(z.any())],
    ["an intersection of zod", id.and(z.any().transform(onlyId))],
    ["a function that deletes the field", z.any().transform((each) => (delete each.hash, each))],
    ["a function that masks the field", z.any().transform((each) => ({ ...each, hash: "***" }))],
    ["zod 3", z3.any().transform(onlyId)],
    ["valibot", v.pipe(v.unknown(), v.transform(onlyId))],
    ["ArkType", type("unknown").pipe(onlyId)],
    ["yup", yup.object().transform(onlyId)]
  ])("only goes to a caller by name if it loses an unlisted field in %s", async (_, schema) => {
    const [wireOf, user] = [await start(), { id: 1, hash: "secret" }]
    await expect(wireOf(schema, user)).rejects.toMatchObject({
      code: "unsendable",
      message: expect.stringContaining("removes or changes fields that it doesn't list")
    })
    expect(JSON.stringify(await wireOf(schema, user, true))).not.toContain("secret")
  })
})

describe("a value that no member of a union accepts", () => {
  const staff = z.object({ id: z.int(), department: z.string(), phone: z.string() })
  const customer = z.object({ id: z.int(), nickname: z.string().optional() })
  const invalid = { id: 1, nickname: null, phone: "secret" }
  const phoneOnly = z.object({ phone: z.string() })

  it.each<[string, StandardSchema<unknown>]>([
    ["zod", z.union([staff, customer])],
    ["zod, after the other member", z.union([customer, staff])],
    ["zod, if a field is invalid deep down", z.union([phoneOnly.extend({ tags: z.array(z.int()) }), customer])],
    [
      "Effect",
      Schema.toStandardSchemaV1(
        Schema.Union([
          Schema.Struct({ department: Schema.String, phone: Schema.String }),
          Schema.Struct({ id: Schema.Int, nickname: Schema.optionalKey(Schema.String) }),
          Schema.Struct({ tags: Schema.Array(Schema.Int), phone: Schema.String })
        ])
      )
    ]
  ])("isn't sent with the fields of a guessed member of %s", async (_, schema) => {
    await expect((await start())(schema, { ...invalid, tags: ["text"] })).rejects.toMatchObject({ code: "unsendable" })
  })

  it("gets the fallback of the union, without any of its fields", async () => {
    const [schema, wireOf] = [z.union([staff, customer]).catch({ id: 0 }), await start()]
    expect([await wireOf(schema, invalid), await wireOf(schema, invalid, true)]).toEqual([{}, { id: 0 }])
  })
})

describe("a caller without the output schema", () => {
  const Row = z.object({ id: z.int(), hash: z.string() })
  const row = { id: 1, hash: "secret" }
  const User = Row.transform(({ id }) => ({ id: id + 1 }))

  it.each<[string, StandardSchema<unknown>, unknown]>([
    ["a pipe", Row.pipe(z.object({ id: z.int() })), { id: 1 }],
    ["a Map", Row.transform(({ id }) => new Map([["id", id]])), { id: 1 }],
    ["a Map with other keys", Row.transform(({ id }) => new Map([[id, new Set([BigInt(id)])]])), [[1, ["1"]]]],
    [
      "a Date and a method",
      Row.transform(({ id }) => ({ at: new Date(id), id: () => id })),
      { at: new Date(1).toJSON() }
    ],
    ["nothing", Row.transform(() => undefined), undefined]
  ])("gets the result of a schema that ends in %s", async (_, schema, expected) => {
    expect(await (await start())(schema, row, true)).toEqual(expected)
  })

  it.each([/tea/, Buffer.from("tea"), Number.NaN])(
    "is told to use the procedure if the result is %s",
    async (result) => {
      await expect(
        (await start())(
          Row.transform(() => ({ result })),
          row,
          true
        )
      ).rejects.toMatchObject({
        code: "unsendable",
        message: expect.stringContaining("call it with its procedure")
      })
    }
  )

  it("gets the result from every kind of call, while a caller with the schema transforms it only once", async () => {
    const net = await testCluster(["a", "b", "c"])
    onTestFinished(() => net.close())
    const { a, b, c } = net.nodes
    const [Get, List] = [procedure("get", { output: User }), procedure("list", { yields: User })]
    b.serve(Get, () => row)
    b.serve(List, async function* () {
      yield row
    })
    const open = (node, options?) => net.run(node.registry("users", options))
    const [untyped, holder, typed] = [await open(a), await open(b, { output: User }), await open(c, { output: User })]
    holder.hold("key", () => row)
    const answers = [
      ...["get", { name: "get" }, Get].flatMap((named) => [
        () => a.call(named),
        () => a.call(named, undefined, { headers: { tenant: "shop" } }),
        async () => (await a.callAll(named))[0].value
      ]),
      ...["list", List].map((named) => async () => (await Array.fromAsync(a.stream(named)))[0]),
      ...[untyped, typed].map((registry) => () => registry.call("key"))
    ]
    for (const answer of answers) expect(await net.run(answer())).toEqual({ id: 2 })
  })
})
