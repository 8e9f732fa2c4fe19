import { assert, describe, it } from "@effect/vitest"
import type { Entry } from "../src/journal/journal.ts"
import { type Fate, isFromResume, overlapsIn } from "../src/journal/overlaps.ts"

/** `10 n1 +apples` is a start, `20 n1 -apples` a stop. */
const journal = (...lines: ReadonlyArray<string>): ReadonlyArray<Entry> =>
  lines.map((line) => {
    const [at, incarnation = "", cart = ""] = line.split(" ")
    return { at: Number(at), incarnation, cart: cart.slice(1), what: cart.startsWith("+") ? "start" : "stop" }
  })

const found = (entries: ReadonlyArray<Entry>, fates: Readonly<Record<string, Fate>> = {}) =>
  overlapsIn(entries, new Map(Object.entries(fates))).map(
    ({ cart, from, lives, to }) => `${cart} ${lives.join(" ")} ${from}-${to}`
  )

describe("overlapsIn, which finds carts that ran twice at once", () => {
  it("ignores carts that move, and different carts that run at the same time", () => {
    const moved = journal("10 n1 +apples", "11 n2 +pears", "20 n1 -apples", "20 n2 +apples", "30 n2 -apples")
    assert.deepStrictEqual(found(moved), [])
  })

  it("finds a cart that starts before it has stopped elsewhere", () => {
    const early = journal("10 n1 +apples", "20 n2 +apples", "25 n1 -apples", "30 n2 -apples")
    assert.deepStrictEqual(found(early), ["apples n1 n2 20-25"])
  })

  it("finds a cart that runs twice in one process", () => {
    const twice = journal("10 n1 +apples", "12 n1 +apples", "20 n1 -apples", "30 n1 -apples")
    assert.deepStrictEqual(found(twice), ["apples n1 n1 12-20"])
  })

  it("reports all three pairs if a cart runs in three processes at once", () => {
    const three = journal("10 n1 +apples", "11 n2 +apples", "12 n3 +apples")
    assert.deepStrictEqual(found(three), [
      "apples n1 n2 11-Infinity",
      "apples n1 n3 12-Infinity",
      "apples n2 n3 12-Infinity"
    ])
  })

  it("counts a cart as stopped once its process has ended", () => {
    const takenOver = journal("10 n1 +apples", "20 n2 +apples")
    assert.deepStrictEqual(found(takenOver, { n1: { end: 15 } }), [])
    assert.deepStrictEqual(found(takenOver, { n1: { end: 22 } }), ["apples n1 n2 20-22"])
    assert.deepStrictEqual(found(takenOver), ["apples n1 n2 20-Infinity"])
  })

  it("ignores the time for which a process was suspended", () => {
    const takenOver = journal("10 n1 +apples", "20 n2 +apples", "40 n1 -apples", "50 n2 -apples")
    const stopped = { n1: { stops: [{ from: 15, to: 35 }] } }
    assert.deepStrictEqual(found(takenOver, stopped), ["apples n1 n2 35-40"])
    assert.deepStrictEqual(found(takenOver, { n1: { stops: [{ from: 15, to: Infinity }] } }), [])
    const [overlap] = overlapsIn(takenOver, new Map(Object.entries(stopped)))
    assert.isTrue(isFromResume(overlap!, new Map(Object.entries(stopped))))
    assert.isFalse(isFromResume(overlap!, new Map()))
    assert.isFalse(isFromResume({ ...overlap!, from: 5_000 }, new Map(Object.entries(stopped))))
  })

  it("rejects a journal without the start of a cart", () => {
    assert.throws(() => found(journal("10 n1 -apples")), /had not started/)
  })
})
