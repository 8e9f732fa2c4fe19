import { type Parsed, parsed, refused, utf8Length } from "../../protocol/wire/bytes.ts"
import { isKey, maxKeyLength, maxMessageBytes, measure, type Value } from "./entries.ts"

/** The size of a message's head, which is `session u32 · from u48 · to u48`. */
const headBytes = 16

/** An update of a node's map from version `from` to version `to`. If `from` is 0, it contains the whole map. */
export interface Message {
  readonly session: number
  readonly from: number
  readonly to: number
  /** The new value of each key, or `undefined` if it is removed. */
  readonly changes: ReadonlyMap<string, Value<unknown> | undefined>
}

/** Encodes a message: its head, and `[[key, value, …], [removed key, …]]` as JSON. */
export const encodeMessage = ({ changes, from, session, to }: Message): Uint8Array => {
  const set: Array<string> = []
  const removed: Array<string> = []
  for (const [key, value] of changes) {
    if (value === undefined) removed.push(key)
    else set.push(JSON.stringify(key), value.json)
  }
  const json = `[[${set.join()}]${removed.length === 0 ? "" : `,${JSON.stringify(removed)}`}]`
  const bytes = Buffer.allocUnsafe(headBytes + utf8Length(json))
  bytes.writeUInt32BE(session, 0)
  bytes.writeUIntBE(from, 4, 6)
  bytes.writeUIntBE(to, 10, 6)
  bytes.write(json, headBytes)
  return bytes
}

const decoder = new TextDecoder("utf-8", { fatal: true })

/** Reads the JSON of a message. Throws if it is invalid, or nested too deeply. */
const readChanges = (json: string): Message["changes"] | string => {
  const lists: unknown = JSON.parse(json)
  const [set, removed = [], more]: ReadonlyArray<unknown> = Array.isArray(lists) ? lists : []
  if (!Array.isArray(set) || set.length % 2 !== 0 || !Array.isArray(removed) || more !== undefined) {
    return "expected a list of keys and values, and a list of removed keys"
  }
  const changes = new Map<string, Value<unknown> | undefined>()
  const isNew = (key: unknown): key is string => isKey(key) && !changes.has(key)
  const wrongKey = `expected unique keys of 1 to ${maxKeyLength} characters`
  for (let index = 0; index < set.length; index += 2) {
    const key: unknown = set[index]
    if (!isNew(key)) return wrongKey
    const value = measure<unknown>(key, JSON.stringify(set[index + 1]), set[index + 1])
    if (typeof value === "string") return value
    changes.set(key, value)
  }
  for (const key of removed) {
    if (!isNew(key)) return wrongKey
    changes.set(key, undefined)
  }
  return changes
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
    const changes = readChanges(decoder.decode(bytes.subarray(headBytes)))
    return typeof changes === "string" ? refused(changes) : parsed({ session: head.readUInt32BE(0), from, to, changes })
  } catch {
    return refused("a message is not valid UTF-8 encoded JSON, or is nested too deeply")
  }
}
