import { assert, describe, it } from "@effect/vitest"
import { Cause, Effect, Exit, Fiber, Scheduler, Schema } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import * as ClusterRpc from "../src/index.ts"
import * as Procedures from "../src/Procedures.ts"
import { makeNodes } from "./support/nodes.ts"

const group = RpcGroup.make(Rpc.make("price", { success: Schema.Finite }))

const afterOperations = <A, E, R>(count: number, effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  count === 0 ? effect : Effect.suspend(() => afterOperations(count - 1, effect))

describe("a fiber that is interrupted while it makes clients", () => {
  it.live.each([
    ["ClusterRpc", ClusterRpc.makeClients("prices", group)],
    ["Procedures", Procedures.makeClients(group)]
  ] as const)("of %s ends without a defect, wherever it has yielded", ([, make]) =>
    Effect.gen(function* () {
      const { a } = yield* makeNodes("a")
      const fork = Effect.runForkWith(yield* a.run(Effect.context()))
      const budget = yield* Scheduler.MaxOpsBeforeYield
      // A fiber yields when it has used up its operations, so each round interrupts it at another point.
      for (let left = 1; left <= 300; left++) {
        const fiber = fork(afterOperations(budget - left, Effect.scoped(Effect.andThen(make, Effect.never))))
        fiber.interruptUnsafe()
        const exit = yield* Fiber.await(fiber)
        assert.isTrue(Exit.isFailure(exit) && Cause.hasInterruptsOnly(exit.cause), `after ${left} operations`)
      }
    })
  )
})
