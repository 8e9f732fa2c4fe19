import { Child, node } from "@gc/harness/Child"
import { sized } from "@gc/harness/size"
import { expect, it } from "vitest"

it.each(sized([150, 9_000], [0, 150, 1_000, 3_000, 9_000, 20_000, 1_000_000]))(
  "a stopped server costs at most twice the limit of 64 MiB, if its messages have %i bytes",
  async (size) => {
    const [program, ...rest] = node(new URL("support/backlog.mjs", import.meta.url), String(size))
    const { stderr, stdout } = await new Child([program, "--expose-gc", ...rest]).endWithin(200_000)
    expect(stderr).toBe("")
    const { held, isInOrder, missed } = JSON.parse(stdout)
    expect(held).toBeLessThan(128)
    // Only the messages after the warning are missing.
    expect([isInOrder, missed < 10]).toEqual([true, true])
  }
)

it("a burst of emits isn't copied for each server that has been killed", async () => {
  const [dead, emits, size] = [10, 10_000, 500]
  const [program, ...rest] = node(new URL("support/burst.mjs", import.meta.url), ...[dead, emits, size].map(String))
  const { stderr, stdout } = await new Child([program, "--expose-gc", ...rest]).endWithin(200_000)
  expect(stderr).toBe("")
  const { down, received, taken } = JSON.parse(stdout)
  expect([down, received]).toEqual([dead, emits])
  // The live server needs one copy, and its batches may not have been collected yet.
  expect(taken).toBeLessThan(4 * emits * size)
})
