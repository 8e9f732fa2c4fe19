import { runningTime, standstill } from "@gc/harness/standstill"
import { assert, test } from "vitest"

test("a process measures how long it has stalled, and subtracts it from its running time", () => {
  const [before, from] = [standstill(), runningTime()]
  const began = performance.now()
  while (performance.now() - began < 500);
  assert.isBelow(runningTime() - from, performance.now() - began - 350)
  assert.isAbove(standstill(), before + 350)
})
