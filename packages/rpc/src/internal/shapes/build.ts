/** Builds a schema from a shape. `SchemaBinary` gives it the same bytes as the schema that the shape describes. */
import * as SchemaBinary from "effect/encoding/SchemaBinary"
import * as Schema from "effect/Schema"
import * as SchemaTransformation from "effect/SchemaTransformation"
import type { Description, Plain, Type } from "./describe.ts"
import { reject } from "./parse.ts"

const leaves: Readonly<Record<string, Plain>> = {
  bigint: Schema.BigInt,
  boolean: Schema.Boolean,
  bytes: Schema.Uint8Array,
  date: Schema.Date,
  decimal: Schema.BigDecimal,
  duration: Schema.Duration,
  i32: SchemaBinary.int32,
  i64: SchemaBinary.int64,
  instant: Schema.DateTimeUtc,
  integer: Schema.Int,
  json: Schema.Json,
  never: Schema.Never,
  null: Schema.Null,
  number: Schema.Number,
  string: Schema.String,
  symbol: Schema.Symbol,
  u32: SchemaBinary.uint32,
  u64: SchemaBinary.uint64,
  undefined: Schema.Undefined,
  zonedTime: Schema.DateTimeZoned
}

const text = Schema.decodeUnknownSync(Schema.String)
const names = Schema.decodeUnknownSync(Schema.Array(Schema.String))
const literal = Schema.decodeUnknownSync(Schema.Union([Schema.String, Schema.Finite, Schema.Boolean]))

/** Returns a test for keys that consist of these pieces, with any text between them. It never has to backtrack. */
const matcherOf =
  ([first = "", ...rest]: ReadonlyArray<string>) =>
  (key: string): boolean => {
    let at = key.startsWith(first) ? first.length : Infinity
    for (const piece of rest.slice(0, -1))
      at = (key.includes(piece, at) ? Math.max(at, key.indexOf(piece, at)) : Infinity) + piece.length
    const last = rest.at(-1)
    return last === undefined ? at === key.length : key.endsWith(last) && at <= key.length - last.length
  }

/** The limit for the total length of the symbols in shapes, because a registered symbol is never freed. */
const maxSymbolLength = 65_536
const symbols = new Set<string>()
let symbolLength = 0

const symbolOf = (key: string): symbol => {
  if (!symbols.has(key)) {
    if (symbolLength + key.length >= maxSymbolLength) reject("has too many symbols")
    symbolLength += key.length + 1
    symbols.add(key)
  }
  return Symbol.for(key)
}

/** The limit for the total text of the shared lists, in characters. Schemas keep the lists that they already have. */
const maxListLength = 262_144
const lists = new Map<string, Plain>()
let listLength = 0

/** Returns a union of literals. Many shapes repeat a list such as that of all countries, and a copy would be most of their memory. */
const sharedList = (values: ReadonlyArray<unknown>): Plain => {
  const key = JSON.stringify(values)
  const known = lists.get(key)
  if (known !== undefined) return known
  if ((listLength += key.length) > maxListLength) {
    lists.clear()
    listLength = key.length
  }
  const list = Schema.Literals(values.map((value) => literal(value)))
  lists.set(key, list)
  return list
}

interface Options {
  /** Encoding passes each nested value through this function. */
  readonly onNested?: (bytes: Uint8Array) => Uint8Array
  /** With `"declared"`, JSON stays ahead of a later struct without tags in its union, which would drop its other fields. */
  readonly jsonOrder?: "last" | "declared"
}

/**
 * Returns a schema without the app's checks and transformations.
 * The rules of index signatures that only have names are looked up in `keyRules`.
 */
