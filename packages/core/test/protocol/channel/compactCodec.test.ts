import { assert, describe, it } from "vitest"
import { concat, MalformedError } from "../../../src/protocol/wire/bytes.ts"
import { compactCodec, isCompact } from "../../../src/protocol/channel/compactCodec.ts"
import { type Layout, layoutNumber, layoutText } from "../../../src/protocol/channel/layouts.ts"
import { property, type Random } from "../random.ts"

const n: Layout = { _tag: "Number" }
const s: Layout = { _tag: "Text" }
const b: Layout = { _tag: "Boolean" }
const literal = (value: string | number | boolean | null): Layout => ({ _tag: "Literal", value })
const array = (item: Layout): Layout => ({ _tag: "Array", item })
const union = (...members: ReadonlyArray<Layout>): Layout => ({ _tag: "Union", members })
/** A name that ends with a question mark belongs to an optional field. */
const struct = (fields: Record<string, Layout>): Layout => ({
  _tag: "Struct",
  fields: Object.entries(fields).map(([key, layout]) => ({
    name: key.replace("?", ""),
    isOptional: key.endsWith("?"),
    layout
  }))
})

const tagged = union(struct({ a: n, tag: literal("A") }), struct({ a: n, tag: literal("B") }))

const examples: ReadonlyArray<readonly [text: string, layout: Layout, value: unknown, hex: string]> = [
  ["n", n, 0, "01"],
  ["n", n, -1, "02"],
  ["n", n, 7, "0f"],
  ["n", n, 64, "8101"],
  ["n", n, 2 ** 30 - 1, "ffffffff07"],
  ["n", n, -(2 ** 30), "8080808008"],
  ["n", n, 2 ** 30, "0041d0000000000000"],
  ["n", n, 0.5, "003fe0000000000000"],
  ["n", n, -0, "008000000000000000"],
  ["n", n, Number.NaN, "007ff8000000000000"],
  ["n", n, -Infinity, "00fff0000000000000"],
  ["s", s, "", "01"],
  ["s", s, "hello", "0b68656c6c6f"],
  ["s", s, "ä", "04c3a4"],
  ["s", s, "\ufeff\0", "08efbbbf00"],
  ["b", b, true, "01"],
  ["b", b, false, "00"],
  ["null", literal(null), null, "00"],
  ['"a|b"', literal("a|b"), "a|b", "00"],
  ["[s]", array(s), ["a", ""], "02036101"],
  ['{"id":n,"note"?:s}', struct({ id: n, "note?": s }), { id: 1 }, "0300"],
  ['{"id":n,"note"?:s}', struct({ id: n, "note?": s }), { id: 1, note: "x" }, "03010378"],
  ["(n,null)", union(n, literal(null)), null, "0100"],
  ['({"a":n,"tag":"A"},{"a":n,"tag":"B"})', tagged, { a: 1, tag: "B" }, "010300"]
]

const misfits: ReadonlyArray<readonly [what: string, layout: Layout, value: unknown]> = [
  ["a number instead of a string", s, 1],
  ["a string with a lone surrogate", s, "a\ud800"],
  ["a bigint", n, 1n],
  ["a missing field", struct({ id: n }), {}],
  ["an optional field that is undefined", struct({ "note?": s }), { note: undefined }],
  ["an array instead of a struct", struct({ length: n }), []],
  ["a struct instead of an array", array(n), { length: 0 }],
  ["an array with a hole", array(n), Array.from({ length: 1 })],
  ["a value that fits no member of a union", tagged, { a: 1, tag: "C" }],
  ["null instead of a struct", struct({ id: n }), null]
]

/** After the mark and the number of the layout. */
const malformed: ReadonlyArray<readonly [what: string, layout: Layout, hex: string]> = [
  ["no byte", n, ""],
  ["an additional byte", n, "0100"],
  ["half a double", n, "003fe000"],
  ["an integer of 33 bits", n, "ffffffff1f"],
  ["an integer without an end", n, "ffffffffff"],
  ["a string longer than the message", s, "ffffffff0f"],
  ["a string that is not UTF-8", s, "02ff"],
  ["a flag of 2", b, "02"],
  ["an optional field that is neither present nor absent", struct({ "note?": s }), "0201"],
  ["a literal of 1", literal("a"), "01"],
  ["more items than bytes", array(b), "ffffffff0f00"],
  ["a member that the union does not have", union(n, s), "0201"]
]

const messageOf = (layout: Layout, hex: string): Uint8Array =>
  Uint8Array.fromHex(`01${layoutNumber(layout).toString(16).padStart(8, "0")}${hex}`)

