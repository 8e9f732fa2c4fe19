import { describe, expect, it } from "vitest"
import { frozenCopy } from "../../../src/safeguards/internal/frozenCopy.ts"

describe("frozenCopy", () => {
  it("freezes copies of plain objects and arrays at every depth, and leaves the original alone", () => {
    const original = { rows: [{ tags: ["tea"] }], bare: Object.assign(Object.create(null) as object, { cents: 1 }) }
    const copy = frozenCopy(original)
    expect(copy).toStrictEqual(original)
    expect([copy, copy.rows, copy.rows[0], copy.rows[0]?.tags, copy.bare].every(Object.isFrozen)).toBe(true)
    expect([original, original.rows[0]].some(Object.isFrozen)).toBe(false)
  })

  it("keeps instances of classes and proxies as they are", () => {
    const kept = [new Date(), new Map(), Buffer.from("tea"), new (class extends Array {})(), new Proxy({}, {})]
    expect(frozenCopy(kept).every((each, index) => each === kept[index] && !Object.isFrozen(each))).toBe(true)
  })

  it("handles cycles, any depth, holes, getters and a key named __proto__", () => {
    const cycle: { self?: object } = {}
    cycle.self = cycle
    const copy = frozenCopy(cycle)
    expect(copy.self).toBe(copy)
    const deep = Array.from({ length: 100_000 }).reduce<object>((inner) => ({ inner }), {})
    expect(Object.isFrozen(frozenCopy(deep))).toBe(true)
    expect(frozenCopy(Object.assign([1], { length: 3 }))).toHaveLength(3)
    const lazy = frozenCopy(Object.defineProperty({}, "broken", { get: () => expect.unreachable() }))
    expect(Object.getOwnPropertyNames(lazy)).toEqual(["broken"])
    const json = '{"__proto__":{"isAdmin":true},"toString":1}'
    expect(JSON.stringify(frozenCopy(JSON.parse(json)))).toBe(json)
  })
})
