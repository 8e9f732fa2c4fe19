import { Effect, Random } from "effect"
import { describe, expect, it, vi } from "vitest"
import { copyOf, sizeOfLargeCopy, snapshotOf } from "../../../src/safeguards/internal/snapshots.ts"

const copy = <A>(value: A): A => copyOf<A>(snapshotOf(value))

/** The objects in a value, in the order of a walk, each as often as a field refers to it. */
const objectsIn = (value: object): Array<object> => {
  const [seen, all] = [new Set([value]), [value]]
  for (const part of seen) {
    for (const child of Object.values(part) as Array<unknown>) {
      if (typeof child !== "object" || child === null) continue
      all.push(child)
      seen.add(child)
    }
  }
  return all
}

/** Generates objects, arrays and dates that refer to each other at random, and freezes some of them. */
const generate = Effect.gen(function* () {
  const makers = [() => ({}), () => [], () => Object.create(null), () => new Date(7)]
  const parts: Array<Record<string | number, unknown>> = [{}]
  for (let count = yield* Random.nextIntBetween(0, 12); count > 0; count--)
    parts.push(makers[yield* Random.nextIntBetween(0, 3)]!())
  for (const part of parts.filter((each) => !(each instanceof Date))) {
    for (let index = 0, count = yield* Random.nextIntBetween(0, 3); index < count; index++)
      part[Array.isArray(part) ? index : `f${index}`] = parts[yield* Random.nextIntBetween(0, parts.length)] ?? index
    if (yield* Random.nextBoolean) Object.freeze(part)
  }
  return parts[0] as object
})

const tableOf = (length: number) => Object.fromEntries(Array.from({ length }, (_, index) => [`text ${index}`, "Tea"]))

