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

it("a node without members waits for settle once, and again after a later pause", () => {
  let now = 0
  const clock = { monotonicTimeNanosUnsafe: () => BigInt(now * 1e6), currentTimeMillisUnsafe: () => now }
  const pause = new Pause({ clock, now: () => now, suspectAfter: 3_000, toleratedPause: 4_500 } as NodeHandle)
  const asksAfter = (millis: number) => {
    now += millis
    return pause.isOpen() && pause.ask([], 3_000)
  }
  expect([10_000, 1_000, 10_000].map(asksAfter)).toEqual([false, false, true])
  pause.end()
  expect([10_000, 2_999, 1].map(asksAfter)).toEqual([false, false, true])
})
