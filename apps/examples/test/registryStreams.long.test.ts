/** Runs the program of the guide to registries in both APIs. */
import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { found, makeCluster } from "./support/recipes.ts"

describe("the guide's program that streams from a key", () => {
  it.live("prints the lines of a process with the other API", () =>
    Effect.gen(function* () {
      const { start } = yield* makeCluster
      const [red, blue] = [yield* start("logs.mjs", ["red", "blue"]), yield* start("logs.ts", ["blue", "red"])]
      for (const [reader, key] of [
        [red, "blue"],
        [blue, "red"]
      ] as const) {
        yield* reader.said(`line 3 of ${key}`)
        assert.deepStrictEqual(found(reader, /^line (\d)/gm), ["1", "2", "3"])
      }
    })
  )
})
