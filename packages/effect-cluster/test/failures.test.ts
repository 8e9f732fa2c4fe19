import { assert, describe, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import { PersistenceError } from "effect/cluster/ClusterError"
import { RunnerStorage } from "effect/cluster/RunnerStorage"
import * as ShardingConfig from "effect/cluster/ShardingConfig"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as TestClock from "effect/testing/TestClock"
import { warnOfFailures } from "../src/internal/checks/failures.ts"
import { runnerAddressOf } from "../src/internal/runners/runnerAddress.ts"
import { makeRunnerStorage } from "../src/internal/runners/runnerStorage.ts"
import { memoryStorage } from "./support/memoryStorage.ts"
import { withStoppedDate } from "./support/stoppedDate.ts"

/** The warnings after reading the runners of a storage this many times, with a pause before each. */
const warningsOf = (getRunners: Effect.Effect<never, PersistenceError>, times: number, pause: number) =>
  Effect.gen(function* () {
    const warnings: Array<string> = []
    const logger = Logger.layer([Logger.make(({ message }) => void warnings.push(String(message)))])
    const reading = yield* Effect.forkChild(
      warnOfFailures({ ...memoryStorage().service, getRunners }).pipe(
        Effect.flatMap((storage) =>
          Effect.replicateEffect(Effect.delay(Effect.exit(storage.getRunners), pause), times)
        ),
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

  it.effect("reaches the layer's logger even if the fiber that stops the node doesn't have that logger", () =>
    Effect.gen(function* () {
      const warnings: Array<string> = []
      const logger = Logger.layer([Logger.make(({ message }) => void warnings.push(String(message)))])
      const { nodes, run } = yield* TestNodes.make(["a"])
      const base = Layer.succeed(RunnerStorage, { ...memoryStorage().service, unregister: () => Effect.never })
      const services = yield* nodes.a.build(
        Layer.provide(Layer.effect(RunnerStorage, makeRunnerStorage(false)), [
          base,
          ShardingConfig.layerDefaults,
          logger
        ])
      )
      yield* run(Effect.exit(Context.get(services, RunnerStorage).unregister(runnerAddressOf(nodes.a.cluster.self))))
      assert.match(warnings.join(), /^the database is failing or not responding/)
    })
  )
})
