import { assert, describe, it } from "@effect/vitest"
import * as Entity from "effect/cluster/Entity"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Rpc from "effect/rpc/Rpc"
import { runnerOf, serve } from "./support/served.ts"
import { withLog } from "./support/virtualNodes.ts"

const Counter = Entity.make("Counter", [Rpc.make("Get"), Rpc.make("Increment")])
const ids = Array.from({ length: 12 }, (_, id) => `${id}`)

/** Increments each counter through a node that joins while the first one loads them, and returns the stored values. */
const incrementAll = Effect.fnUntraced(function* (slowLoad: Effect.Effect<void>) {
  const stored = new Map<string, number>()
  const countersOf = (load: Effect.Effect<void>) =>
    Counter.toLayer(
      Effect.gen(function* () {
        const { entityId } = yield* Entity.CurrentAddress
        let value = stored.get(entityId) ?? 0
        const save = Effect.sync(() => void stored.set(entityId, value))
        yield* Effect.acquireRelease(load, () => save)
        return {
          Get: () => Effect.void,
          Increment: () =>
            Effect.andThen(
              Effect.sync(() => value++),
              save
            )
        }
      })
    )
  const { callers, run, start } = yield* serve(countersOf(slowLoad))
  const counter = yield* Effect.provide(Counter.client, callers.remote)
  const callAll = (tag: "Get" | "Increment") =>
    Effect.forEach(ids, (id) => counter(id)[tag](), { concurrency: "unbounded" })
  const reads = yield* Effect.forkChild(callAll("Get"))
  yield* run(Effect.sleep("1 second"))
  yield* (yield* start("second")).build(runnerOf(countersOf(Effect.void)))
  yield* run(Effect.all([Effect.sleep("3 seconds"), callAll("Increment"), Fiber.join(reads), Effect.sleep("1 second")]))
  return ids.map((id) => stored.get(id))
})

describe("an entity that is loading when its shard moves", () => {
  it.effect.each([
    ["can", Effect.interruptible(Effect.sleep("45 seconds"))],
    ["can't", Effect.sleep("15 seconds")]
  ] as const)("doesn't overwrite newer state if its load %s be interrupted", ([, load]) =>
    withLog(
      Effect.fnUntraced(function* (log) {
        assert.deepStrictEqual(
          yield* incrementAll(load),
          ids.map(() => 1)
        )
        assert.notMatch(log.join(), /hasn't stopped/)
      })
    )
  )

  it.effect("lets the shard go with a warning if it doesn't stop", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        yield* incrementAll(Effect.sleep("45 seconds"))
        assert.match(log.join(), /moving Counter "\d+", although its setup hasn't stopped/)
      })
    )
  )
})
