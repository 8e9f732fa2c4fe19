import { assert, describe, it } from "@effect/vitest"
import { measure, tame } from "../../../src/safeguards/internal/foreign.ts"
import { property, type Random } from "../../protocol/random.ts"

const leaves = [0, "", "é", true, null, Number.NaN, new Date(0), new Date(Number.NaN), Object(1), Object("ab")]

/** Returns a value with everything that JSON treats in a way of its own. */
const valueOf = (random: Random, depth: number): unknown => {
  const inner = () => valueOf(random, depth - 1)
  const fields = () => Object.fromEntries(random.list(3, () => [random.pick(["", "a", "__proto__", "7"]), inner()]))
  const written = (value: unknown) => ({ toJSON: (key: string) => (key === "a" ? key : value) })
  const makers = [
    () => random.pick(leaves.map((leaf) => [leaf]))[0] as unknown,
    () => undefined,
    () => Symbol.iterator,
    () => Buffer.alloc(random.int(3)),
    () => new Uint8Array(random.int(3)),
    () => random.list(3, inner),
    fields,
    () => Object.create(fields()) as unknown,
    () => written(inner())
  ]
  return random.pick(depth > 0 ? makers.slice(3) : makers.slice(0, 5))()
}

describe("measure, which converts a value to JSON within a limit,", () => {
  it("accepts any value within the limit, and doesn't change its JSON", () =>
    property(5_000, (random) => {
      const given = [valueOf(random, random.int(4))]
      const json = JSON.stringify(given)
      const measured = measure(given, json.length)
      assert.deepStrictEqual([measured.obstacle, measured.json()], [undefined, json])
    }))

  it.for(["a bigint", "a circle"])("fails for %s, even if a getter only returns it once", (kind) => {
    const circle = { self: {} }
    circle.self = circle
    const queue: Array<unknown> = [kind === "a bigint" ? 1n : circle]
    const given = {
      get items() {
        return queue.splice(0)
      }
    }
    assert.throws(measure(given, 100_000).json, TypeError, /BigInt|circular/)
  })

  it("lets each toJSON run only once, because it may reset a counter", () => {
    let count = 0
    const meter = { toJSON: () => ++count }
    assert.strictEqual(measure({ meters: [meter, meter] }, 100).json(), '{"meters":[1,2]}')
  })

  it.each([2, 20, 200])("reads each of %i fields only once, and writes them as JSON does", (count) => {
    const rowOf = () => {
      let reads = 0
      const row = JSON.parse(`{"__proto__":{"at":1}}`) as Record<string, unknown>
      for (let index = 0; index < count; index++) {
        const get = () => [++reads, undefined, new Date(reads), { reads }][index % 4]
        Object.defineProperty(row, `column${index}`, { enumerable: true, get })
      }
      return row
    }
    assert.strictEqual(measure(rowOf(), Infinity).json(), JSON.stringify(rowOf()))
  })

  it("keeps measuring after a part that is deeply nested but not circular", () => {
    const deep: unknown = JSON.parse("[".repeat(1_200) + "]".repeat(1_200))
    assert.strictEqual(measure([deep, "x".repeat(10_000)], 5_000).obstacle?.kind, "large")
  })

  it("reads an array by its indices, as JSON does, and not with its iterator", () => {
    const rows = Object.assign([{ toJSON: () => 1 }, 2, 3], { [Symbol.iterator]: () => [].values() })
    assert.strictEqual(measure(rows, 100).json(), "[1,2,3]")
  })

  it("counts raw JSON as the text that it stands for", () => {
    const { rawJSON } = JSON as unknown as { readonly rawJSON: (text: string) => object }
    assert.strictEqual(measure([rawJSON("1")], "[1]".length).obstacle, undefined)
    assert.strictEqual(measure([rawJSON("1234")], "[1]".length).obstacle?.kind, "large")
  })

  it("tells a circular value from a large one", () => {
    const row = { text: "x".repeat(30), parent: {} }
    assert.deepStrictEqual(measure([row, row, row, row], 100).obstacle?.kind, "large")
    row.parent = row
    assert.deepStrictEqual(measure(row, 100).obstacle?.kind, "deep")
  })
})

describe("tame, which makes an error safe to log,", () => {
  it("keeps an ordinary error, so that a logger can check its class", () => {
    const error = new TypeError("no", { cause: { status: 500 } })
    assert.strictEqual(tame(error), error)
  })

  it("copies an error whose cause is too large to be formatted", () => {
    const error = Object.assign(new TypeError("no", { cause: { upload: Buffer.alloc(100_000) } }), { code: "E_NO" })
    const { cause, code, message, name } = tame(error) as typeof error
    assert.deepStrictEqual([name, message, code, String(cause)], ["TypeError", "no", "E_NO", "Error: an object"])
  })
})
