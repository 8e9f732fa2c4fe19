/**
 * Generates unions that mix tagged structs with other members, and values that a call has to deliver exactly.
 *
 * Each tagged struct starts with a field whose value names that struct. If the field's transformation or check sees another
 * name, it is running for a member that wasn't sent. In a recursive union, such stray runs take exponential time.
 */
import * as Option from "effect/Option"
import * as Schema from "effect/Schema"
import * as SchemaTransformation from "effect/SchemaTransformation"
import { Dice } from "./dice.ts"
import type { Plain, Trial } from "./pairs.ts"

/** A type with one of its values. A type with a transformation also has plain JSON that resembles that value. */
type Sample = readonly [text: string, schema: Plain, value: unknown, lookalike?: unknown]

const json = { plain: [1] }
const catchAlls: ReadonlyArray<Sample> = [
  ["Unknown", Schema.Unknown, json],
  ["Any", Schema.Any, json],
  ["ObjectKeyword", Schema.ObjectKeyword, json]
]
const untransformed: ReadonlyArray<Sample> = [
  ["Int", Schema.Int, 250],
  ["Null", Schema.Null, null],
  ["Date", Schema.Date, new Date(7)],
  ["Uint8Array", Schema.Uint8Array, Uint8Array.of(7, 8)],
  ["Option", Schema.Option(Schema.BigInt), Option.some(250n)]
]
const map: Sample = ["Map", Schema.ReadonlyMap(Schema.String, Schema.Int), new Map([["a", 1]]), [["a", 1]]]
const transformed: ReadonlyArray<Sample> = [
  ["DateFromString", Schema.DateFromString, new Date(7), "2020-01-01"],
  ["URL", Schema.URL, new URL("https://example.com/a"), "https://example.com"],
  map
]

const wrappers: ReadonlyArray<readonly [text: string, wrap: (schema: Plain) => Plain]> = [
  ["", (schema) => schema],
  ["optional", Schema.optional],
  ["OrBoolean", (schema) => Schema.Union([Schema.Boolean, schema])]
]

interface Member {
  readonly text: string
  readonly schema: Plain
  /** Behind `Unknown`, a member with a transformation gets no values, so this returns the JSON that resembles one. */
  readonly value: (isBehindUnknown: boolean, depth: number) => unknown
}

const memberOf = ([text, schema, value, lookalike = value]: Sample): Member => ({
  text,
  schema,
  value: (isBehindUnknown) => (isBehindUnknown ? lookalike : value)
})

/** Returns a string that passes its values to `see`, from either a transformation or a check. */
const watched = (by: "transformation" | "check", see: (name: string) => string): Plain =>
  by === "check"
    ? Schema.String.check(Schema.makeFilter((name) => see(name) === name))
    : Schema.String.pipe(Schema.decode(SchemaTransformation.transform({ decode: see, encode: see })))

/** Returns a trial between equal schemas, and one in which the reader has to translate. Both report to `onStrayRun`. */
export const mixedPairOf = (seed: number, onStrayRun: () => void): ReadonlyArray<Trial> => {
  const dice = new Dice(seed)
  const hasTransformations = dice.below(2) === 0
  const by = hasTransformations ? dice.pick(["transformation", "check"]) : "check"
  const [wrapper, wrap] = dice.pick(wrappers)
  const left = wrap(Schema.suspend(() => union))

  const tagged = (tag: string): Member => {
    const name = watched(by, (seen) => {
      if (seen !== tag) onStrayRun()
      return seen
    })
    const body = memberOf(dice.pick(hasTransformations ? transformed : untransformed))
    const isRecursive = dice.below(2) === 0
    return {
      text: `Struct(name:${by}, ${isRecursive ? `left:${wrapper}(itself), ` : ""}tag:${tag}, body:${body.text})`,
      schema: Schema.Struct<Record<string, Plain>>({
        name,
        ...(isRecursive && { left }),
        tag: Schema.Literal(tag),
        body: body.schema
      }),
      value: (isBehindUnknown, depth) => ({
        name: tag,
        ...(isRecursive && { left: isBehindUnknown && hasTransformations ? json : valueOf(depth - 1) }),
        tag,
        body: body.value(isBehindUnknown, depth)
      })
    }
  }

  const samples = dice.shuffled(hasTransformations ? [...untransformed, map] : untransformed)
  const others = samples.slice(0, 1 + dice.below(2)).map(memberOf)
  const unknown = dice.some(0, 1, () => memberOf(dice.pick(catchAlls)))
  const members = dice.shuffled([...dice.some(1, 3, (index) => tagged("ABC".charAt(index))), ...others, ...unknown])
  const union: Plain = Schema.Union(members.map(({ schema }) => schema))
  const valueOf = (depth: number): unknown => {
    const member = dice.pick(depth > 0 ? members : others)
    const isBehindUnknown = unknown.some((each) => members.indexOf(each) < members.indexOf(member))
    return member.value(isBehindUnknown, depth)
  }

  const [a, text] = [wrap(union), `a:${wrapper}(Union(${members.map((each) => each.text).join(", ")}))`]
  const writer = { schema: Schema.Struct({ a }), text }
  const grown = { schema: Schema.Struct({ a, z: Schema.optionalKey(Schema.Int) }), text: `${text}, z:optionalKey(Int)` }
  const values = dice.some(3, 3, () => ({ a: valueOf(3) }))
  return [writer, grown].map((reader) => ({ seed, edit: "mixed union", writer, reader, values }))
}