describe("a snapshot", () => {
  it("keeps the properties of a date", () => {
    const at = Object.defineProperty(new Date(7), "nanosecondsDelta", { value: 0.25 })
    expect(copy({ at }).at).toHaveProperty("nanosecondsDelta", 0.25)
  })

  it("gives copies of the same shape, which only share what is frozen at every depth", () => {
    for (let seed = 0; seed < 2_000; seed++) {
      const original = Effect.runSync(Random.withSeed(generate, seed))
      const snapshot = snapshotOf(original)
      const [first, second] = [copyOf<object>(snapshot), copyOf<object>(snapshot)]
      expect(first, `seed ${seed}`).toEqual(original)
      const [ones, others, originals] = [objectsIn(first), objectsIn(second), objectsIn(original)]
      expect(ones.map(Object.getPrototypeOf)).toEqual(originals.map(Object.getPrototypeOf))
      const shared = ones.filter(
        (part) => !(part instanceof Date) && (others.includes(part) || originals.includes(part))
      )
      expect(ones.filter(Object.isFrozen), `seed ${seed}`).toEqual(shared)
      expect(shared.flatMap(objectsIn).every((part) => part instanceof Date || Object.isFrozen(part))).toBe(true)
    }
  })

  it("isn't affected by changes to the original or to a copy", () => {
    const original = { rows: [{ tags: ["tea"], at: new Date(7) }] }
    const snapshot = snapshotOf(original)
    for (const { rows } of [original, copyOf<typeof original>(snapshot)]) {
      rows[0]!.tags.push("milk")
      rows[0]!.at.setTime(8)
    }
    expect(copyOf(snapshot)).toStrictEqual({ rows: [{ tags: ["tea"], at: new Date(7) }] })
  })

  it("shares instances of classes and proxies", () => {
    const revoked = Proxy.revocable({}, {})
    revoked.revoke()
    const kept = [
      new Map(),
      Buffer.from("tea"),
      new (class extends Array {
        save() {}
      })(),
      Object.assign(new (class extends Array {})(), { save: () => {} }),
      new (class extends Date {})(),
      revoked.proxy
    ]
    expect(copy(kept).every((each, index) => each === kept[index] && copy(each) === each)).toBe(true)
  })

  it("shares a frozen value or part", () => {
    const texts = Object.freeze({ menu: Object.freeze({ open: "Open" }), at: new Date(7) })
    expect(copy(texts)).toBe(texts)
    expect(copy({ texts }).texts).toBe(texts)
  })

  it("is large if it has to copy very many fields, or an object with many keys", () => {
    const rows = (length: number) => Array.from({ length }, (_, id) => ({ id, name: "tea", price: 1, stock: 2 }))
    const values = [
      7,
      rows(110),
      Object.fromEntries(Array.from({ length: 300 }, Number).entries()),
      tableOf(100),
      Object.freeze(tableOf(300)),
      rows(200),
      { texts: tableOf(300) }
    ]
    expect(values.map((value) => sizeOfLargeCopy(snapshotOf(value)))).toEqual([0, 0, 0, 0, 0, 1_001, 301])
  })

  it.for([Object.prototype, null])("copies an object with many keys exactly", (prototype) => {
    const odd = { ...JSON.parse('{"__proto__":{"isAdmin":true},"7":[1]}'), [Symbol.for("tea")]: {}, none: undefined }
    const original = Object.setPrototypeOf({ ...tableOf(300), ...odd }, prototype)
    const snapshot = snapshotOf(original)
    copyOf<typeof original>(snapshot)[7].push(2)
    const second = copyOf<typeof original>(snapshot)
    expect([Reflect.ownKeys(second), Object.getPrototypeOf(second)]).toEqual([Reflect.ownKeys(original), prototype])
    expect([second[7], second.isAdmin, JSON.stringify(second)]).toEqual([[1], undefined, JSON.stringify(original)])
    Object.defineProperty(original, "toJSON", { value: () => "hidden" })
    expect(JSON.stringify(copy(original))).toBe('"hidden"')
  })

  it("copies the items of a subclass of Array without methods, and keeps its getters and hidden properties", () => {
    let constructed = 0
    class Base extends Array {
      #count = ++constructed
      get count() {
        return this.#count
      }
      set count(count) {
        this.#count = count
      }
    }
    class Rows extends Base {
      get first() {
        return this[0]
      }
    }
    const connection = { pid: 7 }
    const original = Object.defineProperty(new Rows(), "state", { value: connection })
    Object.assign(original, { 0: { price: 100 }, 2: { price: 200 }, page: { number: 1 } })
    const snapshot = snapshotOf(original)
    const first = copyOf(snapshot)
    first[0].price = first.page.number = first.count = 0
    first.pop()
    expect(first.first).toBe(first[0])
    const second = copyOf(snapshot)
    expect(second).toStrictEqual(original)
    expect([second[0].price, second.page.number, Object.keys(second)]).toEqual([100, 1, ["0", "2", "page"]])
    expect([first.count, second.count, constructed, second.state === connection]).toEqual([0, 1, 1, true])
  })

  it("inspects rows as often if a value refers to them many times as if it does so twice", () => {
    const inspectionsWith = (length: number): number => {
      const stores = Object.freeze(new (class extends Array {})())
      using ownKeys = vi.spyOn(Reflect, "ownKeys")
      snapshotOf(Array.from({ length }, () => ({ stores })))
      return ownKeys.mock.calls.filter(([target]) => target === stores).length
    }
    expect(inspectionsWith(100)).toBe(inspectionsWith(2))
  })

  it("shares an instance that only resembles a record or the result of a query", () => {
    class Role {
      name = "admin"
    }
    class Table {
      rows = [{ price: 100 }]
      fields = ["price"]
    }
    for (const instance of [new Role(), new Table()]) expect(copy({ instance }).instance).toBe(instance)
  })

  it("handles any depth, also of frozen objects around one that isn't", () => {
    for (const seal of [(part: object) => part, Object.freeze]) {
      const deep = Array.from({ length: 50_000 }).reduce<object>((inner) => seal({ inner }), {})
      const parts = objectsIn(copy(deep))
      expect([parts.length, parts.some(Object.isFrozen)]).toEqual([50_001, false])
    }
  })

  it("keeps holes, further fields of an array, getters, hidden fields and a key named __proto__", () => {
    expect(Object.keys(copy(Object.assign([1], { length: 2, count: 1 })))).toEqual(["0", "count"])
    let reads = 0
    const lazy = copy({
      get count() {
        return ++reads
      }
    })
    expect([reads, lazy.count, lazy.count]).toEqual([0, 1, 2])
    const user = Object.defineProperty({ name: "Ada", hash: "x" }, "toJSON", { value: () => ({ name: "Ada" }) })
    expect(JSON.stringify(copy(user))).toBe('{"name":"Ada"}')
    const json = '{"__proto__":{"isAdmin":true},"toString":1}'
    const parsed = copy(JSON.parse(json))
    expect([JSON.stringify(parsed), parsed.isAdmin]).toEqual([json, undefined])
  })
})
