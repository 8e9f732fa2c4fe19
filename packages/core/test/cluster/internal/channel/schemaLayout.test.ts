import * as Schema from "effect/Schema"
import { describe, expect, it } from "vitest"
import { schemaLayout } from "../../../../src/cluster/internal/channel/schemaLayout.ts"

const optional = Schema.optionalKey(Schema.String)
const struct = Schema.Struct({ name: optional })
const union = Schema.Union([Schema.String, Schema.Number], { mode: "oneOf" })

/** A schema of each kind that has a layout, with the fields that only its kind of node has. */
const kinds: ReadonlyArray<readonly [string, Schema.Top, ReadonlyArray<string>]> = [
  ["a string", Schema.String, []],
  ["a number", Schema.Number, []],
  ["a boolean", Schema.Boolean, []],
  ["null", Schema.Null, []],
  ["a literal", Schema.Literal(1), ["literal"]],
  ["an array", Schema.Array(Schema.String), ["elements", "encodingChecks", "isMutable", "rest"]],
  ["a struct", struct, ["encodingChecks", "indexSignatures", "propertySignatures"]],
  ["a union", union, ["encodingChecks", "options", "types"]]
]

const common = ["~effect/Schema", "_tag", "annotations", "checks", "context", "encoding"]

const expectOnly = (node: object | undefined, known: ReadonlyArray<string>): void => {
  const unknown = Reflect.ownKeys(node ?? expect.unreachable()).filter((key) => !known.includes(String(key)))
  expect(unknown, "if this new field of Effect can reject or change a value, schemaLayout has to read it").toEqual([])
}

// gc doesn't run a schema whose layout is whole, so it would silently skip a rule that Effect keeps in a new field.
describe("Effect's description of a schema", () => {
  it.for(kinds)("has no field that gc doesn't know for %s", ([, { ast }, own]) => expectOnly(ast, [...common, ...own]))

  it("has no field that gc doesn't know for a key or for the options of a union", () => {
    expectOnly(struct.ast.propertySignatures[0], ["name", "type"])
    expectOnly(optional.ast.context, ["annotations", "constructorDefault", "isMutable", "isOptional"])
    expectOnly(union.ast.options, ["mode"])
  })
})

describe("schemaLayout", () => {
  const places: ReadonlyArray<(schema: Schema.Top) => Schema.Top> = [
    (schema) => schema,
    (schema) => Schema.Array(schema),
    (schema) => Schema.Struct({ field: schema }),
    (schema) => Schema.Struct({ field: Schema.optional(schema) }),
    (schema) => Schema.Union([schema, Schema.Literal("other")])
  ]

  it.for(kinds)("leaves %s to the schema if either of its sides has a check", ([, schema]) => {
    const checked = schema.check(Schema.makeFilter(() => false))
    for (const place of places) {
      expect(schemaLayout(place(schema).ast)?.isWhole).toBe(schema !== union)
      expect(schemaLayout(place(checked).ast)?.isWhole).toBe(false)
      expect(schemaLayout(place(Schema.flip(checked)).ast)?.isWhole).toBe(false)
    }
  })
})
