import { begin, chosen, commandLine, integer } from "@gc/harness/commandLine"
import { assert, describe, it } from "vitest"

const fruits = [{ name: "apple" }, { name: "pear" }]

const read = commandLine(
  "shop",
  { count: { type: "string", default: "1" }, fruit: { type: "string", multiple: true, default: [] } },
  ({ count, fruit }) => ({ count: integer("count", count, 1, 9), fruits: chosen("fruit", fruit, fruits) })
)

const wrong = (message: string) => ({
  _tag: "Wrong" as const,
  message: `shop: ${message} (--help lists the options)`
})

describe("a command line", () => {
  it("selects all entries of a list unless it names some", () => {
    assert.deepStrictEqual(read([]), { _tag: "Run", options: { count: 1, fruits } })
    const options = { count: 3, fruits }
    assert.deepStrictEqual(read(["--count", "3", "--fruit", "pear,apple"]), { _tag: "Run", options })
    assert.deepStrictEqual(read(["--count", "0", "-h"]), { _tag: "Help" })
  })

  it.each([
    [["--count", "ten"], 'option "--count" is ten: expected an integer from 1 to 9'],
    [["--fruit", "plum"], 'there is no fruit "plum": expected one of apple, pear'],
    [["--fruits"], "Unknown option '--fruits'"]
  ])("%j is rejected in one line", (args, message) => assert.deepStrictEqual(read(args), wrong(message)))

  it("passes on the errors of the program", () => {
    const broken = commandLine("shop", {}, () => {
      throw new TypeError("a bug")
    })
    assert.throws(() => broken([]), "a bug")
  })

  it("runs the program with its options", async () => {
    const runs: Array<unknown> = []
    await begin(read(["--fruit=pear"]), "", (options) => void runs.push(options))
    assert.deepStrictEqual(runs, [{ count: 1, fruits: [{ name: "pear" }] }])
  })
})
