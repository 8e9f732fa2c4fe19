/** The shapes that this process knows, by ID. All copies of this package share them, because a node confirms them as a whole. */
import { createHash } from "node:crypto"

export const idLength = 8

export interface Shape {
  readonly deflated: Uint8Array
  /** Whether its values contain other values with shapes. This is only known of the shapes of this process. */
  readonly hasNested: boolean
}

interface Store {
  /** The shapes that are never removed: those of the app's schemas, and the first ones that members have sent. */
  readonly kept: Map<string, Shape>
  /** The latest of the other shapes. Members have to send them with each message. */
  readonly recent: Map<string, Shape>
  keptBytes: number
  recentBytes: number
}

/** The limit for the shapes of members in each of the two maps, in bytes. */
const maxBytes = 2 << 20
/** An estimate of the memory that an entry needs besides the shape itself, in bytes. */
const overhead = 512

const key = Symbol.for("@gc/rpc/shapes")
const store: Store = ((globalThis as { [key]?: Store })[key] ??= {
  kept: new Map(),
  recent: new Map(),
  keptBytes: 0,
  recentBytes: 0
})

/** Returns the ID of a shape, with one character for each byte. */
const idOf = (deflated: Uint8Array): string =>
  createHash("sha256").update(deflated).digest().toString("latin1", 0, idLength)

export const keptShape = (id: string): Shape | undefined => store.kept.get(id)

export const findShape = (id: string): Shape | undefined => store.kept.get(id) ?? store.recent.get(id)

/** Adds the shape of one of the app's schemas, and returns its ID. */
export const addOwnShape = (shape: Shape): string => {
  const id = idOf(shape.deflated)
  store.kept.set(id, shape)
  return id
}

/** Adds a copy of a shape that a member has sent, unless the ID is wrong. */
export const addMemberShape = (id: string, deflated: Uint8Array): void => {
  if (findShape(id) !== undefined || idOf(deflated) !== id) return
  const shape = { deflated: new Uint8Array(deflated), hasNested: false }
  const bytes = deflated.length + overhead
  if (store.keptBytes + bytes <= maxBytes) {
    store.keptBytes += bytes
    return void store.kept.set(id, shape)
  }
  store.recentBytes += bytes
  for (const [oldest, each] of store.recent.set(id, shape)) {
    if (store.recentBytes <= maxBytes) break
    store.recent.delete(oldest)
    store.recentBytes -= each.deflated.length + overhead
  }
}
