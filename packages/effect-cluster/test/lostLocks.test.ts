import { assert, describe, it } from "@effect/vitest"
import * as RunnerAddress from "effect/cluster/RunnerAddress"
import * as ShardId from "effect/cluster/ShardId"
import * as Effect from "effect/Effect"
import * as Logger from "effect/Logger"
import * as TestClock from "effect/testing/TestClock"
import { warnOfLostLocks } from "../src/internal/checks/lostLocks.ts"
import { memoryStorage } from "./support/memoryStorage.ts"

const [a, b] = [RunnerAddress.make("a@a", 1), RunnerAddress.make("b@b", 1)]
const shards = [ShardId.make("default", 1), ShardId.make("default", 2), ShardId.make("default", 3)] as const

const fixture = () => {
  const { locks, service } = memoryStorage()
  const storage = warnOfLostLocks(service)
  const warnings: Array<string> = []
  const logger = Logger.layer([Logger.make(({ message }) => void warnings.push(String(message)))])
  return { locks, storage, warnings, refresh: Effect.provide(storage.refresh(a, shards), logger) }
}

describe("a warning about lost locks", () => {
  it.effect("is logged when a refresh finds that locks are gone, at most once a minute", () =>
    Effect.gen(function* () {
      const { locks, refresh, storage, warnings } = fixture()
      for (const expected of [1, 1, 2]) {
        yield* storage.acquire(a, shards)
        assert.lengthOf(yield* refresh, 3)
        yield* storage.releaseAll(b)
        locks.clear()
        assert.isEmpty(yield* refresh)
        assert.lengthOf(warnings, expected)
        yield* TestClock.adjust("40 seconds")
      }
      assert.match(warnings[0] ?? "", /^this node has lost the locks of 3 of its shards, .* pooler /)
    })
  )

  it.effect("is not logged for shards that this node has released", () =>
    Effect.gen(function* () {
      const { refresh, storage, warnings } = fixture()
      yield* storage.acquire(a, shards)
      yield* storage.release(a, shards[0])
      assert.lengthOf(yield* refresh, 2)
      yield* storage.releaseAll(a)
      assert.isEmpty(yield* refresh)
      assert.isEmpty(warnings)
    })
  )
})
