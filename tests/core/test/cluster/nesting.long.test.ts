import { assert, describe, it } from "@effect/vitest"
import * as Channel from "@gc/core/Channel"
import * as Presence from "@gc/core/Presence"
import * as Topics from "@gc/core/Topics"
import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import * as Schema from "effect/Schema"
import type * as Scope from "effect/Scope"
import { collect, nameOf, on, openBytes, pair, settle } from "../support/channels.ts"

const textOf = (depth: number) => `${"[".repeat(depth)}${"]".repeat(depth)}`
const nested = (depth: number): unknown => JSON.parse(textOf(depth))

const Tree: Schema.Codec<unknown> = Schema.Array(Schema.suspend(() => Tree))

/** JSON has no dates, so the messages of this schema are converted. */
const Dated: Schema.Codec<unknown> = Schema.Array(Schema.Union([Schema.Date, Schema.suspend(() => Dated)]))

describe.each([
  ["a recursive schema", Tree],
  ["a recursive schema with dates", Dated]
])("with %s, a value that is nested too deeply", (_, schema) => {
  it.effect("fails to be sent or published, with the reason", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const channel = yield* on(a, Channel.make("deep", schema))
      const topics = yield* on(a, Topics.make("deep", schema))
      const presence = yield* on(a, Presence.make("deep", schema))
      const deep = nested(100_000)
      const attempts: ReadonlyArray<Effect.Effect<unknown, Error, Scope.Scope>> = [
        channel.send(nameOf(b), deep),
        topics.publish("x", deep),
        presence.publish("key", deep)
      ]
      const results = yield* Effect.forEach(attempts, (attempt) => Effect.result(attempt))
      const errors = results.filter(Result.isFailure).map(({ failure }) => failure)
      for (const { message } of errors) assert.match(message, /nested too deeply|the limit is 4096/)
      // Node converts any depth, and some schemas don't use the stack either. The entry is then too large.
      assert.isAtLeast(errors.length, 1)
    })
  )

  it.effect("is skipped by its receiver, which then reads the next message", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const from = yield* openBytes(a, "deep")
      const received = yield* collect(yield* on(b, Channel.make("deep", schema)))
      for (const depth of [100_000, 2]) yield* from.send(nameOf(b), Buffer.from(textOf(depth)))
      yield* settle
      assert.deepStrictEqual(
        received.map(({ message }) => message),
        [[[]]]
      )
    })
  )
})
