/** Parsers with one fault each, in inputs that only an edit or a cut reaches. */
import * as fc from "fast-check"
import { parser } from "../../src/parser.ts"

const faulty = (name: string, fault: (input: Buffer, chunks: ReadonlyArray<Buffer>) => unknown) =>
  parser({
    name,
    values: fc.constant("abcd"),
    encode: (value) => value,
    decode: (input, chunks) => (input.includes(0xff) ? fault(input, chunks) : "abcd"),
    expected: (value) => value,
    isStream: true
  })

export const parsers = [
  faulty("crashes", (input) => input.readUInt8(input.length)),
  faulty("allocates", () => Buffer.alloc(2 ** 23).length),
  faulty("cuts", (_, chunks) => chunks.length),
  faulty("hangs", () => {
    for (;;);
  }),
  parser({ name: "loses", values: fc.nat(999), encode: (value) => Buffer.of(value), decode: (input) => input[0] ?? 0 })
]
