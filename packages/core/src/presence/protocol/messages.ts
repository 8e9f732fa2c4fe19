import { type Parsed, parsed, refused, utf8Length } from "../../protocol/wire/bytes.ts"
import { isKey, mapOverhead, maxKeyLength, maxMessageBytes, measureEntry, quote, type Value } from "./entries.ts"
import { idOf } from "./groups.ts"

/** The size of a message's head, which is `session u32 · from u48 · to u48`. */
const headBytes = 16

/** The size up to which a message is filled, in bytes. The rest is for its list of removed keys and its place. */
export const partRoom = maxMessageBytes - 32

/** The maximum number of messages for one update. The largest map needs this many, because no entry is split. */
export const maxParts = 17

/**
 * An update of a node's map from version `from` to version `to`, or a part of one. If `from` is 0, the update contains
 * the whole map.
 */
export interface Message {
  readonly session: number
  readonly from: number
  readonly to: number
  /** The new value for each ID, or `undefined` if it is removed. */
  readonly changes: ReadonlyMap<string, Value<unknown> | undefined>
  /** If the update consists of several messages, the index of this one, and their number. */
  readonly place?: readonly [index: number, count: number]
}

/** A message that is about to be encoded. Its changes are read more than once. */
type Outgoing = Omit<Message, "changes"> & { readonly changes: Iterable<readonly [string, Value<unknown> | undefined]> }

/**
 * Encodes a message: its head, and `[[key, value, …], [removed key, …], [index, count]]` as JSON. A key in a group is
 * written as `[group, key]`.
 */
export const encodeMessage = ({ changes, from, place, session, to }: Outgoing): Uint8Array => {
  const set: Array<string> = []
  const removed: Array<string> = []
  for (const [id, value] of changes) {
    if (value === undefined) removed.push(quote(id))
    else set.push(quote(id), value.json)
  }
  const end = place === undefined ? "" : `,${JSON.stringify(place)}`
  const json = `[[${set.join()}]${removed.length === 0 && end === "" ? "" : `,[${removed.join()}]`}${end}]`
  const bytes = Buffer.allocUnsafe(headBytes + utf8Length(json))
  bytes.writeUInt32BE(session, 0)
  bytes.writeUIntBE(from, 4, 6)
  bytes.writeUIntBE(to, 10, 6)
  bytes.write(json, headBytes)
  return bytes
}

/** Encodes an update as one message, or as several if it is too large for one. */
export const encodeUpdate = (update: Outgoing): ReadonlyArray<Uint8Array> => {
  /** The number of changes in each message. */
  const lengths: Array<number> = []
  let length = 0
  let bytes = mapOverhead
  for (const [id, value] of update.changes) {
    const more = value?.bytes ?? utf8Length(quote(id)) + 1
    if (bytes + more > partRoom) {
      lengths.push(length)
      length = 0
      bytes = mapOverhead
    }
    length++
    bytes += more
  }
  if (lengths.length === 0) return [encodeMessage(update)]
  const rest = [...update.changes]
  return [...lengths, length].map((each, index, all) =>
    encodeMessage({ ...update, changes: rest.splice(0, each), place: [index, all.length] })
  )
}

const isPlace = (place: unknown): place is NonNullable<Message["place"]> => {
  if (!Array.isArray(place) || place.length !== 2 || !place.every(Number.isInteger)) return false
  const [index, count] = place as [number, number]
  return index >= 0 && index < count && count <= maxParts
}

const decoder = new TextDecoder("utf-8", { fatal: true })

/** Returns the ID for a `key` or a `[group, key]` in a message, or `undefined` if it is neither. */
const readId = (name: unknown): string | undefined => {
  if (isKey(name)) return idOf(undefined, name)
  const [group, key, more]: ReadonlyArray<unknown> = Array.isArray(name) ? name : []
  return typeof group === "string" && isKey(key) && more === undefined ? idOf(group, key) : undefined
}

/** Reads the JSON of a message. Throws if it is invalid, or nested too deeply. */
const readBody = (json: string): Pick<Message, "changes" | "place"> | string => {
  const lists: unknown = JSON.parse(json)
  const [set, removed = [], place, more]: ReadonlyArray<unknown> = Array.isArray(lists) ? lists : []
  if (!Array.isArray(set) || set.length % 2 !== 0 || !Array.isArray(removed) || more !== undefined) {
    return "expected a list of keys and values, and a list of removed keys"
  }
  if (place !== undefined && !isPlace(place)) return `expected the index of a part, and a count of up to ${maxParts}`
  const changes = new Map<string, Value<unknown> | undefined>()
  const isNew = (id: string | undefined): id is string => id !== undefined && !changes.has(id)
  const wrongKey = `expected unique keys of 1 to ${maxKeyLength} characters`
  for (let index = 0; index < set.length; index += 2) {
    const id = readId(set[index])
    if (!isNew(id)) return wrongKey
    const value = measureEntry<unknown>(id, JSON.stringify(set[index + 1]), set[index + 1])
    if (typeof value === "string") return value
    changes.set(id, value)
  }
  for (const id of removed.map(readId)) {
    if (!isNew(id)) return wrongKey
    changes.set(id, undefined)
  }
  return place === undefined ? { changes } : { changes, place }
}

/** Decodes a message, and checks the limits of each entry. It keeps no reference to the bytes. */
export const decodeMessage = (bytes: Uint8Array): Parsed<Message> => {
  const { buffer, byteOffset, length } = bytes
  if (length < headBytes || length > maxMessageBytes) {
    return refused(`a message is ${length} bytes long, but must be between ${headBytes} and ${maxMessageBytes}`)
  }
  const head = Buffer.from(buffer, byteOffset, headBytes)
  const from = head.readUIntBE(4, 6)
  const to = head.readUIntBE(10, 6)
  if (to <= from) return refused(`a message goes from state ${from} to state ${to}, but must lead to a later state`)
  try {
    const body = readBody(decoder.decode(bytes.subarray(headBytes)))
    return typeof body === "string" ? refused(body) : parsed({ session: head.readUInt32BE(0), from, to, ...body })
  } catch {
    return refused("a message is not valid UTF-8 encoded JSON, or is nested too deeply")
  }
}
