import { assert, describe, it } from "@effect/vitest"
import { Order, type Ranked, shorten } from "../page/order.ts"

/** Rows whose keys are 1 to `size`. */
const rowsOf = (size: number, more: (key: number) => Partial<Ranked>): ReadonlyArray<Ranked> =>
  Array.from({ length: size }, (_, index) => ({
    key: `${index + 1}`,
    title: `${index + 1}`,
    tone: "",
    ...more(index + 1)
  }))

const rising = rowsOf(13, (key) => ({ load: key }))
const falling = rowsOf(13, (key) => ({ load: -key / 100 }))

const keysOf = (rows: ReadonlyArray<Ranked>, chosen?: string) =>
  shorten(rows, chosen)
    .map(({ key }) => key)
    .join()

describe("the order of a table", () => {
  it("is by name for up to 12 rows, and by load for more", () => {
    assert.strictEqual(keysOf(new Order().sort(rising.slice(0, 12), 0, false)), "1,2,3,4,5")
    assert.strictEqual(keysOf(new Order().sort(rising, 0, false)), "13,12,11,10,9")
  })

  it("is updated to a changed load only every 10 seconds", () => {
    const order = new Order()
    order.sort(rising, 0, false)
    assert.strictEqual(keysOf(order.sort(falling, 9_999, false)), "13,12,11,10,9")
    assert.strictEqual(keysOf(order.sort(falling, 10_000, false)), "1,2,3,4,5")
  })

  it("stays as it is while the reader is in the table, but never hides a new problem or the chosen row", () => {
    const order = new Order()
    order.sort(rising, 0, false)
    const troubled = falling.map((row): Ranked => (row.key === "2" ? { ...row, tone: "soft" } : row))
    assert.strictEqual(keysOf(order.sort(troubled, 60_000, true), "4"), "13,12,11,10,9,4,2")
    assert.strictEqual(keysOf(order.sort(troubled, 60_000, false)), "2,1,3,4,5")
  })
})
