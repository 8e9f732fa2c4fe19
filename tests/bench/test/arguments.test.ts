import { describe, expect, it } from "vitest"
import { resolve } from "node:path"
import { readArguments } from "../src/arguments.ts"
import { chosen as clusters } from "../src/cluster/subjects.ts"
import { chosen as links } from "../src/links/subjects.ts"
import { roundsOf } from "../src/rounds.ts"
import type { RunContext } from "../src/section.ts"
import { sections } from "../src/sections.ts"

const optionsOf = (...args: ReadonlyArray<string>) => {
  const parsed = readArguments(args)
  if (parsed._tag !== "Run") throw new Error(`not run: ${JSON.stringify(parsed)}`)
  return parsed.options
}

const contextOf = (...args: ReadonlyArray<string>): RunContext => ({
  ...optionsOf(...args),
  published: true,
  progress: () => {},
  signal: new AbortController().signal
})

const names = (some: ReadonlyArray<{ readonly name: string }>) => some.map(({ name }) => name)

describe("the command line", () => {
  it("measures all sections by default", () => {
    expect(optionsOf()).toStrictEqual({ only: names(sections), quick: false, form: "text", rounds: 3 })
    expect(optionsOf("--quick").rounds).toBe(1)
  })

  it("names a wrong option, and what is expected", () => {
    const wrong = (...args: ReadonlyArray<string>) => {
      const parsed = readArguments(args)
      return parsed._tag === "Wrong" ? parsed.message : parsed._tag
    }
    expect(wrong("--nodes", "10,1")).toContain('option "--nodes" is 1: expected an integer from 2 to 300')
    expect(wrong("--sizes", "4")).toContain('option "--sizes" is 4: expected an integer from 8 to 1048576')
    expect(wrong("--rates", "max,fast")).toContain('option "--rates" is fast: expected an integer from 1 to 20000')
    expect(wrong("--rounds", "0")).toContain('"--rounds" is 0')
    expect(wrong("--json", "--markdown")).toContain("--json and --markdown exclude each other")
    expect(wrong("--only", "lnks")).toContain('there is no section "lnks"')
  })
})

describe("the benchmark's --against flag", () => {
  it("alternates between the current and the old build of gc, and leaves out other libraries", () => {
    const context = contextOf("--against", "old")
    expect(context.against).toBe(resolve("old"))
    expect(clusters(context)).toMatchObject([{ name: "gc" }, { name: "old gc", variant: "gc", old: true }])
    expect(names(links(context)).slice(0, 4)).toStrictEqual([
      "gc-tcp-batch",
      "old gc-tcp-batch",
      "gc-tcp-send",
      "old gc-tcp-send"
    ])
    expect(names(links(context)).filter((name) => !name.includes("gc-"))).toStrictEqual([])
  })

  it("also measures other contestants if --contestants names them", () => {
    const context = contextOf("--against", "old", "--contestants", "slab,gc-psk-send")
    expect(names(links(context))).toStrictEqual(["slab", "gc-psk-send", "old gc-psk-send"])
  })

  it("runs the full number of rounds even in sections that normally run fewer", () => {
    expect(
      [0, 1, 3].map((ofDefault) => roundsOf(contextOf("--against", "old", "--rounds", "4"), ofDefault))
    ).toStrictEqual([0, 4, 4])
  })
})
