import { type Mutant, mutants } from "./mutants.ts"
import { loadProtocol, mutate } from "./mutate.ts"
import { complaints, isMet, replay, summarize } from "./report.ts"
import { runScenario } from "./run.ts"
import { scenarioOf } from "./scenarios/index.ts"
import type { Protocol } from "./types.ts"
import { examples } from "./worlds/examples.ts"
import { generate } from "./worlds/plan.ts"
import { play } from "./worlds/play.ts"
import { loadReleased } from "./worlds/released.ts"

/** The bound or rule that a mutant breaks, and the command that shows it. */
export interface Catch {
  readonly shows: string
  readonly command: string
}

/** One run, which returns what has gone wrong in it, if anything has. */
type Trial = (protocol: Protocol, seed: number) => Catch | undefined

const scenarioTrial =
  ({ name, scenario, size }: Mutant): Trial =>
  (protocol, seed) => {
    const row = summarize(scenarioOf(scenario), size, [runScenario(protocol, scenarioOf(scenario), size, seed)])
    return isMet(row) ? undefined : { shows: complaints([row])[0] ?? "", command: replay(scenario, size, seed, name) }
  }

/** The examples come before the generated worlds. */
const worldTrial =
  ({ name, size }: Mutant, released: Protocol): Trial =>
  (current, seed) => {
    const plan = Object.values(examples)[seed - 1] ?? generate(seed, size)
    const [breach] = play({ current, released }, plan).breaches
    return (
      breach && { shows: breach.what, command: `npm run worlds -- --mutant ${name} --plan '${JSON.stringify(plan)}'` }
    )
  }

/** The seeds that are known to catch these mutants, and are tried first. If one is out of date, the search only takes longer. */
const likelySeeds: Readonly<Record<string, number>> = {
  hearsay: 57,
  "no-cap": 57,
  "conflict-for-ever": 12,
  "no-grace": 13,
  "search-without-exchange": 6,
  "dropped-for-good": 3,
  "dropped-and-redialed": 4,
  "infinity-reconnects": 23,
  "pauses-excuse-all": 5,
  "pause-as-slowness": 8,
  "hold-on-one-side": 21,
  "address-for-ever": 25,
  "moved-and-unlisted": 27,
  "one-node-an-address": 11,
  "redial-alone": 20,
  "no-cross-check": 17,
  "infinity-redials": 23,
  "checks-for-ever": 9,
  "checks-end-a-hold": 22
}

/** Whether the real protocol has passed a run, by its scenario, size and seed. Several mutants are caught in the same run. */
const realResults = new Map<string, boolean>()

/** Runs a mutant with one seed after the other, until it breaks a rule that the real protocol keeps. */
export const hunt = async (mutant: Mutant, seeds: number): Promise<Catch | undefined> => {
  const mutated = mutate(mutant)
  try {
    const protocol = await loadProtocol(mutated.module)
    const real = await loadProtocol(undefined)
    const trial = mutant.scenario === "worlds" ? worldTrial(mutant, await loadReleased()) : scenarioTrial(mutant)
    const allSeeds = Array.from({ length: seeds }, (_, index) => index + 1)
    for (const seed of new Set([likelySeeds[mutant.name] ?? 1, ...allSeeds])) {
      const found = trial(protocol, seed)
      if (found === undefined) continue
      if (found.shows.includes("ReferenceError")) throw new Error(`mutant ${mutant.name} is no program: ${found.shows}`)
      const run = `${mutant.scenario} ${mutant.size} ${seed}`
      const hasRealPassed = realResults.get(run) ?? trial(real, seed) === undefined
      realResults.set(run, hasRealPassed)
      if (hasRealPassed) return found
    }
    return undefined
  } finally {
    mutated.dispose()
  }
}

/** Catches every mutant. Returns false if one was not caught. */
export const catchMutants = async (say: (line: string) => void): Promise<boolean> => {
  let caught = 0
  for (const mutant of mutants) {
    const found = await hunt(mutant, 400)
    say(`${mutant.name}: ${mutant.what}`)
    if (found === undefined) {
      say("  NOT CAUGHT")
      continue
    }
    caught++
    say(`  ${found.shows}`)
    say(`  ${found.command}`)
  }
  say(`${caught} of ${mutants.length} mutants caught`)
  return caught === mutants.length
}
