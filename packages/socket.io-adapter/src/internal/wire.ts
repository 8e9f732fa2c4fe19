/**
 * The encoding of messages. Each has the length of its JSON (u32), the number of other parts (u32), the JSON, and the parts, each after
 * its length (u32). Several messages follow each other without separators. The format does not depend on the version of Node.
 */

/** A string, or bytes, that are sent without JSON. */
export type Part = string | Uint8Array

/** The bit in a part's length field that marks the part as a string instead of bytes. */
const textFlag = 0x8000_0000

const bufferOf = ({ buffer, byteOffset, length }: Uint8Array): Buffer => Buffer.from(buffer, byteOffset, length)

/** A message that is ready to be written. */
export interface Unwritten {
  readonly json: string
  readonly parts: ReadonlyArray<Part>
  /** The number of bytes, including all lengths. */
  readonly bytes: number
}

const lengthOf = (part: Part): number => (typeof part === "string" ? Buffer.byteLength(part) : part.length)

export const prepare = (message: unknown, parts: ReadonlyArray<Part> = []): Unwritten => {
  const json = JSON.stringify(message)
  const bytes = parts.reduce((sum, part) => sum + 4 + lengthOf(part), 8 + Buffer.byteLength(json))
  return { json, parts, bytes }
}

/** Encodes several messages. */
export const write = (messages: ReadonlyArray<Unwritten>): Buffer => {
  const into = Buffer.allocUnsafe(messages.reduce((sum, { bytes }) => sum + bytes, 0))
  let at = 0
  for (const { json, parts } of messages) {
    const length = into.write(json, at + 8)
    into.writeUInt32LE(length, at)
    into.writeUInt32LE(parts.length, at + 4)
    at += 8 + length
    for (const part of parts) {
      const isText = typeof part === "string"
      const written = isText ? into.write(part, at + 4) : (into.set(part, at + 4), part.length)
      into.writeUInt32LE(isText ? written + textFlag : written, at)
      at += 4 + written
    }
  }
  return into
}

export interface ReadMessage {
  readonly message: unknown
  readonly parts: ReadonlyArray<Part>
}

/** Decodes all messages. Throws if the last one is incomplete, or if one is nested too deeply. */
export const read = (given: Uint8Array): ReadonlyArray<ReadMessage> => {
  const bytes = bufferOf(given)
  const messages: Array<ReadMessage> = []
  let at = 0
  while (at < bytes.length) {
    const begin = at + 8
    const count = bytes.readUInt32LE(at + 4)
    at = begin + bytes.readUInt32LE(at)
    const message = JSON.parse(bytes.toString("utf8", begin, at)) as unknown
    // Check the depth, because socket.io walks some messages recursively. A short message cannot be
    // too deep, so it isn't checked.
    if (at - begin > 2 * maxDepth && !isWithin(message, maxDepth))
      throw new RangeError("the message is nested too deeply")
    const parts: Array<Part> = []
    while (parts.length < count) {
      const length = bytes.readUInt32LE(at)
      const from = at + 4
      at = from + (length % textFlag)
      const part = bytes.subarray(from, at)
      parts.push(length < textFlag ? part : part.toString())
    }
    messages.push({ message, parts })
  }
  if (at > bytes.length) throw new RangeError("the message is incomplete")
  return messages
}

type Path = ReadonlyArray<string>

const bytesOf = (value: object): Uint8Array | undefined => {
  if (ArrayBuffer.isView(value)) return new Uint8Array(value.buffer, value.byteOffset, value.byteLength)
  return value instanceof ArrayBuffer || value instanceof SharedArrayBuffer ? new Uint8Array(value) : undefined
}

/** Converts a part of an encoded packet. Throws for a Blob, which socket.io would send as garbage. */
export const partOf = (part: string | object): Part => {
  const bytes = typeof part === "string" ? part : bytesOf(part)
  if (bytes === undefined)
    throw new TypeError("cannot send a Blob; send its bytes instead, which you get from await blob.arrayBuffer()")
  return bytes
}

/** How deeply objects and arrays may be nested. A client chooses its values, and both this file and JSON walk them recursively. */
const maxDepth = 3_000

const isWithin = (value: unknown, levels: number): boolean => {
  if (typeof value !== "object" || value === null) return true
  if (levels === 0) return false
  for (const each of Object.values(value)) if (!isWithin(each, levels - 1)) return false
  return true
}

const objectOf = (names: ReadonlyArray<string>, values: ReadonlyArray<unknown>): object =>
  Object.fromEntries(names.map((name, index) => [name, values[index]]))

/**
 * The maximum number of bytes that encoding may add to a value. The encoding lists the full path of
 * every binary value, and repeats buffers that occur several times, so a client could otherwise
 * turn one megabyte into gigabytes.
 */
