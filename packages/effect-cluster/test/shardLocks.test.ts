import { assert, describe, it } from "@effect/vitest"
import * as RunnerAddress from "effect/cluster/RunnerAddress"
import * as ShardId from "effect/cluster/ShardId"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as TestClock from "effect/testing/TestClock"
import { makeShardLocks } from "../src/internal/runners/shardLocks.ts"
import { memoryStorage } from "./support/memoryStorage.ts"
import { withStoppedDate } from "./support/stoppedDate.ts"

const [a, b] = [RunnerAddress.make("a@a", 1), RunnerAddress.make("b@b", 1)]
const shards = Array.from({ length: 100 }, (_, index) => ShardId.make("default", index + 1))

describe("the locks of shards", () => {
  /**
   * Runs `acquire`, asserts that it takes `after` milliseconds, and returns the number of shards
   * that it got.
   */
  const acquiredAfter = Effect.fnUntraced(function* (
    acquire: ReturnType<typeof makeShardLocks>["acquire"],
    after: number
  ) {
    const acquiring = yield* Effect.forkChild(withStoppedDate(acquire(a, shards)))
    yield* TestClock.adjust(after - 1)
    assert.isUndefined(acquiring.pollUnsafe())
    yield* TestClock.adjust(1)
    return (yield* Fiber.join(acquiring)).length
  })

  it.effect("are requested until another runner has handed over all of them", () =>
    Effect.gen(function* () {
      const { service } = memoryStorage()
      yield* service.acquire(b, shards.slice(1))
      yield* Effect.forkChild(
        Effect.forEach(shards.slice(1), (shard) => Effect.delay(service.release(b, shard), 10), { discard: true })
      )
      assert.strictEqual(yield* acquiredAfter(makeShardLocks(service).acquire, 1_000), 100)
    })
  )

  it.effect("are still acquired if Sharding stops waiting during a slow query", () =>
    Effect.gen(function* () {
      const { service } = memoryStorage()
      const { acquire } = makeShardLocks({
        ...service,
        acquire: (...args) => Effect.delay(service.acquire(...args), 2_000)
      })
      const acquiring = yield* Effect.forkChild(Effect.timeoutOption(acquire(a, shards), 1_000))
      yield* TestClock.adjust(2_000)
      yield* Fiber.join(acquiring)
      assert.lengthOf(yield* service.refresh(a, shards), 100)
    })
  )

  it.effect(
    "are no longer requested after 400 ms without progress, after 1.5 s in total, or after half of Sharding's timeout",
    () =>
      Effect.gen(function* () {
        const { service } = memoryStorage()
        const { acquire } = makeShardLocks(service)
        yield* service.acquire(b, shards)
        assert.strictEqual(yield* acquiredAfter(acquire, 400), 0)
        assert.strictEqual(yield* acquiredAfter(makeShardLocks(service, 500).acquire, 250), 0)
        yield* Effect.forkChild(
          Effect.forEach(shards, (shard) => Effect.delay(service.release(b, shard), 100), { discard: true })
        )
        assert.strictEqual(yield* acquiredAfter(acquire, 1_500), 15)
      })
  )
})
