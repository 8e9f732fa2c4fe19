/** Valid values that several parsers need. */
import * as fc from "fast-check"
import { refused } from "./parser.ts"

export const u8 = fc.nat(0xff)
export const u16 = fc.nat(0xffff)
export const u32 = fc.integer({ min: 0, max: 0xffff_ffff })
export const bytes = fc.uint8Array({ maxLength: 24 }).map((each) => Buffer.from(each))
export const hex = (length: number) =>
  fc.bigInt(0n, 256n ** BigInt(length) - 1n).map((value) => value.toString(16).padStart(2 * length, "0"))

/** A record with the usual prototype, as parsers return it. */
export const struct = <A>(fields: { [Key in keyof A]: fc.Arbitrary<A[Key]> }): fc.Arbitrary<A> =>
  fc.record(fields, { noNullPrototype: true }) as fc.Arbitrary<A>

export const tagged = <const Tag extends string, A>(tag: Tag, fields: { [Key in keyof A]: fc.Arbitrary<A[Key]> }) =>
  struct<A>(fields).map((value) => ({ _tag: tag, ...value }))

export const few = <A>(item: fc.Arbitrary<A>, minLength = 0) => fc.array(item, { minLength, maxLength: 3 })

export const text = fc.string({ unit: fc.constantFrom(...'abz09 "\\\n\0é€\ufeff'.split(""), "😀"), maxLength: 8 })
export const word = fc.string({ unit: fc.constantFrom(..."abdxyz".split("")), minLength: 1, maxLength: 6 })

/** Values that JSON represents exactly. */
export const json = fc
  .letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      fc.oneof(fc.constant(null), fc.boolean(), fc.integer(), fc.double(), text),
      few(tie("value")),
      fc.dictionary(fc.oneof(word, fc.constant("__proto__")), tie("value"), { maxKeys: 3 })
    )
  }))
  .value.map((value): unknown => JSON.parse(JSON.stringify(value)))

export const jsonWords = '{ } [ ] , : " \\ null true -1 0.5 1e999 [] {} "" "__proto__" \\ud800'.split(" ")

const host = fc.oneof(
  few(word, 1).map((labels) => labels.join(".")),
  fc.tuple(u8, u8, u8).map((parts) => `10.${parts.join(".")}`),
  fc.tuple(u16, fc.constantFrom("", "%a", "%eth0")).map(([group, zone]) => `[fe80::${group.toString(16)}${zone}]`)
)
export const port = fc.integer({ min: 1, max: 0xffff })
export const nodeName = fc.tuple(word, host).map((parts) => parts.join("@"))
export const address = fc
  .tuple(fc.constantFrom("tcp", "tls", "ws"), host, port)
  .map(([protocol, name, number]) => `${protocol}://${name}:${number}${protocol === "ws" ? "/gc" : ""}`)
export const hostWords = ". .. : :: @ [ ] % / # ? 0 0x 255 256 A ::ffff:1.2.3.4 12345678901".split(" ")

export const valueOf = <A>(parsed: { readonly ok: true; readonly value: A } | { readonly ok: false }) =>
  parsed.ok ? parsed.value : refused

/** Joins messages into one input, each behind a length of two bytes. */
export const joinMessages = (messages: ReadonlyArray<Uint8Array>): Buffer =>
  Buffer.concat(messages.flatMap((message) => [Buffer.of(message.length >> 8, message.length & 0xff), message]))

/** The inverse of `joinMessages`, for any input. */
export const splitMessages = (input: Buffer): ReadonlyArray<Buffer> => {
  const messages: Array<Buffer> = []
  for (let at = 0; at + 2 <= input.length && messages.length < 64;) {
    messages.push(input.subarray(at + 2, (at += 2 + input.readUInt16BE(at))))
  }
  return messages
}
