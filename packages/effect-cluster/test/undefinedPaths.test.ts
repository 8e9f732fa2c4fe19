import { assert, it } from "@effect/vitest"
import * as Schema from "effect/Schema"
import { restoreUndefined, undefinedPaths } from "../src/internal/corrections/undefinedPaths.ts"

const throughJson = (value: any, schemas: Schema.Struct.Fields) => {
  const [read, paths] = JSON.parse(JSON.stringify([value, [...undefinedPaths(value, value)]]))
  restoreUndefined(read, paths, schemas)
  return read
}

/** Every value of objects and arrays up to this depth. */
const valuesOf = (depth: number): Array<unknown> => {
  const inner = depth === 0 ? [] : valuesOf(depth - 1)
  const objects = inner.flatMap((each) => [{ a: each, b: undefined }, { ["__proto__"]: each }, { constructor: each }])
  return [undefined, null, "", {}, ...objects, ...inner.filter((each) => each !== undefined).map((each) => [0, each])]
}

it("every undefined field of a payload comes back, and nothing else changes", () => {
  for (const value of valuesOf(4)) assert.deepStrictEqual(throughJson({ value }, { value: Schema.Unknown }), { value })
})

it("a field stays absent if a later schema refuses undefined there, or lacks the field", () => {
  const [strict, loose] = [Schema.optionalKey(Schema.String), Schema.optional(Schema.String)]
  const [nick, patch] = [undefined, { nick: undefined }]
  const schemas = { a: strict, b: loose, c: Schema.Struct({ nick: strict }), d: Schema.Struct({ nick: loose }) }
  const read = throughJson({ a: nick, b: nick, c: patch, d: patch, e: nick }, schemas)
  assert.deepStrictEqual(read, { b: nick, c: {}, d: patch })
})

it("a value that a later schema has filled in or reshaped is kept", () => {
  const read = { nick: "default", patch: "text" }
  restoreUndefined(read, [["nick"], ["patch", "nick"], ["gone", "nick"]], {
    nick: Schema.Unknown,
    patch: Schema.Unknown,
    gone: Schema.Unknown
  })
  assert.deepStrictEqual(read, { nick: "default", patch: "text" })
})

it("what is encoded in another shape isn't entered", () => {
  const cyclic: any = { nick: undefined }
  cyclic.self = cyclic
  assert.deepStrictEqual([...undefinedPaths({ cyclic, kept: undefined }, { cyclic: "text", kept: null })], [])
})
