import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { describe, expect, it } from "vitest"
import { readArguments } from "../src/options.ts"

const main = fileURLToPath(new URL("../src/main.ts", import.meta.url))

const run = (args: ReadonlyArray<string>) =>
  new Promise<{ readonly code: number; readonly stdout: string; readonly stderr: string }>((resolve) => {
    const child = execFile(process.execPath, [main, ...args], (_error, stdout, stderr) =>
      resolve({ code: child.exitCode ?? -1, stdout, stderr })
    )
  })

describe("readArguments", () => {
  it.each([
    [["--scenario", "bogus"], /no scenario "bogus".* kill, /],
    [["--scenario", "kill,,start"], /no scenario ""/],
    [["--seeds", "abc"], /"--seeds" is abc: expected an integer from 1 to 1000000/],
    [["--seeds", "0"], /--seeds/],
    [["--seed", "1.5"], /"--seed" is 1.5: expected an integer/],
    [["--seed", "-1"], /--seed/],
    [["--seed="], /"--seed" is empty/],
    [["--n", "0"], /"--n" is 0: expected an integer from 2 to 1000/],
    [["--n", "10,many"], /"--n" is many/],
    [["--n"], /--n .*missing/],
    [["--n", "--json"], /--n.* ambiguous/],
    [["--threads", "0"], /--threads/],
    [["--bogus"], /Unknown option '--bogus'.*--help/],
    [["--bogus=1"], /Unknown option '--bogus'.*--help/],
    [["-x"], /Unknown option '-x'.*--help/],
    [["kill"], /Unexpected argument 'kill'.*--help/],
    [["--mutant", "bogus"], /no mutant "bogus".* first-wins, /],
    [["--json=yes"], /--json.* does not take an argument/],
    [["--short", "--long"], /--short and --long exclude each other/],
    [["--seed", "1", "--seeds", "2"], /--seed and --seeds exclude each other/],
    [["--mutants", "--n", "10"], /--mutants and --n exclude each other/]
  ] as const)("rejects %j in one line", (args, message) => {
    expect(readArguments(args)).toStrictEqual({ _tag: "Wrong", message: expect.stringMatching(message) })
    expect(readArguments(args)).toMatchObject({ message: expect.not.stringContaining("\n") })
  })

  it("accepts valid arguments", () => {
    const args = ["--long", "--scenario", "kill,half", "--n=10,50", "--n", "100", "--seeds", "5", "--json"]
    expect(readArguments(args)).toMatchObject({
      options: {
        plan: "long",
        scenarios: ["kill", "half"],
        sizes: [10, 50, 100],
        seeds: 5,
        seed: undefined,
        threads: 2,
        json: true
      }
    })
    expect(readArguments([])).toMatchObject({ options: { plan: "default", sizes: undefined, mutants: false } })
  })
})

describe("the program", () => {
  it.each([["--scenario", "bogus"], ["--seeds", "abc"], ["--n", "0"], ["--bogus"], ["--mutant", "bogus"]])(
    "prints one line for %s %s, and exits with the code 2",
    async (...args) => {
      const { code, stderr, stdout } = await run(args.filter((each) => each !== undefined))
      expect([code, stdout]).toEqual([2, ""])
      expect(stderr).toMatch(new RegExp(`^sim: .*${args[0].slice(2)}.*\\n$`))
    }
  )
})
