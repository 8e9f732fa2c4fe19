import * as Topics from "@gc/core/Topics"
import * as Effect from "effect/Effect"
import * as Record from "effect/Record"
import { describe, expectTypeOf, it } from "vitest"

type Opening = ReturnType<typeof Topics.bytes>

describe("Topics.bytes", () => {
  it("can be passed to a function that also gives it an index or a key", () => {
    expectTypeOf(Record.map({ files: "files" }, Topics.bytes)).toEqualTypeOf<Record<"files", Opening>>()
    const all = Effect.forEach(["files"], Topics.bytes)
    expectTypeOf<Effect.Success<typeof all>[number]>().toEqualTypeOf<Topics.Topics<Uint8Array>>()
  })

  it("can be wrapped by a function that adds options", () => {
    const wrappers: ReadonlyArray<typeof Topics.bytes> = [
      (name, options = {}) => Topics.bytes(name, options),
      (name, options) => Topics.bytes(name, options ?? { sparse: true }),
      (name, options) => Topics.bytes(name, typeof options === "number" ? options : { ...options, sparse: true })
    ]
    expectTypeOf(wrappers).items.returns.toEqualTypeOf<Opening>()
  })

  it("can be replaced by a double that only knows options and an index", () => {
    const double: typeof Topics.bytes = (name: string, options?: Topics.Options | number) => Topics.bytes(name, options)
    const inferred: typeof Topics.bytes = (name, options) =>
      Topics.bytes(typeof options === "number" || options?.sparse === true ? name : "other")
    expectTypeOf(double).toEqualTypeOf(inferred)
    expectTypeOf<Parameters<typeof Topics.bytes>[1]>().toEqualTypeOf<Topics.Options | number | undefined>()
  })
})
