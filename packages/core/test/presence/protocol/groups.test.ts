import { describe, expect, it } from "vitest"
import { groupAndKeyOf, GroupedMap, idOf } from "../../../src/presence/protocol/groups.ts"
import { makeRandom } from "../../../src/protocol/node/base/random.ts"

/** All strings up to this length that consist of the characters with a meaning in an ID. */
const stringsUpTo = (length: number): ReadonlyArray<string> =>
  length === 0 ? [""] : ["", ...stringsUpTo(length - 1).flatMap((rest) => ["\0", ":", "0", "1"].map((c) => c + rest))]

describe("the ID of an entry", () => {
  it("leads back to its own group and key, whatever characters they have", () => {
    const groups = [undefined, "a group with a long name", ...stringsUpTo(3)]
    const pairs = groups.flatMap((group) => stringsUpTo(4).map((key) => [group, key] as const))
    const wrong = pairs.filter((pair) => groupAndKeyOf(idOf(...pair)).some((part, index) => part !== pair[index]))
    expect(wrong).toEqual([])
  })

  it("is an ordinary key itself", () => {
    expect(idOf(undefined, "user:7")).toBe("user:7")
  })
})

describe("a map with groups", () => {
  it("behaves like a plain map, and only keeps the groups that have values", () => {
    const random = makeRandom(1)
    const pick = <A>(...all: ReadonlyArray<A>) => all[Math.floor(random.next() * all.length)] as A
    const [map, model] = [new GroupedMap<number>(), new Map<string, number>()]
    for (let step = 0; step < 500; step++) {
      const [group, key, value] = [pick(undefined, "", "a"), pick("a", "\0"), pick(undefined, step)]
      const id = idOf(group, key)
      map.set(id, value)
      if (value === undefined) model.delete(id)
      else model.set(id, value)
      expect([map.get(id), map.groups.get(group)?.get(key), map.size]).toEqual([value, value, model.size])
      expect(new Map(map)).toEqual(model)
      expect(new Set(map.groups.keys())).toEqual(new Set(Array.from(model.keys(), (each) => groupAndKeyOf(each)[0])))
    }
  })
})
