/** Generates a random schema, an ordinary edit of it, and values for both. The same seed gives the same pair. */
import * as Effect from "effect/Effect"
import * as SchemaBinary from "effect/encoding/SchemaBinary"
import * as Option from "effect/Option"
import * as Schema from "effect/Schema"
import { Dice } from "./dice.ts"

/** Why there are no pairs, if the tests run with an Effect that core accepts but `@gc/rpc` doesn't. */
export const unavailable: string | undefined =
  "int32" in SchemaBinary ? undefined : "the generated schemas need the Effect of @gc/rpc"

export type Plain = Schema.Codec<unknown, unknown>

/** One direction between the two versions of a schema, with the values that the writer sends. */
export interface Trial {
  readonly seed: number
  readonly edit: string
  readonly writer: Version
  readonly reader: Version
  readonly values: ReadonlyArray<unknown>
}

interface Version {
  readonly schema: Plain
  readonly text: string
}

const dates = [new Date(0), new Date(1_767_323_045_000)]
const leaves = {
  String: [Schema.String, ["tea", "", "12", "a", "grüß", "2026-01-02T03:04:05.000Z"]],
  Int: [Schema.Int, [0, 1, 250, -7, 2 ** 40]],
  Number: [Schema.Number, [0, 3, 250, 2.5, -0.1, 1e300, 7, 42, Infinity]],
  Null: [Schema.Null, [null]],
  Boolean: [Schema.Boolean, [true, false]],
  Date: [Schema.Date, dates],
  DateFromString: [Schema.DateFromString, dates],
  DateFromMillis: [Schema.DateFromMillis, dates],
  FiniteFromString: [Schema.FiniteFromString, [0, 12, 2.5]],
  BigInt: [Schema.BigInt, [0n, 250n, -(2n ** 70n)]],
  Uint8Array: [Schema.Uint8Array, [new Uint8Array(), Uint8Array.of(116, 101, 97), Uint8Array.of(0, 255)]],
  URL: [Schema.URL, [new URL("https://example.com/a")]],
  Unknown: [Schema.Unknown, ["tea", 3, { a: [1] }]],
  Int32: [SchemaBinary.int32, [0, 250, -7]],
  Uint32: [SchemaBinary.uint32, [0, 250, 2 ** 32 - 1]],
  Int64: [SchemaBinary.int64, [0n, 250n, -7n]],
  UniqueSymbol: [Schema.UniqueSymbol(Symbol.for("tea")), [Symbol.for("tea")]]
} satisfies Record<string, readonly [Plain, ReadonlyArray<unknown>]>

type Leaf = keyof typeof leaves
type Wrapper = "Array" | "Record" | "Option" | "OptionFromNullOr" | "NullOr" | "Map" | "Tree" | "suspend"
type Mode = "" | "optional" | "optionalKey" | "withDecodingDefault" | "withDecodingDefaultKey"

/** A part of a schema, in a form that is easy to edit. */
interface Part {
  readonly kind: Leaf | Wrapper | "field" | "Struct" | "Literals" | "Tuple" | "Union" | "Records"
  readonly of: ReadonlyArray<Part>
  readonly name?: string
  readonly mode?: Mode
  readonly tag?: string | undefined
  readonly isClass?: boolean
  readonly literals?: ReadonlyArray<string | number>
}

const part = (kind: Part["kind"], of: ReadonlyArray<Part> = [], more?: Partial<Part>): Part => ({ kind, of, ...more })

const leaf = (dice: Dice): Part =>
  part(
    dice.pick<Leaf>([
      "String",
      "String",
      "String",
      "Int",
      "Int",
      "Number",
      "Boolean",
      ...(Object.keys(leaves) as Array<Leaf>)
    ])
  )

const field = (name: string, type: Part, mode: Mode): Part => part("field", [type], { name, mode })

const struct = (dice: Dice, depth: number, tag?: string): Part => {
  const mode = () => dice.pick(["", "", "", "", "optional", "optionalKey"])
  return part(
    "Struct",
    dice.some(1, 3, (index) => field("abc".charAt(index), anyType(dice, depth - 1), mode())),
    { tag }
  )
}

