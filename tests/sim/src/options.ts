import { chosen, commandLine, integer, WrongOption } from "@gc/harness/commandLine"
import { comparedScenarios } from "./detectorTable.ts"
import { mutants } from "./mutants.ts"
import { scenarios } from "./scenarios/index.ts"

/** The options of a run. */
export interface Options {
  readonly plan: "short" | "default" | "long"
  readonly scenarios: ReadonlyArray<string>
  /** `undefined` uses the sizes of the plan. */
  readonly sizes: ReadonlyArray<number> | undefined
  readonly seeds: number | undefined
  readonly seed: number | undefined
  readonly mutant: string | undefined
  readonly mutants: boolean
  /** Whether to run the scenarios that compare detectors, and print their table. */
  readonly detectors: boolean
  readonly threads: number
  readonly json: boolean
}

const names = scenarios.map(({ name }) => name)

export const usage = `npm run sim -- [options]
  --short, --long       fewer seeds (as in CI), or more, with up to 500 nodes
  --scenario a,b        only these of: ${names.join(", ")}
  --n 10,50             only these numbers of nodes
  --seeds 5             the number of seeds for each size
  --seed 17             only this seed, with 10 nodes unless --n is given
  --mutant name         a protocol with a fault: ${mutants.map(({ name }) => name).join(", ")}
  --mutants             checks that every mutant is caught
  --detectors           compares the failure detectors in a table
  --threads 2           the number of worker threads
  --json                the measurements as JSON
`

const exclusions = [
  ["short", "long"],
  ["seed", "seeds"],
  ["detectors", "scenario"],
  ["detectors", "mutants"],
  ...(["scenario", "n", "seed", "seeds", "mutant"] as const).map((other) => ["mutants", other] as const)
] as const

/** The values of a flag that accepts a list, without repetitions. */
const split = (values: ReadonlyArray<string>): ReadonlyArray<string> => [
  ...new Set(values.flatMap((value) => value.split(",")))
]

const optionalInteger = (flag: string, value: string | undefined, min: number, max: number): number | undefined =>
  value === undefined ? undefined : integer(flag, value, min, max)

export const readArguments = commandLine(
  "sim",
  {
    short: { type: "boolean" },
    long: { type: "boolean" },
    scenario: { type: "string", multiple: true },
    n: { type: "string", multiple: true },
    seeds: { type: "string" },
    seed: { type: "string" },
    mutant: { type: "string" },
    mutants: { type: "boolean" },
    detectors: { type: "boolean" },
    threads: { type: "string", default: "2" },
    json: { type: "boolean", default: false }
  },
  (given): Options => {
    for (const [one, other] of exclusions) {
      if (given[one] !== undefined && given[other] !== undefined)
        throw new WrongOption(`--${one} and --${other} exclude each other`)
    }
    const { detectors = false, long = false, mutant, n, scenario, short = false } = given
    const [first, second] = mutant === undefined ? [] : chosen("mutant", [mutant], mutants)
    if (second !== undefined) throw new WrongOption(`option "--mutant" is ${mutant}: expected one name`)
    const unlessNamed = detectors ? comparedScenarios : names
    return {
      plan: long ? "long" : short ? "short" : "default",
      scenarios: scenario === undefined ? unlessNamed : chosen("scenario", scenario, scenarios).map(({ name }) => name),
      sizes: n === undefined ? undefined : split(n).map((text) => integer("n", text, 2, 1_000)),
      seeds: optionalInteger("seeds", given.seeds, 1, 1_000_000),
      seed: optionalInteger("seed", given.seed, 0, 4_294_967_295),
      mutant: first?.name,
      mutants: given.mutants ?? false,
      detectors,
      threads: integer("threads", given.threads, 1, 64),
      json: given.json
    }
  }
)
