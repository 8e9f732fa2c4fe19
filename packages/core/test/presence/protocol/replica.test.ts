import { describe, expect, it } from "vitest"
import { isKey, mapOverhead, maxMapBytes, measureEntry, type Value } from "../../../src/presence/protocol/entries.ts"
import { encodeUpdate } from "../../../src/presence/protocol/messages.ts"
import { isPresenceName, metadataKeyOf } from "../../../src/presence/protocol/names.ts"
import { Published, sendInterval } from "../../../src/presence/protocol/published.ts"
import { Replica } from "../../../src/presence/protocol/replica.ts"

const makeReplica = () => {
  const replica = new Replica<unknown>(7, () => {})
  const read = (bytes: Uint8Array) => replica.read(bytes, (_, parsed) => parsed)
  /** Reads changes from this state to the next. A number is the length of a string, `undefined` removes the key. */
  const change = (from: number, lengths: Record<string, number | undefined>) => {
    const changes = Object.entries(lengths).map(([key, length]) => {
      const value = length === undefined ? undefined : measureEntry(key, JSON.stringify("x".repeat(length)), "")
      return [key, value as Value<string> | undefined] as const
    })
    return encodeUpdate({ session: 7, from, to: from + 1, changes: new Map(changes) })
      .map(read)
      .at(-1)
  }
  return { replica, read, change, keys: () => Array.from(replica.entries.values, ([id]) => id) }
}

describe("the replica of a member's presence entries", () => {
  it("loses its entries after receiving a malformed message, and then accepts only a whole map", () => {
    const { change, keys, read, replica } = makeReplica()
    expect([replica.isAwaited, change(0, { a: 1 }), replica.isAwaited]).toEqual([true, undefined, false])
    expect(read(new Uint8Array(1))).toBe("a message is 1 bytes long, but must be between 16 and 1048576")
    change(1, { b: 1 })
    expect([keys(), replica.isAwaited, replica.isKnown]).toEqual([[], false, false])
    change(0, { c: 1, gone: undefined })
    expect([keys(), replica.isKnown]).toEqual([["c"], true])
  })

  it("refuses changes that make its entries larger than the limit", () => {
    const { change, keys, replica } = makeReplica()
    expect(replica.entries.bytes).toBe(mapOverhead)
    change(0, Object.fromEntries(Array.from({ length: 4_182 }, (_, index) => [`k${index}`, 4_000])))
    change(1, { filler: 1_000 })
    const room = maxMapBytes - replica.entries.bytes - '"z","",'.length
    expect([change(2, { z: room }), replica.entries.bytes]).toEqual([undefined, maxMapBytes])
    expect(change(3, { z: room + 1 })).toBe("the entries take up 16777217 bytes, but the limit is 16777216")
    expect(keys()).toEqual([])
  })

  it("doesn't count the entries that a whole map replaces towards the size limit", () => {
    const { change, keys } = makeReplica()
    const large = Object.fromEntries(Array.from({ length: 3_000 }, (_, index) => [`k${index}`, 4_000]))
    change(0, large)
    expect([change(0, large), keys().length]).toEqual([undefined, 3_000])
  })
})

describe("a presence", () => {
  it("has a name that makes a valid key of metadata", () => {
    const names = ["a.b-c_1", "n".repeat(55), "n".repeat(56), "", "a b", 7]
    expect(names.map(isPresenceName)).toEqual([true, true, false, false, false, false])
    expect(metadataKeyOf("users")).toBe("presence.users")
  })

  it("encodes a single message for all readers that have the same state", () => {
    const published = new Published(7, () => {})
    expect(published.since(0)).toBe(published.since(0))
  })

  it("sends at most 50 messages a second to a reader, and 500 to all", () => {
    expect([1, 10, 100].map(sendInterval)).toEqual([20, 20, 200])
  })

  it("increments its state number once per change, even after trimming its change log", () => {
    const published = new Published<string>(7, () => {})
    for (let count = 0; count < 3_000; count++)
      published.entries.set("a", measureEntry("a", `${count}`, "") as Value<string>)
    published.entries.set("a", measureEntry("a", "2999", "") as Value<string>)
    expect(published.state).toBe(3_001)
  })

  it("accepts keys of 1 to 256 characters", () => {
    expect([0, 1, 256, 257].map((length) => isKey("k".repeat(length)))).toEqual([false, true, true, false])
  })
})
