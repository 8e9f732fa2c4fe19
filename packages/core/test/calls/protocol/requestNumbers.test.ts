import { assert, describe, it } from "vitest"
import { RequestNumbers } from "../../../src/calls/protocol/requestNumbers.ts"

describe.each([1, 2 ** 31 - 2, 2 ** 32 - 3])("a server's record of request numbers, starting at %d,", (first) => {
  const at = (offset: number): number => (first + offset) >>> 0

  it("marks skipped numbers as lost, and refuses those requests if they arrive later", () => {
    const numbers = new RequestNumbers(at(1))
    for (const offset of [1, 2, 4]) assert.isTrue(numbers.receive(at(offset)))
    numbers.skipTo(at(6))
    const offsets = [0, 1, 2, 3, 4, 5, 6]
    assert.deepStrictEqual(
      offsets.filter((offset) => numbers.isSkipped(at(offset))),
      [0, 3, 5, 6]
    )
    for (const offset of offsets) assert.isFalse(numbers.receive(at(offset)))
    assert.isTrue(numbers.receive(at(7)))
  })

  it("keeps at most 64 gaps, and counts the requests in older gaps as received", () => {
    const numbers = new RequestNumbers(at(0))
    for (let offset = 0; offset <= 2 * 65; offset += 2) numbers.receive(at(offset))
    assert.deepStrictEqual([numbers.isSkipped(at(1)), numbers.isSkipped(at(3))], [false, true])
  })

  it("forgets a gap before its numbers are used again", () => {
    const numbers = new RequestNumbers(at(1))
    for (let offset = 1; offset < 2 ** 20 + 3; offset++) numbers.receive(at(offset))
    assert.isFalse(numbers.isSkipped(at(0)))
  })
})
