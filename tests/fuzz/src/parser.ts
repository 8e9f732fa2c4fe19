/** A row of the table of parsers, and the properties that every row has. */
import * as fc from "fast-check"
import { deepStrictEqual, fail } from "node:assert"
import { getHeapStatistics } from "node:v8"
import { cut, cuts, edit, edits } from "./inputs.ts"

/** The result of `decode` if the parser refuses the input in its stated way. Any exception is a crash. */
export const refused = Symbol("refused")

interface Description<A> {
  readonly name: string
  /** Values that the parser must accept once they are encoded. */
  readonly values: fc.Arbitrary<A>
  readonly encode: (value: A) => Uint8Array | string
  /** Parses the input, and asserts the parser's own limits. `chunks` has the same bytes, cut at random places. */
  readonly decode: (input: Buffer, chunks: ReadonlyArray<Buffer>) => unknown
  /** The result for an encoded value. Default: the value, and every accepted input is then encoded and decoded again. */
  readonly expected?: (value: A) => unknown
  /** Whether `decode` reads `chunks`. The result must then be the same for one chunk. */
  readonly isStream?: boolean
  /** Strings that edits insert. */
  readonly words?: ReadonlyArray<string>
  /** The bytes that even an empty input may allocate, garbage included. Default: 1 MiB. */
  readonly baseAllocation?: number
}

export const kinds = ["valid", "edited", "random"] as const

export interface Case {
  readonly kind: (typeof kinds)[number]
  readonly input: Buffer
  /** Throws if a property does not hold. Returns whether the parser has accepted the input. */
  readonly check: () => Promise<boolean>
}

export interface Parser {
  readonly name: string
  readonly cases: fc.Arbitrary<Case>
  /** Checks one given input, as `Case.check` does. */
  readonly check: (input: Buffer) => Promise<boolean>
}

/** The bytes that each byte of input may allocate, garbage included. */
const allocationPerByte = 2_048

/** The result of `expected` for a parser that has no inverse, and must only accept valid values. */
export const accepted = Symbol("accepted")

const allocated = (): number => {
  const { external_memory, used_heap_size } = getHeapStatistics()
  return used_heap_size + external_memory
}

/** Measures the synchronous part of `run`. A first call also compiles code and fills caches, so an excess must repeat twice. */
const withinAllocation = async (max: number, run: () => unknown): Promise<unknown> => {
  for (let attempt = 1, excesses = 0; ; attempt++) {
    const before = allocated()
    const running = run()
    const bytes = allocated() - before
    const result = await running
    if (bytes > max && ++excesses === 3) fail(`allocated ${bytes} bytes: expected at most ${max}`)
    // A collection can hide an excess.
    if (excesses === 0 || attempt === 6) return result
  }
}

export const parser = <A>(description: Description<A>): Parser => {
  const { baseAllocation = 2 ** 20, decode, expected, isStream = false, name, values, words = [] } = description
  const encode = (value: A): Buffer => Buffer.from(description.encode(value))
  const decodeWhole = (input: Buffer): unknown => decode(input, [input])

  const check = async (input: Buffer, places: ReadonlyArray<number>, valid?: { readonly value: A }) => {
    const max = baseAllocation + allocationPerByte * input.length
    const result = await withinAllocation(max, () => decodeWhole(input))
    if (isStream) deepStrictEqual(await decode(input, cut(input, places)), result, "the result depends on the cuts")
    if (valid !== undefined) {
      if (result === refused) fail("a valid input was refused")
      const wanted = expected === undefined ? valid.value : expected(valid.value)
      if (wanted !== accepted) deepStrictEqual(result, wanted)
    } else if (result !== refused && expected === undefined) {
      deepStrictEqual(await decodeWhole(encode(result as A)), result)
    }
    return result !== refused
  }

  const places = isStream ? cuts : fc.constant([])
  const caseOf = (kind: Case["kind"], input: Buffer, at: ReadonlyArray<number>, valid?: { value: A }): Case => ({
    kind,
    input,
    check: () => check(input, at, valid)
  })
  const valid = fc.tuple(values, places).map(([value, at]) => caseOf("valid", encode(value), at, { value }))
  const edited = fc
    .tuple(values, edits(words), places)
    .map(([value, all, at]) => caseOf("edited", all.reduce(edit, encode(value)), at))
  const random = fc
    .tuple(fc.uint8Array({ maxLength: 64, size: "max" }), places)
    .map(([bytes, at]) => caseOf("random", Buffer.from(bytes), at))
  return {
    name,
    check: (input) => check(input, [1]),
    cases: fc.oneof({ arbitrary: valid, weight: 2 }, { arbitrary: edited, weight: 7 }, { arbitrary: random, weight: 1 })
  }
}
