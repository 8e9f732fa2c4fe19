import { describe, expect, it } from "vitest"
import type { Layout } from "../../../src/protocol/channel/layouts.ts"
import { maxObjects, ValueReader } from "../../../src/protocol/channel/valueReader.ts"
import { compactCodec } from "../../../src/protocol/channel/compactCodec.ts"
import { MalformedError } from "../../../src/protocol/wire/bytes.ts"

describe("the compact binary format", () => {
  it("refuses to encode a value of the wrong type as a boolean or a literal", () => {
    expect(compactCodec({ _tag: "Boolean" }).encode(1)).toBeUndefined()
    expect(compactCodec({ _tag: "Literal", value: 1 }).encode("1")).toBeUndefined()
  })

  it.for([63, 64, 8_191, 8_192, 2 ** 20 - 1, 2 ** 20])("encodes a string of %i characters intact", (length) => {
    const codec = compactCodec({ _tag: "Text" })
    const text = `a${"b".repeat(length - 2)}c`
    const bytes = Buffer.from(codec.encode(text)!)
    expect(bytes.subarray(-length).toString() === text).toBe(true)
  })

  it("reads a string that is marked as ASCII byte by byte, whatever it contains", () => {
    expect(new ValueReader(Uint8Array.of(2 * 2 + 1, 0xc3, 0xa9), 0).text()).toBe("\xc3\xa9")
  })

  it("reads such a string in a runtime whose buffers have no latin1Slice", async () => {
    const copy = new URL("../../../src/protocol/channel/valueReader.ts?without", import.meta.url).href
    const original = Object.getOwnPropertyDescriptor(Buffer.prototype, "latin1Slice") ?? {}
    Reflect.set(Buffer.prototype, "latin1Slice", undefined)
    const loaded = (await import(copy).finally(() =>
      Object.defineProperty(Buffer.prototype, "latin1Slice", original)
    )) as { readonly ValueReader: typeof ValueReader }
    expect(loaded.ValueReader).not.toBe(ValueReader)
    expect(new loaded.ValueReader(Uint8Array.of(9, 2 * 2 + 1, 0x61, 0xa9, 9), 1).text()).toBe("a\xa9")
  })

  it("refuses to encode a string or an array that is certain to exceed the size limit", () => {
    const head = 5
    const text = compactCodec({ _tag: "Text" })
    const flags = compactCodec({ _tag: "Array", item: { _tag: "Boolean" } })
    const fits = (limit: number) => [text.encode("abc", limit), flags.encode([true, true, true], limit)].map(Boolean)
    expect([fits(head + 2), fits(head + 3)]).toEqual([
      [false, false],
      [true, true]
    ])
  })

  it("refuses to encode a string in place of a struct", () => {
    expect(compactCodec({ _tag: "Struct", fields: [] }).encode("a")).toBeUndefined()
  })

  it("rejects an array with more items than bytes remain, before it reads any of them", () => {
    expect(new ValueReader(Uint8Array.of(2, 0, 0), 0).count()).toBe(2)
    expect(() => new ValueReader(Uint8Array.of(3, 0, 0), 0).count()).toThrow(MalformedError)
  })
})

describe("a compact message with too many arrays and structs", () => {
  it("is refused by the encoder, which still encodes the next message", () => {
    const inner: Layout = { _tag: "Struct", fields: [{ name: "a", isOptional: true, layout: { _tag: "Boolean" } }] }
    const row = Array.from({ length: 4_096 }, () => ({}))
    const rows = Array.from({ length: maxObjects / row.length }, () => row)
    const codec = compactCodec({ _tag: "Array", item: { _tag: "Array", item: inner } })
    expect([rows, [row]].map((value) => codec.encode(value) !== undefined)).toEqual([false, true])
  })

  it("makes the decoder throw", () => {
    const reader = new ValueReader(new Uint8Array(0), 0)
    for (let count = 0; count < maxObjects; count++) reader.countObject()
    expect(() => reader.countObject()).toThrow(`the message contains more than ${maxObjects} arrays and structs`)
  })
})
