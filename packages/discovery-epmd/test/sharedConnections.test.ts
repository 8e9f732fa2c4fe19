import { assert, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as TestClock from "effect/testing/TestClock"
import { makeConnections } from "../src/internal/sharedConnections.ts"

it.effect("a host that works is reached after 300 silent ones within 3 seconds, with 32 connections", () =>
  Effect.gen(function* () {
    const { others } = makeConnections()
    const seen = { open: 0, most: 0, isReached: false }
    const silent = Effect.acquireUseRelease(
      Effect.sync(() => (seen.most = Math.max(seen.most, ++seen.open))),
      () => Effect.never,
      () => Effect.sync(() => seen.open--)
    )
    for (let host = 0; host < 300; host++) yield* Effect.forkChild(others(silent))
    yield* Effect.forkChild(others(Effect.sync(() => (seen.isReached = true))))
    yield* TestClock.adjust("3 seconds")
    assert.include(seen, { most: 32, isReached: true })
  })
)