export const build = (
  types: ReadonlyArray<Type>,
  keyRules: Description["keyRules"],
  { jsonOrder = "last", onNested = (bytes) => bytes }: Options = {}
): Plain => {
  const built: Array<Plain> = []
  const at = (index = -1): Plain => (built[index] ??= make(types[index] ?? reject("refers to a missing type")))

  const isList = (parts: ReadonlyArray<number>): boolean => parts.every((part) => types[part]?.[0] === "literal")

  /** Returns when `SchemaBinary` tries a member of a union: those with tags first, and those that accept any object last. */
  const rankOf = (index: number): number => {
    const [kind, parts = []] = types[index] ?? []
    if (kind === "json") return jsonOrder === "last" ? 3 : 2
    if (kind !== "struct") return 1
    return parts.some((part) => /literal$/i.test(types[part]?.[0] ?? "")) ? 0 : 2
  }

  /**
   * Puts all members, including those of inner unions, in that order. Schema takes the first member that accepts a value,
   * so a struct without tags could otherwise turn bytes, a date or another struct into one of its own values.
   */
  const union = (parts: ReadonlyArray<number>): Plain => {
    const members: Array<number> = []
    const seen = new Set<number>()
    const add = (index: number): void => {
      if (seen.has(index)) return
      seen.add(index)
      const [kind, inner = []] = types[index] ?? []
      if (kind === "lazy" || (kind === "union" && !isList(inner))) inner.forEach(add)
      else members.push(index)
    }
    parts.forEach(add)
    const ordered = (): Plain => Schema.Union(members.toSorted((one, other) => rankOf(one) - rankOf(other)).map(at))
    // The members become lazy together. Making each one lazy would hide its tag, so that Schema had to try them all.
    return [...seen].some((index) => types[index]?.[0] === "lazy") ? Schema.Union([Schema.suspend(ordered)]) : ordered()
  }

  const struct = (parts: ReadonlyArray<number>, fields: ReadonlyArray<string>): Plain => {
    const declared = Schema.Struct(Object.fromEntries(fields.map((name, index) => [name, at(parts[index])])))
    const others = parts.slice(fields.length)
    const rules = others.map((part) => {
      const rule = types[part]?.[2]
      return typeof rule === "string" ? keyRules.get(rule) : matcherOf(names(rule))
    })
    // The sender has only written keys that one of its signatures accepts, so the last needs no rule.
    if (rules.slice(0, -1).includes(undefined)) reject("has rules for its keys that this node doesn't know")
    const records = rules.map((rule, index) => {
      const accepts = rule ?? ((key: string) => !rules.some((other) => other?.(key)))
      const isOther = (key: string) => !Object.hasOwn(declared.fields, key) && accepts(key)
      return Schema.Record(Schema.String.check(Schema.makeFilter(isOther)), at(others[index]))
    })
    return records.length === 0 ? declared : Schema.StructWithRest(declared, records)
  }

  const make = ([kind, parts = [], detail]: Type): Plain => {
    const [first, second, third] = parts
    switch (kind) {
      case "literal":
        return Schema.Literal(literal(detail))
      case "bigintLiteral":
        return Schema.Literal(BigInt(text(detail)))
      case "symbolLiteral":
        return Schema.UniqueSymbol(symbolOf(text(detail)))
      case "lazy":
        return Schema.suspend(() => at(first))
      case "optional":
        return Schema.optionalKey(at(first))
      case "others":
        return at(first)
      case "option":
        return Schema.Option(at(first))
      case "result":
        return Schema.Result(at(first), at(second))
      case "exit":
        return Schema.Exit(at(first), at(second), at(third))
      case "cause":
        return Schema.Cause(at(first), at(second))
      case "reason":
        return Schema.CauseReason(at(first), at(second))
      case "union":
        return isList(parts) ? sharedList(parts.map((part) => types[part]?.[2])) : union(parts)
      case "struct":
        return struct(parts, names(detail))
      case "array": {
        const elements = Schema.Tuple(parts.slice(0, Number(detail)).map(at))
        const [item, ...tail] = parts.slice(Number(detail)).map(at)
        return item === undefined ? elements : Schema.TupleWithRest(elements, [item, ...tail])
      }
      case "nested":
        return Schema.Uint8Array.pipe(
          Schema.decode(SchemaTransformation.transform({ decode: (bytes) => bytes, encode: onNested }))
        )
      default:
        return (Object.hasOwn(leaves, kind) && leaves[kind]) || reject("has a kind of type that this node doesn't know")
    }
  }
  return at(types.length - 1)
}
