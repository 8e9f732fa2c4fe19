import { assert, describe, it } from "@effect/vitest"
import * as Presence from "@gc/core/Presence"
import { TestNodes } from "@gc/testkit"
import * as Effect from "effect/Effect"
import * as Schema from "effect/Schema"
import { held } from "../support/presences.ts"
import { on, pass, quietly } from "../support/topics.ts"

const pair = Effect.gen(function* () {
  const { nodes } = yield* TestNodes.make(["a", "b"])
  const open = Presence.make("online", Schema.String)
  const [own, other] = [yield* on(nodes.a, open), yield* on(nodes.b, open)]
  const seen = Effect.map(Effect.andThen(pass(100), other.get("ada")), (entries) => entries[0]?.value)
  return { own, seen }
}).pipe(quietly)

describe("a presence key that one node has published several times", () => {
  it.effect("falls back to the latest value of the remaining publications when one of them ends", () =>
    Effect.gen(function* () {
      const { own, seen } = yield* pair
      const tab = (value: string) => held(own.publish("ada", value))
      const [desk, phone, tablet, watch] = [
        yield* tab("desk"),
        yield* tab("phone"),
        yield* tab("tablet"),
        yield* tab("watch")
      ]
      const steps = [watch.end, desk.it.update("desk, typing"), tablet.end, desk.end, desk.it.update("late"), phone.end]
      const values = yield* Effect.forEach(steps, (step) => Effect.andThen(step, seen))
      assert.deepStrictEqual(values, ["tablet", "desk, typing", "desk, typing", "phone", "phone", undefined])
    })
  )

  it.effect("keeps its value until there is room for the older value to fall back to", () =>
    Effect.gen(function* () {
      const { own, seen } = yield* pair
      const large = yield* held(own.publish("ada", "x".repeat(4_000)))
      const small = yield* held(own.publish("ada", "small"))
      let key = 0
      const crowd = yield* held(
        Effect.flip(Effect.forever(Effect.suspend(() => own.publish(String(key++), "y".repeat(3_000)))))
      )
      assert.strictEqual(yield* Effect.andThen(small.end, seen), "small")
      assert.lengthOf((yield* Effect.andThen(crowd.end, seen)) ?? "", 4_000)
      assert.isUndefined(yield* Effect.andThen(large.end, seen))
    })
  )
})
