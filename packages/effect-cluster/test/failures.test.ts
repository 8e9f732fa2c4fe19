import { assert, describe, it } from "@effect/vitest"
import { PersistenceError } from "effect/cluster/ClusterError"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Logger from "effect/Logger"
import * as TestClock from "effect/testing/TestClock"
import { warnOfFailures } from "../src/internal/checks/failures.ts"
import { memoryStorage } from "./support/memoryStorage.ts"
import { withStoppedDate } from "./support/stoppedDate.ts"

/** The warnings after reading the runners of a storage this many times, with a pause before each. */
const warningsOf = (getRunners: Effect.Effect<never, PersistenceError>, times: number, pause: number) =>
  Effect.gen(function* () {
    const warnings: Array<string> = []
    const logger = Logger.layer([Logger.make(({ message }) => void warnings.push(String(message)))])
    const storage = warnOfFailures({ ...memoryStorage().service, getRunners })
    const reading = yield* Effect.forkChild(
      Effect.replicateEffect(Effect.delay(Effect.exit(storage.getRunners), pause), times).pipe(
        Effect.provide(logger),
        withStoppedDate
      )
    )
    yield* TestClock.adjust("1 hour")
    yield* Fiber.join(reading)
    return warnings
  })

describe("a warning about the database", () => {
  it.effect("is logged once a minute while the database fails, and quotes the database's own error", () =>
    Effect.gen(function* () {
      const cause = new Error("of the client", { cause: new Error("disk is full") })
      const warnings = yield* warningsOf(Effect.fail(new PersistenceError({ cause })), 121, 1_000)
      assert.lengthOf(warnings, 3)
      assert.match(warnings[0] ?? "", /^the database is failing or not responding; .*\(disk is full\)$/)
    })
  )

  it.effect("is logged after 4 seconds without an answer", () =>
    Effect.gen(function* () {
      assert.lengthOf(yield* warningsOf(Effect.never, 1, 0), 1)
    })
  )
})
