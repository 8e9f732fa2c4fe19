import { assert, describe, it } from "vitest"
import { describeFailure, runBatch } from "../src/batch.ts"
import { adapterWire } from "../src/internals.ts"
import { parsers } from "../src/parsers.ts"
import { unavailable } from "../src/schemas/pairs.ts"
import { joinMessages } from "../src/values.ts"

const seed = 1
/** Reading a configuration takes as long as a hundred other inputs. */
const countOf = (name: string): number => (["configuration", "variables"].includes(name) ? 40 : 200)

describe("fuzzing with valid, edited and random inputs", () => {
  it.for(parsers)("finds no fault in the parser $name", async (parser, { skip }) => {
    skip(parser.name.startsWith("shape-") && unavailable !== undefined, unavailable)
    const { counts, failure } = await runBatch(parser, seed, countOf(parser.name))
    if (failure !== undefined) assert.fail(describeFailure(parser.name, seed, failure))
    assert.isAbove(counts.valid.accepted, 0)
    assert.isAbove(counts.edited.inputs, 0)
  })
})

describe("the table of parsers", () => {
  it("has no name twice, because a run finds each parser by its name", () => {
    const names = parsers.map(({ name }) => name)
    assert.deepStrictEqual(names, [...new Set(names)])
  })
})

const { prepare, write } = adapterWire

/** Inputs that have broken a property. */
const found: ReadonlyArray<readonly [parser: string, what: string, input: Buffer]> = [
  [
    "dns",
    "62 bytes that claim 69,000 records",
    Buffer.from(
      "0007800000000200ffff0d00037765620473686f700000100001037765620473686f7000001c000100000000001000000000000000000000000000000001",
      "hex"
    )
  ],
  ["socket.io-fields", "a path that is no list", Buffer.from('["/",9,{"packet":[]},["a"]]')],
  ["socket.io-fields", "a path with an object as a key", Buffer.from('["/",9,{"packet":[]},[[{"toString":0}]]]')],
  [
    "socket.io-relay",
    "a credit of half a byte",
    joinMessages([write([prepare([1, 0, {}])]), write([prepare([1, 1, 0.5])])])
  ]
]

describe("inputs that once revealed a fault", () => {
  it.for(found)("the parser %s refuses %s", async ([name, , input]) => {
    assert.isFalse(await parsers.find((each) => each.name === name)?.check(input))
  })
})
