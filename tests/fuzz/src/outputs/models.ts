/** Generates the description of an output schema, together with an answer that has unlisted fields, and the same answer without them. */
import * as fc from "fast-check"

export type Fields = Readonly<Record<string, Model>>

/**
 * `renamed` is an object with a transformation. `removing` is one that also lists the field `gone`, which its transformation removes.
 * The members of a `tagged` union differ in a literal, and those of an `either` in a check.
 */
export type Model =
  | { readonly kind: "text" | "number" | "unknown" | "default" | "parsed" }
  | { readonly kind: "array" | "record" | "optional" | "nullable"; readonly of: Model }
  | { readonly kind: "object" | "renamed"; readonly fields: Fields }
  | { readonly kind: "removing"; readonly fields: Fields; readonly isOptional: boolean }
  | { readonly kind: "tagged" | "either"; readonly first: Fields; readonly second: Fields }

export interface Answer {
  readonly whole: unknown
  readonly listed: unknown
}

const names = ["a", "b", "c", "d"]

const { inner } = fc.letrec<{ field: Model; inner: Model; fields: Fields }>((tie) => ({
  fields: fc.dictionary(fc.constantFrom(...names), tie("field"), { minKeys: 1, maxKeys: 3, noNullPrototype: true }),
  field: fc.oneof(
    { weight: 4, arbitrary: tie("inner") },
    fc.constant<Model>({ kind: "default" }),
    fc.record({ kind: fc.constantFrom("optional", "nullable"), of: tie("inner") })
  ),
  inner: fc.oneof(
    { maxDepth: 3 },
    fc.record({ kind: fc.constantFrom("text", "number", "unknown", "parsed") }),
    fc.record({ kind: fc.constantFrom("array", "record"), of: tie("inner") }),
    fc.record({ kind: fc.constantFrom("object", "renamed"), fields: tie("fields") }),
    fc.record({ kind: fc.constant("removing"), fields: tie("fields"), isOptional: fc.boolean() }),
    fc.record({ kind: fc.constantFrom("tagged", "either"), first: tie("fields"), second: tie("fields") })
  )
}))

const same = (value: unknown): Answer => ({ whole: value, listed: value })

const sides = <A>(parts: A, map: (parts: A, side: keyof Answer) => unknown): Answer => ({
  whole: map(parts, "whole"),
  listed: map(parts, "listed")
})

const objectOf = (parts: Readonly<Record<string, Answer>>): Answer =>
  sides(Object.entries(parts), (entries, side) =>
    Object.fromEntries(entries.map(([name, part]) => [name, part[side]]).filter(([, part]) => part !== undefined))
  )

const secrets = fc.constantFrom<unknown>("secret", { token: "secret" }, ["secret"], Buffer.from("secret"), 7n)

/** The unlisted fields also have names that another member of a union, or another object, lists. */
const fieldsOf = (fields: Fields, fixed: object = {}): fc.Arbitrary<Answer> =>
  fc
    .tuple(
      fc.record(Object.fromEntries(Object.entries(fields).map(([name, model]) => [name, answerOf(model)]))),
      fc.dictionary(fc.constantFrom(...names, "hash", "constructor"), secrets, { maxKeys: 3 })
    )
    .map(([parts, more]) => {
      const { listed, whole } = objectOf(parts)
      const unlisted = Object.fromEntries(Object.entries(more).filter(([name]) => !Object.hasOwn(fields, name)))
      return { whole: { ...unlisted, ...Object(whole), ...fixed }, listed: { ...Object(listed), ...fixed } }
    })

const answerOf = (model: Model): fc.Arbitrary<Answer> => {
  switch (model.kind) {
    case "text":
      return fc.constantFrom(same("tea"), { whole: new Date(0), listed: new Date(0).toISOString() })
    case "number":
      return fc.integer().map(same)
    case "unknown":
      return fc.constantFrom(1, "tea", { any: [{ thing: true }] }).map(same)
    case "default":
      return fc.constantFrom("tea", undefined).map(same)
    case "parsed":
      return fc.constant(same("7"))
    case "optional":
      return fc.oneof(answerOf(model.of), fc.constant(same(undefined)))
    case "nullable":
      return fc.oneof(answerOf(model.of), fc.constant(same(null)))
    case "array":
      return fc
        .array(answerOf(model.of), { maxLength: 2 })
        .map((items) => sides(items, (each, side) => each.map((item) => item[side])))
    case "record":
      return fc.dictionary(fc.constantFrom("x", "y"), answerOf(model.of)).map(objectOf)
    case "tagged":
      return fc.oneof(fieldsOf(model.first, { tag: "first" }), fieldsOf(model.second, { tag: "second" }))
    case "removing":
      return fieldsOf(model.fields, { gone: "removed" })
    case "either":
      return fc.oneof(fieldsOf(model.first, { rank: 1 }), fieldsOf(model.second, { rank: -1 }))
    default:
      return fieldsOf(model.fields)
  }
}

export const cases: fc.Arbitrary<readonly [Model, Answer]> = inner
  .filter((model) => "of" in model || "fields" in model || "first" in model)
  .chain((model) => fc.tuple(fc.constant(model), answerOf(model)))

/** What tells the two members of a recursive union apart. With `presence`, each requires a field that the other doesn't list. */
export type Difference = "literal" | "enum" | "check" | "presence"

/** A node has a `text`, and its `children`. Only the first member lists `private`. */
export interface Tree {
  readonly isFirst: boolean
  readonly children: ReadonlyArray<Tree>
}

const leaves = fc.array(fc.record({ isFirst: fc.boolean(), children: fc.constant([]) }), { maxLength: 2 })

/** Deep and narrow trees, in which work that is repeated at each level shows most. */
export const trees: fc.Arbitrary<Tree> = fc
  .array(fc.tuple(fc.boolean(), leaves), { minLength: 1, maxLength: 12, size: "max" })
  .map((levels) =>
    levels.reduce<Tree>((below, [isFirst, others]) => ({ isFirst, children: [below, ...others] }), {
      isFirst: false,
      children: []
    })
  )

/** Returns the fields that say which member a node is. */
export const marksOf = (difference: Difference, isFirst: boolean): object => {
  if (difference === "check" || (difference === "presence" && !isFirst)) return { rank: isFirst ? 1 : -1 }
  return { tag: isFirst ? "first" : "second" }
}