const anyType = (dice: Dice, depth: number): Part => {
  if (depth <= 0 || dice.below(8) < 3) return leaf(dice)
  const inner = () => anyType(dice, depth - 1)
  return dice.pick([
    () => struct(dice, depth),
    () => part("Literals", [], { literals: dice.pick([["a", "b"], ["tea"], [1, 2, 3]]) }),
    () => part(dice.pick(["Array", "Array", "Record", "Option", "NullOr", "Map", "Tree"]), [inner()]),
    () => (dice.below(3) === 0 ? part("Records", [inner(), inner()]) : part("Tuple", dice.some(1, 2, inner))),
    () =>
      part(
        "Union",
        dice.some(1, 2, (index) => struct(dice, depth, "AB"[index]))
      )
  ])()
}

/** Returns the replacement for a part, or `false` if the edit doesn't apply there. */
type Edit = (before: Part, dice: Dice) => Part | false

const toMode =
  (mode: Mode): Edit =>
  (before) =>
    before.kind === "field" && before.mode !== mode && { ...before, mode }
const wrap =
  (...kinds: ReadonlyArray<Wrapper>): Edit =>
  (before, dice) =>
    before.kind !== "field" && part(dice.pick(kinds), [before])
const swap =
  (from: ReadonlyArray<Part["kind"]>, ...to: ReadonlyArray<Leaf>): Edit =>
  (before, dice) =>
    from.includes(before.kind) && part(dice.pick(to))
const change =
  (kind: Part["kind"], changes: (before: Part, dice: Dice) => Partial<Part>): Edit =>
  (before, dice) =>
    before.kind === kind && { ...before, ...changes(before, dice) }

const takesAnything = ({ kind, of }: Part): boolean =>
  kind === "Unknown" || (kind === "NullOr" && of.some(takesAnything))

/** The manual tells users to put `Unknown` behind these types, because it would take their values. */
const transformed: ReadonlySet<Part["kind"]> = new Set(["DateFromString", "DateFromMillis", "FiniteFromString", "URL"])

const unionOf = (one: Part, other: Part): Part =>
  part("Union", takesAnything(one) && transformed.has(other.kind) ? [other, one] : [one, other])

const edits: Readonly<Record<string, Edit>> = {
  none: (before) => before,
  optional: toMode("optional"),
  optionalKey: toMode("optionalKey"),
  default: toMode("withDecodingDefault"),
  defaultKey: toMode("withDecodingDefaultKey"),
  nullable: wrap("NullOr"),
  Option: wrap("Option", "OptionFromNullOr"),
  array: wrap("Array"),
  union: (before, dice) => before.kind !== "field" && unionOf(before, leaf(dice)),
  // The binary format always rejects this union.
  "untagged members added": (before) =>
    before.kind === "Struct" &&
    part("Union", [...["x", "y"].map((name) => part("Struct", [field(name, part("String"), "")])), before]),
  "member added": change("Union", ({ of }, dice) => ({ of: [struct(dice, 1, "C"), ...of] })),
  "members reordered": change("Union", ({ of }) => ({ of: of.toReversed() })),
  "literal added": change("Literals", ({ literals = [] }, dice) => ({ literals: [dice.pick(["c", 0]), ...literals] })),
  "literals reordered": change("Literals", ({ literals = [] }) => ({ literals: literals.toReversed() })),
  "Int to Number": swap(["Int"], "Number"),
  "field added": change("Struct", ({ of }, dice) => ({
    of: [field("z", leaf(dice), dice.pick(["", "optional", "optionalKey", "withDecodingDefaultKey"])), ...of]
  })),
  "field removed": (before) =>
    before.kind === "Struct" && before.of.length > 1 && { ...before, of: before.of.slice(1) },
  "field renamed": change("field", () => ({ name: "y" })),
  "fields reordered": change("Struct", ({ of }) => ({ of: of.toReversed() })),
  tuple: change("Tuple", ({ of }, dice) =>
    dice.pick([
      { of: [...of, field("", leaf(dice), "optionalKey")] },
      { of: of.toReversed() },
      part("Array", of.slice(0, 1))
    ])
  ),
  record: ({ kind, of, tag }) => kind === "Struct" && tag === undefined && part("Record", of[0]?.of),
  class: change("Struct", () => ({ isClass: true })),
  Date: swap(["String", "Int", "DateFromString", "DateFromMillis"], "Date"),
  BigInt: swap(["Int", "String"], "BigInt"),
  Uint8Array: swap(["String"], "Uint8Array"),
  transformation: (before, dice) =>
    swap(["String"], "FiniteFromString", "DateFromString")(before, dice) ||
    swap(["Int"], "DateFromMillis", "FiniteFromString")(before, dice),
  width: swap(["Int", "Int32", "Uint32", "BigInt"], "Int32", "Uint32", "Int64")
}

