import * as Schema from "effect/Schema"
import * as SchemaGetter from "effect/SchemaGetter"
import { expect, it, vi } from "vitest"
import { valueCodec } from "../../src/presence/internal/valueCodec.ts"

it("a presence doesn't inspect a value for copying when it arrives", () => {
  const user = { name: "Ada" }
  const toUser = { decode: SchemaGetter.transform(() => user), encode: SchemaGetter.passthrough() }
  const { decode } = valueCodec(Schema.decodeTo(Schema.Any, toUser)(Schema.Any))
  using ownKeys = vi.spyOn(Reflect, "ownKeys")
  decode("ada")
  expect(ownKeys.mock.calls.filter(([target]) => target === user)).toEqual([])
})
