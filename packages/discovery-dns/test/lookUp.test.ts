import { assert, it } from "@effect/vitest"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import { lookUp } from "../src/internal/resolver/lookUp.ts"

it.live("a lookup that times out before its first query names the types of record", () =>
  Effect.gen(function* () {
    const lookup = lookUp({
      name: "web.internal",
      types: ["A", "AAAA"],
      configuration: Effect.never,
      timeout: Duration.millis(1)
    })
    assert.include((yield* Effect.flip(lookup)).message, "cannot look up web.internal (A, AAAA)")
  })
)
