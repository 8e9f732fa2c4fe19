import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as TestClock from "effect/testing/TestClock"
import { makeWorld } from "../support/world.ts"

/** Returns the log of a node on `port`, whose discovery lists b and these running nodes on port 4370. b listens on 7000. */
const logOf = Effect.fnUntraced(function* (port: number, running: ReadonlyArray<string> = []) {
  const world = yield* makeWorld()
  yield* world.start("b", { transport: world.network.transport("b", { port: 7000 }) })
  for (const host of running) yield* world.start(host)
  const transport = world.network.transport("a", { port })
  const a = yield* world.start("a", { peers: ["b", ...running], transport })
  yield* TestClock.adjust("40 seconds")
  const log = a.warnings.join("\n")
  assert.include(log, "cannot reach a peer")
  return log
})

describe("the warning about a peer that can't be reached on port 4370", () => {
  it.effect("names both ports and the discovery's option if the node listens on another port", () =>
    Effect.map(logOf(7000), (log) =>
      assert.match(log, /listens on port 7000 but dials port 4370.*DNS discovery's port option.*static list/)
    )
  )

  it.effect("doesn't blame the port if the node listens on 4370", () =>
    Effect.map(logOf(4370), (log) => assert.notInclude(log, "but dials"))
  )

  it.effect("doesn't blame the port of a worker that has met a member", () =>
    Effect.map(logOf(7000, ["c"]), (log) => assert.notInclude(log, "but dials"))
  )
})
