import { expect, it } from "vitest"
import type { NodeHandle } from "../../../src/cluster/internal/nodeHandle.ts"
import { Pause } from "../../../src/leader/internal/pause.ts"

it("a pause stays open if it comes just after the answers to an earlier one", () => {
  let now = 0
  const clock = { monotonicTimeNanosUnsafe: () => BigInt(now * 1e6), currentTimeMillisUnsafe: () => now }
  const pause = new Pause({ clock, now: () => now, suspectAfter: 3_000, toleratedPause: 4_500 } as NodeHandle)
  now += 10_000
  expect([pause.isOpen(), pause.ask([], 0)]).toEqual([true, true])
  now += 10_000
  pause.isOpen()
  pause.end()
  expect([pause.isOpen(), pause.ask([], 0)]).toEqual([true, true])
  pause.end()
  expect(pause.isOpen()).toBe(false)
})
