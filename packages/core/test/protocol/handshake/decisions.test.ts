import { assert, describe, it } from "@effect/vitest"
import { codeName, codes, isRejectCode, refusalOf } from "../../../src/protocol/handshake/decisions.ts"

describe("the codes with which a handshake is refused", () => {
  it("equal the numbers on the wire", () => {
    assert.deepStrictEqual(
      Object.values(codes),
      [1, 2, 3, 4, 5, 0x101, 0x102, 0x103, 0x104, 0x105, 0x106, 0x107, 0x108, 0x109]
    )
    for (const [name, code] of Object.entries(codes)) assert.strictEqual(codeName(code), name)
  })

  it("determine when the peer is dialed again", () => {
    for (const code of [1, 4, 5]) assert.deepStrictEqual(refusalOf(code).retry, { kind: "backoffCap" })
    for (const code of [2, 3]) assert.deepStrictEqual(refusalOf(code).retry, { kind: "backoff" })
    assert.deepStrictEqual(refusalOf(0x106).retry, { kind: "after", ms: 30_000 })
    assert.deepStrictEqual(refusalOf(0x101).retry, { kind: "untilDiscovered" })
    assert.deepStrictEqual(refusalOf(0x102).retry, { kind: "retryAfter", ms: 1_000 })
    assert.deepStrictEqual(refusalOf(0x103).retry, { kind: "atOnce" })
    assert.deepStrictEqual(refusalOf(0x104).retry, { kind: "unlessHeld", ms: 250 })
    assert.deepStrictEqual(refusalOf(0x105).retry, { kind: "after", ms: 600_000 })
    assert.deepStrictEqual(refusalOf(0x108).retry, { kind: "after", ms: 30_000 })
    for (const code of [0x107, 0x109]) assert.deepStrictEqual(refusalOf(code).retry, { kind: "retryAfter", ms: 30_000 })
  })

  it("lead to the ordinary backoff if they are unknown to this version", () => {
    assert.isUndefined(codeName(0x10a))
    assert.deepStrictEqual(refusalOf(0x10a).retry, { kind: "backoff" })
  })

  it("are valid in a REJECT frame only from 1 to 5", () => {
    assert.deepStrictEqual([0, 1, 5, 6, 0x101].map(isRejectCode), [false, true, true, false, false])
  })
})