interface Built extends Version {
  readonly part: Part
  readonly value: () => unknown
}

const prefixed = (prefix: string, { schema }: Built) =>
  Schema.Record(Schema.TemplateLiteral([prefix, Schema.String]), schema)

const fieldOf = (mode: Mode, { schema, value }: Built, dice: Dice): readonly [Plain, () => unknown] => {
  if (mode === "") return [schema, value]
  if (mode === "optionalKey") return [Schema.optionalKey(schema), value]
  if (mode === "optional") return [Schema.optional(schema), () => (dice.below(8) === 0 ? undefined : value())]
  const fallback = Effect.succeed(Schema.encodeSync(schema)(value()))
  return [
    mode === "withDecodingDefault"
      ? schema.pipe(Schema.withDecodingDefault(fallback))
      : schema.pipe(Schema.withDecodingDefaultKey(fallback)),
    value
  ]
}

/** Returns the schema of a part, and a function that makes one of its values. */
const schemaOf = (given: Part, parts: ReadonlyArray<Built>, dice: Dice): readonly [Plain, () => unknown] => {
  const { isClass, kind, literals = [], mode = "", tag } = given
  const [one, two] = parts as [Built, Built]
  const present = () => parts.filter((each) => each.part.mode?.startsWith("optional") !== true || dice.below(4) > 0)
  const entries = () => dice.some(0, 2, (index) => ["ab".charAt(index), one.value()] as const)
  switch (kind) {
    case "field":
      return fieldOf(mode, one, dice)
    case "Struct": {
      const fields: Record<string, Plain> = Object.fromEntries(parts.map((each) => [each.part.name, each.schema]))
      const schema = Schema.Struct(tag === undefined ? fields : { _tag: Schema.Literal(tag), ...fields })
      const value = (): Record<string, unknown> => ({
        ...(tag !== undefined && { _tag: tag }),
        ...Object.fromEntries(present().map((each) => [each.part.name, each.value()]))
      })
      if (isClass !== true) return [schema, value]
      const Thing = Schema.Class<object>("Thing")<Record<string, Plain>>(schema.fields)
      return [Thing, () => new Thing(value())]
    }
    case "Tree": {
      const Tree: Plain = Schema.Struct({ value: one.schema, children: Schema.Array(Schema.suspend(() => Tree)) })
      return [
        Tree,
        () => ({ value: one.value(), children: dice.some(0, 2, () => ({ value: one.value(), children: [] })) })
      ]
    }
    case "suspend":
      return [Schema.suspend(() => one.schema), one.value]
    case "Literals":
      return [Schema.Literals(literals), () => dice.pick(literals)]
    case "Array":
      return [Schema.Array(one.schema), () => dice.some(0, 3, one.value)]
    case "Record":
      return [Schema.Record(Schema.String, one.schema), () => Object.fromEntries(entries())]
    case "Records":
      return [
        Schema.StructWithRest(Schema.Struct({}), [prefixed("x-", one), prefixed("y-", two)]),
        () => ({ "x-a": one.value(), "y-a": two.value() })
      ]
    case "Map":
      return [Schema.ReadonlyMap(Schema.String, one.schema), () => new Map(entries())]
    case "Tuple":
      return [Schema.Tuple(parts.map(({ schema }) => schema)), () => present().map(({ value }) => value())]
    case "Union":
      return [
        parts.length === 1 ? one.schema : Schema.Union(parts.map(({ schema }) => schema)),
        () => dice.pick(parts).value()
      ]
    case "NullOr":
      return [Schema.NullOr(one.schema), () => (dice.below(4) > 0 ? one.value() : null)]
    case "Option":
    case "OptionFromNullOr":
      return [
        kind === "Option" ? Schema.Option(one.schema) : Schema.OptionFromNullOr(one.schema),
        () => (dice.below(4) > 0 ? Option.some(one.value()) : Option.none())
      ]
    default:
      return [leaves[kind][0], () => dice.pick<unknown>(leaves[kind][1])]
  }
}

