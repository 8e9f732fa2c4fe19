import { assert, describe, it } from "@effect/vitest"
import { runInNewContext } from "node:vm"
import { findLoss, JsonLoss, jsonWithin } from "../../../src/safeguards/internal/jsonLoss.ts"
import { property, type Random } from "../../protocol/random.ts"

class Money {
  readonly #cents = 250
  get cents(): number {
    return this.#cents
  }
}

class Price extends Money {
  readonly currency = "EUR"
}

const balances = new WeakMap<object, number>()

/** A compiler for older runtimes turns a private field into this. */
class Account {
  get balance(): number {
    return balances.get(this) ?? 0
  }
}

class Cache extends Map<string, number> {
  readonly max = 10
}

class Roles extends Set<string> {
  readonly owner = "ada"
}

class Position {
  readonly x = 1
  get double(): number {
    return this.#times(2)
  }
  #times(factor: number): number {
    return this.x * factor
  }
}

class Ping {
  send(): void {}
}

/** A generated value, and what has to arrive. It is `lost` if no JSON can stand for the value. */
type Sample = readonly [sent: unknown, expected: unknown]

const lost = Symbol("lost")

const lossy: Readonly<Record<string, unknown>> = {
  NaN: Number.NaN,
  Infinity,
  "-Infinity": -Infinity,
  "a boxed NaN": Object(Number.NaN),
  "an invalid date": new Date(Number.NaN),
  "an invalid date of another realm": runInNewContext("new Date(NaN)"),
  "a Buffer": Buffer.from("a"),
  "an empty Uint8Array": new Uint8Array(),
  "a Float32Array": new Float32Array(1),
  "a DataView": new DataView(new ArrayBuffer(1)),
  "an ArrayBuffer": new ArrayBuffer(1),
  "a Blob with a field": Object.assign(new Blob(["a"]), { path: "a" }),
  "a Map": new Map([[1, 2]]),
  "a Map of another realm with a field": runInNewContext("Object.assign(new Map([[1, 2]]), { max: 1 })"),
  "a subclass of Map": new Cache([["a", 1]]),
  "a subclass of Set": new Roles(["admin"]),
  "a RegExp": /a/,
  "an error": Object.assign(new Error("no"), { code: 1 }),
  "a promise": Promise.resolve(1),
  "an iterator": [1].values(),
  URLSearchParams: new URLSearchParams("a=1"),
  "private fields": new Money(),
  "private fields beside public ones": new Price(),
  "private fields in a WeakMap": new Account(),
  "a function": () => 1,
  "a symbol": Symbol("odd")
}

const kept: ReadonlyArray<Sample> = [
  ...[0, -1.5, 1e300, "", "é\ud800", true, null].map((value): Sample => [value, value]),
  [undefined, undefined],
  [new Date(0), "1970-01-01T00:00:00.000Z"],
  [runInNewContext("({ list: [1] })"), { list: [1] }],
  [new URL("https://example.org/"), "https://example.org/"],
  [Object("ab"), "ab"],
  [new Position(), { x: 1 }],
  [new Ping(), {}],
  [Object.assign(new Cache(), { toJSON: () => "a cache" }), "a cache"]
]

const sampleOf = (random: Random, depth: number): Sample => {
  if (depth === 0) return random.int(7) === 0 ? [random.pick(Object.values(lossy)), lost] : random.pick(kept)
  const parts = random.list(3, () => sampleOf(random, random.int(depth - 1)))
  const unlessLost = (expected: unknown): unknown => (parts.some(([, each]) => each === lost) ? lost : expected)
  const fields = Object.fromEntries(parts.map(([sent], at) => [`f${at}`, sent]))
  const expected = Object.fromEntries(parts.flatMap(([, each], at) => (each === undefined ? [] : [[`f${at}`, each]])))
  return random.pick<Sample>([
    [parts.map(([sent]) => sent), unlessLost(parts.map(([, each]) => each ?? null))],
    [fields, unlessLost(expected)],
    [Object.assign(Object.create(null), fields), unlessLost(expected)],
    [Object.assign(new Ping(), fields), unlessLost(expected)],
    [{ toJSON: () => fields, cache: new Map() }, unlessLost(expected)]
  ])
}

describe("the check for what JSON loses", () => {
  it("refuses a value or lets it arrive equal, apart from toJSON and undefined", () =>
    property(5_000, (random) => {
      const [sent, expected] = sampleOf(random, 1 + random.int(3))
      const why = findLoss(sent)
      if (expected === lost) return assert.throws(() => jsonWithin(sent, Infinity), JsonLoss, why ?? "a loss")
      assert.isUndefined(why)
      assert.deepStrictEqual(JSON.parse(jsonWithin(sent, Infinity) as string), expected)
    }))

  it.for(Object.keys(lossy))("refuses %s, and says where it is", (name) => {
    assert.throws(() => jsonWithin({ rows: [lossy[name]] }, Infinity), JsonLoss, /^JSON would .* \(at rows\.0\)$/)
  })

  it("looks at every level of a deep value", () => {
    const deep = Array.from({ length: 1_900 }).reduce<unknown>((inner) => [inner], new Set([1]))
    assert.throws(() => jsonWithin(deep, Infinity), JsonLoss)
    assert.include(findLoss(deep), "this Set")
  })
})
