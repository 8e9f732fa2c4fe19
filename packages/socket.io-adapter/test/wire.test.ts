import { assert, describe, it } from "vitest"
import { prepare, putBytes, read, takeBytes, write } from "../src/internal/wire.ts"

describe("a message between servers", () => {
  it("is decoded with the same strings and bytes, also if others follow it", () => {
    const parts = ["é", Uint8Array.of(0, 255), "", new Uint8Array(0)]
    const bytes = write([prepare({ rooms: ["Bär"] }, parts), prepare("alone")])
    const larger = Buffer.concat([Buffer.from("before"), bytes, Buffer.from("behind")])
    const messages = read(larger.subarray(6, 6 + bytes.length)).map(({ message, parts }) => [
      message,
      parts.map((part) => (typeof part === "string" ? part : [...part]))
    ])
    assert.deepStrictEqual(messages, [
      [{ rooms: ["Bär"] }, ["é", [0, 255], "", []]],
      ["alone", []]
    ])
  })

  it("is read at any depth that a server can send, and rejected beyond that", () => {
    const nested = (depth: number) => `${'{"a":['.repeat(depth / 2)}${"]}".repeat(depth / 2)}`
    const bytesOf = (json: string) => write([{ json, parts: [], bytes: 8 + json.length }])
    const { json } = prepare(takeBytes(JSON.parse(nested(3_000))).rest)
    assert.strictEqual(JSON.stringify(read(bytesOf(json))[0]?.message), nested(3_000))
    assert.throws(() => takeBytes(JSON.parse(nested(3_002))), "more than 3000 levels deep")
    assert.throws(() => read(bytesOf(nested(100_000))), "nested too deeply")
  })

  it("is rejected if it is truncated, or not in the adapter's format", () => {
    const bytes = write([prepare(["message"], ["text", "another"])])
    for (let length = 1; length < bytes.length; length++) assert.throws(() => read(bytes.subarray(0, length)))
    assert.throws(() => read(Buffer.from("a text of something else")))
  })

  it("gets its binary values back at their original paths, whatever their types were", () => {
    const given = { a: [1, Buffer.from("b")], date: new Date(0), c: { d: Uint16Array.of(1), e: new ArrayBuffer(1) } }
    const { parts, paths, rest } = takeBytes(given)
    const copy = JSON.parse(JSON.stringify(rest)) as {
      a: [number, Uint8Array]
      date: string
      c: { d: Uint8Array; e: Uint8Array }
    }
    putBytes(copy, paths, parts)
    assert.deepStrictEqual([copy.a[0], Buffer.from(copy.a[1]).toString(), copy.date], [1, "b", given.date.toJSON()])
    assert.deepStrictEqual([[...copy.c.d], [...copy.c.e]], [[1, 0], [0]])
  })

  it("cannot pollute prototypes or add properties through the paths of its binary values", () => {
    const value = { a: 1 }
    putBytes(value, [["__proto__", "polluted"], ["b", "c"], []], ["x", "y", "z"])
    assert.deepStrictEqual([value, ({} as { polluted?: unknown }).polluted], [{ a: 1 }, undefined])
  })
})