const build = (given: Part, dice: Dice): Built => {
  const parts = given.of.map((each) => build(each, dice))
  const [schema, value] = schemaOf(given, parts, dice)
  const { isClass, kind, literals, mode, name, tag = "" } = given
  const label = kind === "field" ? `${name}:${mode}` : (isClass === true ? "Class" : kind) + tag
  const inner = literals?.join("|") ?? parts.map(({ text }) => text).join(", ")
  return { part: given, schema, value, text: inner === "" ? label : `${label}(${inner})` }
}

const flatten = (root: Part): ReadonlyArray<Part> => [root, ...root.of.flatMap(flatten)]

/** The number of seeds in a row that try every edit once. */
export const editCount: number = Object.keys(edits).length

/** Returns both directions between a random schema and an edit of it, with two values each. */
export const pairOf = (seed: number): ReadonlyArray<Trial> => {
  const dice = new Dice(seed)
  const [edit, apply] = Object.entries(edits)[seed % editCount] as [string, Edit]
  for (;;) {
    const root = dice.below(5) > 0 ? struct(dice, 3) : anyType(dice, 2)
    const places = flatten(root).filter((each) => apply(each, dice) !== false)
    if (places.length === 0) continue
    const place = dice.pick(places)
    const edited = (each: Part): Part => (each === place && apply(each, dice)) || { ...each, of: each.of.map(edited) }
    const [before, after] = [build(root, dice), build(edited(root), dice)]
    const trial = (writer: Built, reader: Built): Trial => ({
      seed,
      edit,
      writer,
      reader,
      values: [writer.value(), writer.value()]
    })
    return [trial(before, after), trial(after, before)]
  }
}

/** Returns a union without tags. Its members are often objects, which a record or a struct could take for its own values. */
const looseUnion = (dice: Dice, depth: number): Part => {
  const member = (): Part =>
    dice.pick([
      () => part("Record", [part(dice.pick(["Unknown", "Int"]))]),
      () => part("Struct", [field("a", leaf(dice), "optionalKey")]),
      () => part(dice.pick(["Date", "Uint8Array", "Unknown"])),
      () => part(dice.pick(["Option", "Array"]), [leaf(dice)]),
      () => struct(dice, 1, dice.pick(["A", "B"])),
      () => part(dice.pick(["NullOr", "suspend"]), [depth > 0 ? looseUnion(dice, depth - 1) : member()]),
      () => anyType(dice, 1)
    ])()
  return part("Union", dice.some(1, 3, member))
}

/** Returns both directions between a struct with a random field, and the same struct with one more optional field. */
export const grownPairOf = (seed: number): ReadonlyArray<Trial> => {
  const dice = new Dice(seed)
  const kept = field("a", seed % 2 === 0 ? looseUnion(dice, 1) : anyType(dice, 3), "")
  const before = build(part("Struct", [kept]), dice)
  const after = build(part("Struct", [kept, field("z", leaf(dice), dice.pick(["optional", "optionalKey"]))]), dice)
  const common = { seed, edit: "optional field added", values: dice.some(3, 3, before.value) }
  return [
    { ...common, writer: before, reader: after },
    { ...common, writer: after, reader: before }
  ]
}

/** Whether `SchemaBinary` can represent both schemas. If not, calls fail even between equal ones. */
export const fitsBinary = ({ reader, writer }: Trial): boolean => {
  try {
    for (const { schema } of [reader, writer]) SchemaBinary.toCodec(schema)
    return true
  } catch {
    return false
  }
}
