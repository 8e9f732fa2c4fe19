import { assert, describe, it } from "@effect/vitest"
import { logTo } from "@gc/harness/logs"
import * as Runner from "effect/cluster/Runner"
import * as RunnerAddress from "effect/cluster/RunnerAddress"
import * as ShardId from "effect/cluster/ShardId"
import * as Effect from "effect/Effect"
import * as TestClock from "effect/testing/TestClock"
import { warnOfUnservedShards } from "../src/internal/checks/unservedShards.ts"
import { memoryStorage } from "./support/memoryStorage.ts"

const [a, b] = [RunnerAddress.make("a@a", 1), RunnerAddress.make("b@b", 1)]
const shards = [ShardId.make("default", 1), ShardId.make("default", 2)]

/** Runs an effect once a second, and returns what it has logged. */
const logOf = <E>(seconds: number, effect: Effect.Effect<unknown, E>) => {
  const log: Array<string> = []
  return Effect.andThen(effect, TestClock.adjust("1 second")).pipe(
    Effect.replicateEffect(seconds),
    Effect.provide(logTo(log)),
    Effect.as(log)
  )
}

describe("warnOfUnservedShards", () => {
  it.effect("warns of locks that stay with another process, but not of separate handovers", () =>
    Effect.gen(function* () {
      const { service } = memoryStorage()
      yield* service.acquire(b, shards)
      const acquire = warnOfUnservedShards(service, []).acquire(a, shards)
      assert.isEmpty(yield* logOf(10, acquire))
      yield* TestClock.adjust("1 minute")
      assert.isEmpty(yield* logOf(10, acquire))
      assert.match((yield* logOf(20, acquire)).join("\n"), /^calls to 2 of this node's shards .*$/)
    })
  )

  it.effect("warns of a shard group without a runner, unless this node is stopping", () =>
    Effect.gen(function* () {
      const storage = warnOfUnservedShards(memoryStorage().service, ["default", "reports"])
      yield* storage.register(Runner.make({ address: a, groups: ["default"], weight: 1 }), true)
      assert.match((yield* logOf(30, storage.getRunners)).join("\n"), /^no node runs .*"reports".*$/)
      yield* storage.unregister(a)
      assert.isEmpty(yield* logOf(90, storage.getRunners))
    })
  )
})
