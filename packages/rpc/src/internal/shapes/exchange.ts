/**
 * Gets the shapes of values to the members that read them (GC/1 section 11.5).
 *
 * A value only names its shape. The definition goes in front of each message that uses the shape, until the member has
 * confirmed that it will keep it for as long as its process runs. Confirmations travel with whatever goes back next.
 * A lost message therefore does no harm, and no call needs another round trip.
 */
import type { Calls } from "@gc/core/unstable/Calls"
import { endOfValue, idAt, isStampAt, stampLength, stamps, writeStamp } from "./stamps.ts"
import { maxShapeBytes } from "./parse.ts"
import { addMemberShape, keptShape, type Shape } from "./store.ts"

/** The size of an answer's frame without its payload, in bytes. A request's frame also has the name. */
export const frameOverhead = 14

/** The limit for the confirmations that wait for a message. A shape that gets none is simply sent again. */
const maxPending = 64

/** Returns the IDs of the shapes that a message uses. The chunks of one stream all have the same shape. */
const idsIn = (bytes: Uint8Array): ReadonlyArray<string> => {
  if (!isStampAt(stamps.value, bytes, 0)) return []
  const ids = [idAt(bytes, 0)]
  if (keptShape(ids[0] as string)?.hasNested !== true) return ids
  for (let at = bytes.indexOf(0, stampLength); at !== -1; at = bytes.indexOf(0, at + 1)) {
    const id = isStampAt(stamps.value, bytes, at) ? idAt(bytes, at) : undefined
    const shape = id === undefined ? undefined : keptShape(id)
    if (id === undefined || shape === undefined) continue
    if (!ids.includes(id)) ids.push(id)
    if (!shape.hasNested) at = endOfValue(bytes, at) - 1
  }
  return ids
}

/** What this node and one run of a member know about each other's shapes. */
export class Exchange {
  readonly instance: string | undefined
  /** The shapes that the member has confirmed. */
  readonly #confirmed = new Map<string, Shape>()
  /** The shapes that this node has yet to confirm. */
  readonly #pending = new Set<string>()

  constructor(instance?: string) {
    this.instance = instance
  }

  /** Puts definitions and confirmations in front of a message, as far as the result fits into `room` bytes. */
  send(message: Uint8Array, room: number): Uint8Array {
    // Between nodes that know each other's shapes, nearly every message ends here.
    if (
      this.#pending.size === 0 &&
      isStampAt(stamps.value, message, 0) &&
      this.#confirmed.get(idAt(message, 0))?.hasNested === false
    )
      return message
    const notes: Array<Uint8Array> = []
    let free = room - message.length
    for (const id of idsIn(message)) {
      const deflated = this.#confirmed.has(id) ? undefined : keptShape(id)?.deflated
      if (deflated === undefined || deflated.length > Math.min(maxShapeBytes, free - stampLength - 4)) continue
      const length = Buffer.alloc(4)
      length.writeUInt32BE(deflated.length)
      notes.push(writeStamp(stamps.definition, id), length, deflated)
      free -= stampLength + 4 + deflated.length
    }
    for (const id of this.#pending) {
      if ((free -= stampLength) < 0) break
      notes.push(writeStamp(stamps.confirmation, id))
      this.#pending.delete(id)
    }
    return notes.length === 0 ? message : Buffer.concat([...notes, message])
  }

  /** Reads the definitions and confirmations in front of a message, and returns the rest. A malformed one stays in the rest. */
  receive(message: Uint8Array): Uint8Array {
    let at = 0
    for (;;) {
      if (isStampAt(stamps.confirmation, message, at)) {
        const id = idAt(message, at)
        const shape = keptShape(id)
        if (shape !== undefined) this.#confirmed.set(id, shape)
        at += stampLength
        continue
      }
      const from = at + stampLength + 4
      if (!isStampAt(stamps.definition, message, at) || from > message.length) break
      const length = new DataView(message.buffer, message.byteOffset).getUint32(from - 4)
      if (length > maxShapeBytes || from + length > message.length) break
      const id = idAt(message, at)
      addMemberShape(id, message.subarray(from, (at = from + length)))
      if (keptShape(id) !== undefined && this.#pending.size < maxPending) this.#pending.add(id)
    }
    return at === 0 ? message : message.subarray(at)
  }
}

const exchangesOn = new WeakMap<Calls, Map<string, Exchange>>()

/** Returns the exchange with the current run of a member. All clients and servers of a node share it. */
export const exchangeWith = (calls: Calls, node: string): Exchange => {
  const exchanges = exchangesOn.getOrInsertComputed(calls, () => new Map())
  const instance = calls.instanceOf(node)
  const known = exchanges.get(node)
  if (known !== undefined && known.instance === instance) return known
  for (const [name, each] of exchanges) if (calls.instanceOf(name) !== each.instance) exchanges.delete(name)
  const exchange = new Exchange(instance)
  if (instance !== undefined) exchanges.set(node, exchange)
  return exchange
}
