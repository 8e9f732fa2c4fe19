import { assert, describe, it } from "@effect/vitest"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as FiberSet from "effect/FiberSet"
import * as Logger from "effect/Logger"
import * as TestClock from "effect/testing/TestClock"
import { RateLimitedLog } from "../../../../src/cluster/internal/node/rateLimitedLog.ts"

/** Returns the warnings that a node has written by the time it leaves. */
const warningsOf = Effect.fnUntraced(function* (use: (log: RateLimitedLog) => Effect.Effect<unknown>) {
  const lines: Array<string> = []
  const clock = yield* Clock.Clock
  yield* FiberSet.makeRuntime().pipe(
    Effect.flatMap((fork) => use(new RateLimitedLog({ fields: {}, now: () => clock.currentTimeMillisUnsafe(), fork }))),
    Effect.scoped,
    Effect.provide(Logger.layer([Logger.make(({ message }) => void lines.push(String(message)))]))
  )
  return lines
})

describe.each<readonly [string, (log: RateLimitedLog, kind: string, peer: number) => unknown]>([
  ["warn", (log, kind, peer) => log.warn(`${kind} web-${peer}`, `web-${peer} is ${kind}`, {})],
  ["write", (log, kind, peer) => log.write("Warn", `a peer (web-${peer}) is ${kind}`, {})]
])("RateLimitedLog.%s", (_, warn) => {
  it.effect("writes ten warnings of a kind in a minute, and counts the others after it or when the node leaves", () =>
    Effect.gen(function* () {
      const lines = yield* warningsOf(
        Effect.fnUntraced(function* (log) {
          for (let peer = 0; peer < 2_000; peer++) warn(log, "silent", peer)
          warn(log, "refused", 0)
          yield* TestClock.adjust("1 minute")
          for (let peer = 0; peer < 12; peer++) warn(log, "silent", peer)
          yield* TestClock.adjust("1 second")
        })
      )
      assert.lengthOf(lines, 23)
      assert.include(lines[10], "refused")
      assert.match(lines[11]!, / 1990 more .*silent/)
      assert.match(lines[22]!, / 2 more .*silent/)
    })
  )
})
