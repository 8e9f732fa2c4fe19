/**
 * Leaves out the fields of an answer that its schema doesn't list, so that they don't reach a caller who doesn't use the schema.
 *
 * The caller applies the schema again, so what travels has to be the schema's input, and not its result. A Standard Schema doesn't
 * say which fields it lists. We therefore keep the fields that also appear in its result, provided that the schema gives the same
 * result for them. If it doesn't, because it renames fields or makes up a value, we keep the fields that it reads.
 */
import { attempt, jsonWithin, lossOf, measure, peek } from "@gc/core/unstable/Safeguards"
import type { StandardSchema } from "../../Cluster.ts"
import { type Decoded, payloadOf, validate } from "../codecs.ts"

type Fields = Record<string, unknown>

const isObject = (value: unknown): value is Fields => typeof value === "object" && value !== null

/** Continues with a value immediately, or with the value of a promise. */
const after = <A, B>(value: A | Promise<A>, proceed: (value: A) => B | Promise<B>): B | Promise<B> =>
  value instanceof Promise ? value.then(proceed) : proceed(value)

const parse = (json: string): unknown => (json === "" ? undefined : JSON.parse(json))

/** Sets the fields of parsed JSON that `kept` lacks to `undefined`, which is quicker than deleting them. Returns whether there were any. */
const clearOthers = (value: unknown, kept: unknown): boolean => {
  if (!isObject(value)) return false
  const keptFields = isObject(kept) ? kept : {}
  let hasCleared = false
  if (Array.isArray(value)) {
    for (let at = 0; at < value.length; at++) if (clearOthers(value[at], keptFields[at])) hasCleared = true
    return hasCleared
  }
  for (const name in value) {
    if (!Object.hasOwn(keptFields, name)) {
      value[name] = undefined
      hasCleared = true
    } else if (clearOthers(value[name], keptFields[name])) hasCleared = true
  }
  return hasCleared
}

/** The names that code reads from any object, to find out what kind of value it is. */
const probes: ReadonlySet<string> = new Set(["then", "toJSON", "constructor"])

/** For each object of parsed JSON that a schema has looked into, the names that it has asked for. */
type Reads = Map<object, Set<string>>

/** Returns a copy of parsed JSON that records which of its fields are read. */
const watched = (value: unknown, reads: Reads): unknown => {
  if (!isObject(value)) return value
  if (Array.isArray(value)) return value.map((item) => watched(item, reads))
  const note = (name: string | symbol): string | symbol => {
    if (typeof name === "string" && (Object.hasOwn(value, name) || !probes.has(name)))
      reads.set(value, (reads.get(value) ?? new Set<string>()).add(name))
    return name
  }
  return new Proxy(Object.fromEntries(Object.entries(value).map(([name, part]) => [name, watched(part, reads)])), {
    get: (copy, name) => Reflect.get(copy, note(name)),
    has: (copy, name) => Reflect.has(copy, note(name))
  })
}

/** Returns parsed JSON with only the fields that were read. An object that nobody has looked into was passed on, and stays whole. */
const readOf = (value: unknown, reads: Reads): unknown => {
  if (Array.isArray(value)) return value.map((item) => readOf(item, reads))
  const names = isObject(value) ? reads.get(value) : undefined
  if (names === undefined) return value
  const fields = Object.entries(value as Fields).filter(([name]) => names.has(name))
  return Object.fromEntries(fields.map(([name, part]) => [name, readOf(part, reads)]))
}

const valueOf = (checked: Decoded<unknown>): unknown => {
  if ("value" in checked) return checked.value
  throw new Error(`it does not match the procedure's schema: ${checked.why}`)
}

const isPlain = (value: unknown): value is Fields => isObject(value) && value.constructor === Object

/** Compares plain objects and arrays part by part, and anything else by its JSON. It throws if JSON would lose a part. */
const isEqual = (one: unknown, other: unknown): boolean => {
  if (Object.is(one, other)) return true
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, at) => isEqual(item, other[at]))
  if (!isPlain(one) || !isPlain(other)) return jsonWithin(one, Infinity) === jsonWithin(other, Infinity)
  for (const name in one) if (!isEqual(one[name], other[name])) return false
  for (const name in other) if (!(name in one)) return false
  return true
}

/** Whether two results of a schema are certainly equal. We can't tell if JSON would lose a part of them, such as a private field. */
const isSame = (one: unknown, other: unknown): boolean => {
  try {
    return isEqual(one, other)
  } catch {
    return false
  }
}

const onlyRead = (json: string, schema: StandardSchema<unknown>): string | Promise<string> => {
  const whole = parse(json)
  const reads: Reads = new Map()
  return after(validate(schema, watched(whole, reads)), (checked) => {
    const result = valueOf(checked)
    // The fields that the schema has passed on to its result count as read too.
    attempt(() => measure(result, Infinity))
    return JSON.stringify(readOf(whole, reads))
  })
}

const strip = (json: string, schema: StandardSchema<unknown>): string | Promise<string> =>
  after(validate(schema, parse(json)), (checked) => {
    // Some schemas modify their input, so it is parsed again.
    const whole = parse(json)
    const kept = valueOf(checked)
    if (!clearOthers(whole, kept)) return json
    const shorter = JSON.stringify(whole)
    return after(validate(schema, parse(shorter)), (again) =>
      "value" in again && isSame(again.value, kept) ? shorter : onlyRead(json, schema)
    )
  })

/**
 * Strips a result that JSON would change, such as a row with a `Buffer`. A marker stands in for each such part, and `refusal` is
 * thrown unless the schema strips them all.
 */
const stripLossy = (
  result: unknown,
  schema: StandardSchema<unknown>,
  limit: number,
  refusal: unknown
): string | Promise<string> => {
  const marker = `lost ${Math.random()}`
  const refuse = (): never => {
    throw refusal
  }
  function mark(this: Fields, name: string, written: unknown): unknown {
    const given = this[name]
    const why = lossOf(given, typeof peek(given, "toJSON") === "function") ?? lossOf(written, false)
    return why === undefined && typeof written !== "bigint" ? written : marker
  }
  try {
    if (measure(result, limit).obstacle !== undefined) refuse()
    const stripped = after(strip(JSON.stringify(result, mark), schema), (json) =>
      json.includes(marker) ? refuse() : json
    )
    return stripped instanceof Promise ? stripped.catch(refuse) : stripped
  } catch {
    return refuse()
  }
}

/**
 * Returns the JSON of a result or an item, without the fields that the schema strips. It throws or rejects if the value can't be
 * sent, or doesn't match the schema, in which case we can't tell what to strip.
 */
export const strippedJson = (
  result: unknown,
  schema: StandardSchema<unknown>,
  limit: number
): string | Promise<string> => {
  let json: string
  try {
    json = payloadOf(result, limit)
  } catch (refusal) {
    return stripLossy(result, schema, limit, refusal)
  }
  return strip(json, schema)
}
