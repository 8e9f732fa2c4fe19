import type { StandardSchema } from "@gc/node"
import { scope, type } from "arktype"
import Joi from "joi"
import { describe, expect, it } from "vitest"
import * as yup from "yup"
import { start } from "./support/answers.ts"

type Change = (fields: Record<string, unknown>) => Record<string, unknown>

/** Returns what a library's next version might make of a schema. It validates as before, but stores its definition differently. */
const changed = (schema: object, change: Change): StandardSchema<unknown> => {
  const copies = new Map<unknown, unknown>()
  const copy = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(copy)
    if (Object(value) !== value) return value
    const original = value as Record<string, unknown>
    const isNode = "~standard" in original || "inner" in original
    if (!isNode && (original.constructor ?? Object) !== Object) return value
    return copies.getOrInsertComputed(value, () => {
      const own = { ...original }
      const fields = change(own)
      const isGone = (key: string | symbol) => key in own && !(key in fields)
      return new Proxy(fields, {
        has: (_, key) => !isGone(key) && (key in fields || key in original),
        get: (_, key) => {
          if (isGone(key)) return undefined
          const part: unknown = Reflect.get(key in own || !(key in fields) ? original : fields, key)
          if (key === "~standard") return part
          return typeof part === "function" && !("inner" in part) ? part.bind(original) : copy(part)
        }
      })
    })
  }
  return copy(schema) as StandardSchema<unknown>
}

const renaming =
  (name: string): Change =>
  ({ [name]: part, ...rest }) =>
    part === undefined ? rest : { ...rest, [`${name}2`]: part }

const id = type({ id: "number" })

const user = scope({
  user: {
    id: "number",
    "nick?": "string",
    "boss?": "user",
    scores: { "[string]": id },
    path: [id, "...", id.array(), { id: "number.integer" }],
    pair: [id, [id, "=", () => ({ id: 0 })], [id, "?"]],
    next: id.pipe((each) => each),
    extra: "object",
    list: "Array"
  }
}).export().user

const listed = (more: object) => {
  const one = { id: 1, ...more }
  const parts = { scores: { a: one }, path: [one, one, one], pair: [one, one, one], next: one }
  const boss = { ...one, ...parts, extra: { a: 1 }, list: [{ a: 1 }] }
  return { ...boss, nick: "Ada", boss }
}

const [row, sent] = [listed({ hash: "secret" }), listed({})]

const refusal = { code: "OptionInvalid", message: expect.stringContaining("cannot tell which fields") }

describe("an output schema of a library's next version", () => {
  const parts = "structure required optional index sequence prefix defaultables optionals variadic postfix"

  it.each([...parts.split(" "), "basis", "morphs", "children", "value"])(
    "is refused if ArkType has renamed %s",
    async (name) => {
      await expect((await start())(changed(user, renaming(name)), row)).rejects.toMatchObject(refusal)
    }
  )

  it.each<[string, Change]>([
    ["has added properties", (fields) => ({ ...fields, version: "99.0.0", cache: { id } })],
    ["has renamed domain", renaming("domain")],
    ["has renamed proto", renaming("proto")]
  ])("sends the listed fields if ArkType %s", async (_, change) => {
    expect(await (await start())(changed(user, change), row)).toEqual(sent)
  })

  const joiId = Joi.object({ id: Joi.number() })

  it.each<[string, string, object]>([
    ["Joi", "keys", joiId],
    ["Joi", "items", Joi.array().items(joiId)],
    ["Joi", "matches", Joi.alternatives(joiId, Joi.string())],
    ["yup", "innerType", yup.array(yup.object({ id: yup.number() }))]
  ])("is refused if %s has renamed %s", async (_, name, schema) => {
    await expect((await start())(changed(schema, renaming(name)), row)).rejects.toMatchObject(refusal)
  })
})
