import * as Schema from "effect/Schema"
import * as SchemaGetter from "effect/SchemaGetter"
import { expect, it, vi } from "vitest"
import { valueCodec } from "../../src/presence/internal/valueCodec.ts"
import { View } from "../../src/presence/internal/view.ts"
import { Entries } from "../../src/presence/protocol/entries.ts"

it("a presence doesn't inspect a value for copying when it arrives", () => {
  const user = { name: "Ada" }
  const toUser = { decode: SchemaGetter.transform(() => user), encode: SchemaGetter.passthrough() }
  const { decode } = valueCodec(Schema.decodeTo(Schema.Any, toUser)(Schema.Any))
  using ownKeys = vi.spyOn(Reflect, "ownKeys")
  decode("ada")
  expect(ownKeys.mock.calls.filter(([target]) => target === user)).toEqual([])
})

it.for([{ name: "Ada" }, Object.freeze({ name: "Ada" })])("only the first read of an entry inspects it", (user) => {
  const view = new View<object>(() => {})
  const entries = new Entries<object>(() => {})
  entries.set("ada", { json: JSON.stringify(user), bytes: 0, value: user })
  view.members.set("a@127.0.0.1", entries)
  using ownKeys = vi.spyOn(Reflect, "ownKeys")
  const inspections = () => ownKeys.mock.calls.filter(([target]) => target === user).length
  const [first, afterFirst] = [view.all(undefined), inspections()]
  const [second, afterSecond] = [view.all(undefined), inspections()]
  expect(afterFirst).toBeGreaterThan(0)
  expect([second, afterSecond]).toEqual([first, afterFirst])
})
