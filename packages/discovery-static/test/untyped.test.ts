import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import * as Static from "@gc/discovery-static"
import * as Effect from "effect/Effect"

const errorOf = (entries: unknown, options?: unknown) =>
  Effect.flip(Static.make(entries as ReadonlyArray<Static.Entry>, options as Static.Options))

describe("a program without type checks", () => {
  it.effect("gets an error for wrong arguments, and never a defect", () =>
    Effect.gen(function* () {
      const address = Address.make("tcp", "rosa", 1)
      const cyclic: Record<string, unknown> = {}
      cyclic["self"] = cyclic
      const entries = [
        null,
        undefined,
        42,
        5n,
        {},
        [],
        cyclic,
        { name: 42 },
        { name: "rosa" },
        { address: "tcp://h:1" }
      ]
      for (const entry of [...entries, { address: { ...address, host: 42 } }, { address, name: null }]) {
        const error = yield* errorOf([entry])
        assert.strictEqual(error.reason._tag, "EntryInvalid")
        assert.include(error.message, "is not a valid peer: expected a")
      }
      for (const list of [undefined, null, 42, "b@rosa", {}]) {
        assert.include((yield* errorOf(list)).message, "expected a list of nodes")
      }
      assert.include((yield* errorOf(["rosa:1"], 42)).message, 'option "options" is 42: expected an object')
      assert.include((yield* errorOf(["rosa:1"], { protocol: 42 })).message, 'option "protocol" is 42: expected')
      const withNull = { protocol: null } as unknown as Static.Options
      assert.strictEqual((yield* Static.make(["rosa:1"], withNull)).name, "static")
      const misspelled = yield* errorOf(["rosa:1"], { protcol: "ws" })
      assert.include(misspelled.message, 'option "protcol" is unknown')
      assert.include(misspelled.message, 'did you mean "protocol"?')
    })
  )
})
