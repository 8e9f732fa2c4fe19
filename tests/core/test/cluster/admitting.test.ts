import { assert, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as TestClock from "effect/testing/TestClock"
import { makeWorld, seenBy } from "../support/world.ts"

it.effect.each(["incoming", "outgoing"])("the option admit can refuse a node on %s connections", (direction) =>
  Effect.gen(function* () {
    const world = yield* makeWorld()
    const [own, theirs] = direction === "outgoing" ? [["web", "other"], []] : [[], ["a"]]
    for (const name of ["web", "other"]) yield* world.start(name, { peers: theirs })
    const a = yield* world.start("a", { peers: own, admit: ({ name }) => name.startsWith("web@") })
    yield* TestClock.adjust("20 seconds")
    assert.deepStrictEqual(yield* seenBy(a), ["a", "web"])
  })
)
