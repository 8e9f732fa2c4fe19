/** Edits of valid inputs, and cuts of streams. */
import * as fc from "fast-check"

interface Edit {
  /** The place, modulo the length of the input. */
  readonly at: number
  readonly removed: number
  /** Bytes, or how often the removed bytes are repeated. */
  readonly inserted: Uint8Array | number
}

/** Without the bias of fast-check, which would prefer the first bytes. */
const place = fc.noBias(fc.nat(2 ** 20))

const boundaries = "00 01 7f 80 ff 0000 ffff c00c 00000000 00010004 7fffffff 80000000 ffffffff ffffffff0f eda080"
  .split(" ")
  .map((digits) => Buffer.from(digits, "hex"))

export const edits = (words: ReadonlyArray<string>): fc.Arbitrary<ReadonlyArray<Edit>> => {
  const bytes = fc.oneof(
    fc.uint8Array({ minLength: 1, maxLength: 2 }),
    fc.constantFrom(...boundaries),
    ...(words.length === 0
      ? []
      : [{ arbitrary: fc.constantFrom(...words).map((word) => Buffer.from(word)), weight: 4 }])
  )
  // Overwriting keeps the lengths in a message right, so it gets furthest.
  const overwrite = fc.tuple(place, bytes).map(([at, inserted]) => ({ at, removed: inserted.length, inserted }))
  const replace = fc.record({ at: place, removed: fc.nat(3), inserted: bytes })
  const repeat = fc.record({ at: place, removed: fc.nat(24), inserted: fc.constantFrom(0, 0, 2, 2, 3, 70, 1_000) })
  const truncate = fc.record({ at: place, removed: fc.constant(Infinity), inserted: fc.constant(0) })
  const one = fc.oneof(
    { arbitrary: overwrite, weight: 5 },
    { arbitrary: replace, weight: 2 },
    { arbitrary: repeat, weight: 2 },
    { arbitrary: truncate, weight: 1 }
  )
  return fc.oneof(fc.tuple(one), fc.array(one, { minLength: 2, maxLength: 4 }))
}

export const edit = (input: Buffer, { at, inserted, removed }: Edit): Buffer => {
  const from = at % (input.length + 1)
  const part = input.subarray(from, from + removed)
  const middle = typeof inserted === "number" ? Array.from({ length: inserted }, () => part) : [inserted]
  return Buffer.concat([input.subarray(0, from), ...middle, input.subarray(from + part.length)])
}

/** The lengths of chunks, which are used in a cycle. */
export const cuts = fc.array(fc.oneof(fc.integer({ min: 1, max: 5 }), fc.integer({ min: 1, max: 300 })), {
  minLength: 1,
  maxLength: 6
})

/** Cuts the input into copies. The rest after 200 chunks is one chunk. */
export const cut = (input: Buffer, lengths: ReadonlyArray<number>): ReadonlyArray<Buffer> => {
  const chunks: Array<Buffer> = []
  for (let at = 0; at < input.length;) {
    const length = chunks.length < 200 ? (lengths[chunks.length % lengths.length] as number) : input.length
    chunks.push(Buffer.from(input.subarray(at, (at += length))))
  }
  return chunks
}
