import { assert, describe, it } from "@effect/vitest"
import type { Member } from "@gc/core/Member"
import * as NodeName from "@gc/core/NodeName"
import * as Runner from "effect/cluster/Runner"
import * as RunnerAddress from "effect/cluster/RunnerAddress"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as TestClock from "effect/testing/TestClock"
import { awaitRunners } from "../src/internal/runners/awaitRunners.ts"

const runnerOf = (name: string) =>
  [Runner.make({ address: RunnerAddress.make(name, 1), groups: ["default"], weight: 1 }), true] as const

/** Starts a node that waits for the runners `a` and `b`. `join` makes one of them a member. */
const waiting = Effect.gen(function* () {
  const members: Array<Member> = []
  const join = (name: string) => void members.push({ name: NodeName.make(name) } as Member)
  const storage = { getRunners: Effect.succeed([runnerOf("a@a"), runnerOf("b@b")]) }
  const cluster = { members: Effect.sync(() => members) }
  const fiber = yield* Effect.forkChild(awaitRunners(cluster, storage), { startImmediately: true })
  const isOver = (): boolean => fiber.pollUnsafe() !== undefined
  return { fiber, isOver, join }
})

describe("a new runner", () => {
  it.effect("registers when the nodes of all other runners are members", () =>
    Effect.gen(function* () {
      const { fiber, isOver, join } = yield* waiting
      join("a@a")
      yield* TestClock.adjust("500 millis")
      assert.isFalse(isOver())
      join("b@b")
      yield* TestClock.adjust("10 millis")
      assert.isTrue(isOver())
      yield* Fiber.join(fiber)
    })
  )

  it.effect("registers after a second if some are missing", () =>
    Effect.gen(function* () {
      const { fiber, isOver, join } = yield* waiting
      join("a@a")
      yield* TestClock.adjust("990 millis")
      assert.isFalse(isOver())
      yield* TestClock.adjust("10 millis")
      assert.isTrue(isOver())
      yield* Fiber.join(fiber)
    })
  )
})
