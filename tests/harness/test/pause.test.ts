import { pausedTime, runningTime } from "@gc/harness/pause"
import { assert, test } from "vitest"

test("a process measures how long it has paused, and subtracts it from its running time", () => {
  const [before, from] = [pausedTime(), runningTime()]
  const began = performance.now()
  while (performance.now() - began < 500);
  assert.isBelow(runningTime() - from, performance.now() - began - 350)
  assert.isAbove(pausedTime(), before + 350)
})
