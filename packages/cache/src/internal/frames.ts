/** The frames that the caches of two nodes exchange, as JSON. `leases.ts` explains what they are for. */
import { createHash } from "node:crypto"
import type { Invalidation } from "./keys.ts"

/** An invalidation of the cache with a name. */
type Item = readonly [name: string, key: string, isPrefix: boolean, isInDoubt: boolean, needsRecheck?: boolean]

interface Numbered {
  readonly number: number
  /** The number of the previous frame to this receiver, or 0 if there was none. */
  readonly after: number
}

/** Asks for an answer, once the receiver has forgotten the items. */
export interface Request extends Numbered {
  /** The time on the sender's clock. */
  readonly at: number
  /** The digest of the sender's roster. */
  readonly digest: string
  readonly items: ReadonlyArray<Item>
  /** The IDs of the receiver's peers that a write of the sender has not reached. */
  readonly missed: string
  /** Whether the sender is leaving, and all its writes have ended. */
  readonly hasFinished: boolean
}

/** Acknowledges a request, and grants a lease. */
export interface Answer extends Numbered {
  /** The `number` and the `at` of the request. */
  readonly request: number
  readonly at: number
  /** How long the lease lasts from `at`, in milliseconds. */
  readonly lease: number
  /** The sender's roster, which is empty if it has the digest of the request. */
  readonly roster: string
  /** The pause of the receiver after which the sender may stop waiting for it, in milliseconds. */
  readonly toleratedPause: number
}

/** A node's ID is the start of its instance. A list of IDs has no separators. */
const idLength = 8

const idPattern = new RegExp(`.{${idLength}}`, "g")

export const idOf = (instance: string): string => instance.slice(0, idLength)

export const idsIn = (list: string): ReadonlyArray<string> => list.match(idPattern) ?? []

export const digestOf = (roster: string): string => createHash("sha256").update(roster).digest("base64").slice(0, 11)

/** An upper bound on the size of a frame without its items and IDs, in bytes. */
export const headBytes = 128

/** Encodes the items of a write, once for all receivers, as lists of at most `room` bytes. A key that doesn't fit stands for all keys. */
export const encodeItems = (
  writes: ReadonlyArray<readonly [name: string, invalidations: ReadonlyArray<Invalidation>]>,
  room: number
): ReadonlyArray<string> => {
  const lists: Array<Array<string>> = []
  let left = 0
  for (const [name, invalidations] of writes) {
    for (const { isInDoubt, isPrefix, key, needsRecheck } of invalidations) {
      const whole = key.length < room ? JSON.stringify([name, key, isPrefix, isInDoubt, needsRecheck]) : undefined
      const fits = whole !== undefined && Buffer.byteLength(whole) < room
      const text = fits ? whole : JSON.stringify([name, "", true, isInDoubt, needsRecheck])
      const bytes = Buffer.byteLength(text) + 1
      if (bytes > left) {
        lists.push([])
        left = room
      }
      lists.at(-1)?.push(text)
      left -= bytes
    }
  }
  return lists.map((list) => list.join())
}

/** `items` comes from `encodeItems`. */
export const encodeRequest = (request: Omit<Request, "items"> & { readonly items: string }): string =>
  `[0,${request.number},${request.after},${request.at},"${request.digest}",[${request.items}],${JSON.stringify(request.missed)},${request.hasFinished}]`

export const encodeAnswer = ({ after, at, lease, number, request, roster, toleratedPause }: Answer): string =>
  JSON.stringify([1, number, after, at, request, lease, roster, toleratedPause])

const isNumber = (value: unknown): value is number => Number.isFinite(value)

const isItem = (item: unknown): item is Item =>
  Array.isArray(item) && typeof item[0] === "string" && typeof item[1] === "string"

const parse = (text: string): unknown => {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** Returns `undefined` if the frame is malformed. Further elements are left to later releases. */
export const decodeFrame = (text: string): Request | Answer | undefined => {
  const frame = parse(text)
  if (!Array.isArray(frame)) return undefined
  const [kind, number, after, at, fifth, sixth, ids, eighth] = frame as Array<unknown>
  if (!isNumber(number) || !isNumber(after) || !isNumber(at) || typeof ids !== "string") return undefined
  if (kind === 0 && typeof fifth === "string" && Array.isArray(sixth) && sixth.every(isItem))
    return { number, after, at, digest: fifth, items: sixth, missed: ids, hasFinished: eighth === true }
  if (kind === 1 && isNumber(fifth) && isNumber(sixth) && isNumber(eighth))
    return { number, after, at, request: fifth, lease: sixth, roster: ids, toleratedPause: eighth }
  return undefined
}