describe("a message in the compact binary format", () => {
  it.for(examples)("is encoded to the expected bytes and back for the type %s: %o", ([text, layout, value, hex]) => {
    assert.strictEqual(layoutText(layout), text)
    const codec = compactCodec(layout)
    const message = codec.encode(value) ?? assert.fail("it has none")
    assert.strictEqual(message.toHex(), messageOf(layout, hex).toHex())
    assert.deepStrictEqual(codec.decode(message), value)
  })

  it.for(misfits)("is not created for %s", ([, layout, value]) => {
    const codec = compactCodec(layout)
    assert.isUndefined(codec.encode(value))
    assert.isUndefined(compactCodec(array(layout)).encode([value]))
  })

  it.for(malformed)("is refused with %s", ([, layout, hex]) => {
    assert.throws(() => compactCodec(layout).decode(messageOf(layout, hex)), MalformedError)
  })

  it("is refused if it was encoded for another schema or is truncated", () => {
    const message = compactCodec(n).encode(1) ?? assert.fail()
    assert.throws(() => compactCodec(s).decode(message), "a different layout")
    for (let length = 0; length < message.length; length++)
      assert.throws(() => compactCodec(n).decode(message.subarray(0, length)), MalformedError)
  })

  it("begins with a byte that JSON never begins with", () => {
    assert.isTrue(isCompact(compactCodec(n).encode(1) ?? assert.fail()))
    assert.throws(() => JSON.parse("\u0001"))
  })

  it("is not overwritten by later messages, whatever their number and length", () => {
    const codec = compactCodec(array(s))
    const values = [10, 5_000, 20_000, 1_025, 300_000, 0, 63, 64, 8_191, 8_192].flatMap((length) => [
      ["x".repeat(length)],
      ["ä".repeat(length), "€".repeat(length), "😀"],
      Array.from({ length }, () => "a")
    ])
    const messages = values.map((value) => codec.encode(value) ?? assert.fail())
    assert.isUndefined(codec.encode(["x".repeat(100_000), 1]))
    assert.isAtMost(
      (codec.encode(["x"]) ?? assert.fail()).buffer.byteLength,
      16_384,
      "memory of a long one that failed"
    )
    assert.deepStrictEqual(
      messages.map((message) => codec.decode(message)),
      values
    )
  })

  it("reuses the buffer of a message whose encoding failed", () => {
    const codec = compactCodec(array(s))
    let end = 0
    while (end < 16_000) {
      const { byteOffset, length } = codec.encode(["x".repeat(50)]) ?? assert.fail()
      end = byteOffset + length
    }
    assert.isUndefined(codec.encode(["x".repeat(1_000), 1]))
    assert.strictEqual(codec.encode(["x"])?.byteOffset, 0)
  })

  it("is correct if a getter of its value encodes another message", () => {
    const codec = compactCodec(struct({ a: s, b: s }))
    const inner: Array<Uint8Array | undefined> = []
    const value = {
      a: "first",
      get b() {
        inner.push(codec.encode({ a: "inner", b: "one" }))
        return "last"
      }
    }
    const outer = codec.encode(value) ?? assert.fail()
    assert.deepStrictEqual(codec.decode(outer), { a: "first", b: "last" })
    assert.deepStrictEqual(codec.decode(inner[0] ?? assert.fail()), { a: "inner", b: "one" })
  })

  const randomLayout = (random: Random, depth: number): Layout =>
    random.pick<() => Layout>([
      () => n,
      () => s,
      () => b,
      ...(depth === 0
        ? []
        : [
            () => array(randomLayout(random, depth - 1)),
            () => union(randomLayout(random, depth - 1), randomLayout(random, depth - 1)),
            () => struct({ a: randomLayout(random, depth - 1), "b?": randomLayout(random, depth - 1), c: literal("x") })
          ])
    ])()

  it("never makes the decoder throw another error, or allocate more memory than the bytes can fill", () => {
    property(3_000, (random) => {
      const layout = randomLayout(random, 3)
      const codec = compactCodec(layout)
      const body = Uint8Array.from({ length: random.int(40) }, () => random.pick([0, 1, 2, 3, random.int(255)]))
      const message = concat(messageOf(layout, ""), body)
      let value: unknown
      try {
        value = codec.decode(message)
      } catch (error) {
        return assert.instanceOf(error, MalformedError)
      }
      const again = codec.encode(value)
      // A string may be marked as ASCII without being it, and a value may fit several members of a union.
      if (again !== undefined) assert.deepStrictEqual(codec.decode(again), value)
    })
  })
})
