/**
 * Judges what has arrived by the manual's promise: the receiver gets the value that was sent, as its own schema reads
 * it, or what the JSON codecs would give it, or an error.
 */
import * as Option from "effect/Option"
import * as Schema from "effect/Schema"
import { fitsBinary, type Trial } from "./pairs.ts"

/** Returns a text for comparing values. It ignores classes, the order of keys, and keys whose value is `undefined`. */
export const show = (value: unknown): string => {
  if (typeof value === "string") return JSON.stringify(value)
  if (typeof value !== "object" || value === null) return typeof value === "bigint" ? `${value}n` : String(value)
  if (value instanceof Date || value instanceof URL) return `<${value.toJSON()}>`
  if (value instanceof Uint8Array) return `<${value.join()}>`
  if (Option.isOption(value)) return `${value._tag}(${show(Option.getOrUndefined(value))})`
  if (value instanceof Map) return `Map${show([...value])}`
  if (Array.isArray(value)) return `[${value.map(show).join()}]`
  const fields = Object.entries(value).filter(([, each]) => each !== undefined)
  return `{${fields
    .map(([key, each]) => `${key}:${show(each)}`)
    .toSorted()
    .join()}}`
}

/** What `show` returns for a value that has arrived, or `null` after an error or a skipped message. */
export type Arrival = string | null

export const arrivalOf = (carry: () => unknown): Arrival => {
  try {
    return show(carry())
  } catch {
    return null
  }
}

const throughJson = ({ reader, writer }: Trial, value: unknown): Arrival =>
  arrivalOf(() => {
    const json = JSON.stringify(Schema.encodeSync(Schema.toCodecJson(writer.schema))(value))
    return Schema.decodeSync(Schema.toCodecJson(reader.schema))(JSON.parse(json))
  })

/**
 * An error is `needless` if the JSON codecs would have delivered a value. An arrival is `stray` if it has run a transformation or a
 * check of a union's member that wasn't sent.
 */
export const verdicts = ["right", "error", "needless", "wrong", "stray"] as const

type Verdict = (typeof verdicts)[number]

/** Leaves out the fields that are `undefined`. That is still the same value, but the reader's default now applies to them. */
const withoutUndefined = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(withoutUndefined)
  if (typeof value !== "object" || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, each]) => (each === undefined ? [] : [[key, withoutUndefined(each)]]))
  )
}

const readBy = ({ reader }: Trial, encoded: unknown): Arrival =>
  arrivalOf(() => Schema.decodeSync(reader.schema)(encoded))

const isBinary = (carrier: string): boolean => !/channel|topic|presence|Procedures/.test(carrier)

/** Whether a member such as `Schema.Any` takes a part of the value that JSON would change, which its sender has to refuse. */
const isLostInJson = (trial: Trial, value: unknown): boolean => {
  const { writer } = trial
  // The codec itself copies the fields of an `ObjectKeyword`.
  let isLost = writer.text.includes("ObjectKeyword") && throughJson({ ...trial, reader: writer }, value) !== show(value)
  JSON.stringify(Schema.encodeSync(Schema.toCodecJson(writer.schema))(value), (_, part: unknown) => {
    isLost ||= part instanceof Uint8Array || part instanceof Map || part === Infinity || part === -Infinity
    return part
  })
  return isLost
}

/**
 * Whether an error would be needless. The JSON codecs take `null` and `undefined` for each other, which a channel needn't.
 * It leaves out a field that is `undefined`, so a reader that requires the field is right to fail.
 */
export const mustArrive = (carrier: string, trial: Trial, value: unknown): boolean => {
  const [encoded, expected] = [Schema.encodeSync(trial.writer.schema)(value), throughJson(trial, value)]
  if (expected === null || isLostInJson(trial, value) || (isBinary(carrier) && !fitsBinary(trial))) return false
  return !(
    carrier.includes("channel") &&
    (show(encoded) + expected).includes("null") &&
    [encoded, withoutUndefined(encoded)].some((each) => readBy(trial, each) === null)
  )
}

const verdictOf = (carrier: string, trial: Trial, value: unknown, arrival: Arrival): Verdict => {
  if (arrival === null) return mustArrive(carrier, trial, value) ? "needless" : "error"
  if (arrival === show(value)) return "right"
  if ([value, withoutUndefined(value)].some((each) => throughJson(trial, each) === arrival)) return "right"
  const encoded = Schema.encodeSync(trial.writer.schema)(value)
  return [encoded, withoutUndefined(encoded)].some((each) => readBy(trial, each) === arrival) ? "right" : "wrong"
}

/**
 * Judges an arrival after a safe change, which has to be what one of the two versions delivers to itself. Those differ
 * only if a union is ambiguous, because `SchemaBinary` lets Schema choose the member for some schemas and not for others.
 */
export const strictVerdictOf = (arrival: Arrival, withinVersions: ReadonlyArray<Arrival>): Verdict => {
  const isUnchanged = withinVersions.includes(arrival)
  if (arrival === null) return isUnchanged ? "error" : "needless"
  return isUnchanged ? "right" : "wrong"
}

export interface Results {
  readonly counts: Record<string, Record<Verdict, number>>
  /** A description of each wrong value, needless error and stray arrival. */
  readonly faults: Array<string>
}

export const noResults = (): Results => ({ counts: {}, faults: [] })

export const countsOf = ({ counts }: Results, carrier: string): Record<Verdict, number> =>
  (counts[carrier] ??= { right: 0, error: 0, needless: 0, wrong: 0, stray: 0 })

/** Counts an arrival, and describes it if it is a fault. */
export const judge = (
  results: Results,
  carrier: string,
  trial: Trial,
  value: unknown,
  arrival: Arrival,
  verdict: Verdict = verdictOf(carrier, trial, value, arrival)
): void => {
  countsOf(results, carrier)[verdict]++
  if (verdict === "right" || verdict === "error") return
  const { edit, reader, seed, writer } = trial
  const lines = [
    `${verdict} with ${carrier}, seed ${seed} (${edit})`,
    `writer:  ${writer.text}`,
    `reader:  ${reader.text}`,
    `sent:    ${show(value)}`,
    `arrived: ${arrival ?? "an error"}`,
    `JSON:    ${throughJson(trial, value) ?? "an error"}`
  ]
  results.faults.push(lines.join("\n  "))
}