const maxAdded = 16 * 1024 * 1024

/** A message that exceeds `maxMessageSize` by less than this is left to the channel, whose error has its exact size. */
const margin = 1024 * 1024

/** Says that a value is certain to exceed `maxMessageSize`. */
export class TooLarge extends RangeError {}

/**
 * Judges each part of a value, apart from strings and bytes. It may throw, or return what to send `instead`. `hasToJson` says
 * whether the part is about to be replaced by the result of its `toJSON`.
 */
export type Screen = (
  part: unknown,
  hasToJson: boolean,
  path: ReadonlyArray<string | number>
) => { readonly instead: unknown } | undefined

/**
 * Removes all bytes from a value, and returns them with their paths. Throws if the value exceeds one of the limits above, and
 * `TooLarge` as soon as it has far more than `limit` bytes.
 */
export const takeBytes = (
  value: unknown,
  limit = Infinity,
  screen?: Screen
): { readonly rest: unknown; readonly paths: ReadonlyArray<Path>; readonly parts: ReadonlyArray<Uint8Array> } => {
  const paths: Array<Path> = []
  const parts: Array<Uint8Array> = []
  const taken = new Set<object>()
  const keys: Array<string | number> = []
  let added = 0
  let size = 0
  const count = (bytes: number): void => {
    if ((size += bytes) <= limit + margin) return
    throw new TooLarge(
      `cannot send a message of at least ${size} bytes, because maxMessageSize is ${limit}; split the message, or raise the option on every node`
    )
  }
  const take = (bytes: object): null => {
    const part = partOf(bytes) as Uint8Array
    const path = keys.map(String)
    added += path.reduce((sum, key) => sum + key.length + 3, taken.has(bytes) ? part.length : 0)
    if (added > maxAdded) {
      throw new RangeError("cannot send a value that refers to binary data so often; send the data as one buffer")
    }
    count(part.length)
    taken.add(bytes)
    paths.push(path)
    parts.push(part)
    return null
  }
  // Use only one stack frame per level of nesting, so that `maxDepth` is reached long before the
  // stack overflows.
  const visit = (at: unknown): unknown => {
    if (typeof at === "string") {
      count(at.length)
      return at
    }
    const isObject = typeof at === "object" && at !== null
    if (isObject && (bytesOf(at) !== undefined || at instanceof Blob)) return take(at)
    const hasToJson = isObject && "toJSON" in at && typeof at.toJSON === "function"
    const verdict = screen?.(at, hasToJson, keys)
    if (verdict !== undefined) return verdict.instead
    if (!isObject) return at
    if (hasToJson) return visit((at as { readonly toJSON: () => unknown }).toJSON())
    const depth = keys.length
    if (depth >= maxDepth) {
      throw new RangeError(`cannot send a value that is circular, or nested more than ${maxDepth} levels deep`)
    }
    const names = Array.isArray(at) ? undefined : Object.keys(at)
    const { length } = names ?? (at as ReadonlyArray<unknown>)
    count(names === undefined ? length + 1 : 2)
    const rests: Array<unknown> = []
    for (let index = 0; index < length; index++) {
      const key = names?.[index] ?? index
      keys[depth] = key
      const rest = visit(at[key as never])
      // JSON leaves out the name of a field that has no value.
      if (typeof key === "string" && rest !== undefined && typeof rest !== "function") count(key.length)
      rests.push(rest)
    }
    keys.length = depth
    return names === undefined ? rests : objectOf(names, rests)
  }
  return { rest: visit(value), paths, parts }
}

/** Whether the value that `read` returns can be sent. A BigInt, a circular object, and one with a getter that throws cannot. Its size doesn't count. */
export const isEncodable = (read: () => unknown, limit: number): boolean => {
  try {
    JSON.stringify(takeBytes(read(), limit).rest)
    return true
  } catch (error) {
    return error instanceof TooLarge
  }
}

/** Reverses `takeBytes`: puts each binary part back into the value, at its path. */
export const putBytes = (rest: unknown, paths: ReadonlyArray<Path>, parts: ReadonlyArray<Part>): void => {
  for (const [index, path] of paths.entries()) {
    const holder = path.slice(0, -1).reduce<unknown>((at, key) => {
      const below = typeof at === "object" && at !== null && Object.hasOwn(at, key)
      return below ? (at as Record<string, unknown>)[key] : undefined
    }, rest)
    const key = path.at(-1)
    if (typeof holder !== "object" || holder === null || key === undefined || !Object.hasOwn(holder, key)) continue
    ;(holder as Record<string, unknown>)[key] = parts[index]
  }
}
