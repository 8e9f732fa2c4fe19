import { describe, expect, it } from "vitest"
import { Entries, mapOverhead, type Value } from "../../../src/presence/protocol/entries.ts"
import { WaitingRoom } from "../../../src/presence/protocol/waitingRoom.ts"

/** A map with room for 10 bytes, in which each value is its own size. */
const makeRoom = () => {
  const entries = new Entries<number>(() => {})
  const room = new WaitingRoom(entries, mapOverhead + 10)
  const valueOf = (bytes: number): Value<number> => ({ json: `${bytes}`, bytes, value: bytes })
  const set = (key: string, bytes?: number) => room.set(key, bytes === undefined ? undefined : valueOf(bytes))
  const shown = () => Array.from(entries.values, ([key, { value }]) => `${key}=${value}`).join(" ")
  return { room, set, shown }
}

describe("the waiting room of a presence", () => {
  it("accepts values up to exactly the limit, and keeps the previous value of a key that waits", () => {
    const { room, set, shown } = makeRoom()
    expect([set("a", 4), set("b", 6), room.isEmpty]).toEqual([true, true, true])
    expect([set("a", 5), set("c", 2), room.isEmpty, shown()]).toEqual([false, false, false, "a=4 b=6"])
    expect(["a", "b", "c"].map((key) => room.bytesWanted(key))).toEqual([mapOverhead + 11, undefined, mapOverhead + 12])
  })

  it("admits the latest value of each key in order, and stops at one that doesn't fit", () => {
    const { room, set, shown } = makeRoom()
    for (const [key, bytes] of [
      ["a", 10],
      ["b", 9],
      ["c", 7],
      ["d", 1],
      ["b", 4]
    ] as const)
      set(key, bytes)
    set("a")
    room.admit()
    expect(shown()).toBe("b=4")
    set("b", 2)
    room.admit()
    expect([shown(), room.isEmpty]).toEqual(["b=2 c=7 d=1", true])
  })

  it("forgets a waiting value when its key is removed, or gets a value that fits", () => {
    const { room, set, shown } = makeRoom()
    for (const [key, bytes] of [
      ["a", 8],
      ["b", 5],
      ["c", 5],
      ["b", undefined],
      ["c", 1],
      ["a", undefined]
    ] as const)
      set(key, bytes)
    room.admit()
    expect([shown(), room.isEmpty]).toEqual(["c=1", true])
  })
})
