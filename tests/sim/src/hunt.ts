import { type Mutant, mutants } from "./mutants.ts"
import { loadProtocol, mutate } from "./mutate.ts"
import { complaints, isMet, replay, summarize } from "./report.ts"
import { runScenario } from "./run.ts"
import { scenarioOf } from "./scenarios/index.ts"

/** The first seed that exposes a mutant, and the bound or rule that it breaks. */
export interface Catch {
  readonly seed: number
  readonly shows: string
}

/** Runs the scenario of a mutant with one seed after the other, until it breaks a rule that the real protocol keeps. */
export const hunt = async (mutant: Mutant, seeds: number): Promise<Catch | undefined> => {
  const mutated = mutate(mutant)
  try {
    const protocol = await loadProtocol(mutated.module)
    const real = await loadProtocol(undefined)
    const scenario = scenarioOf(mutant.scenario)
    for (let seed = 1; seed <= seeds; seed++) {
      const row = summarize(scenario, mutant.size, [runScenario(protocol, scenario, mutant.size, seed)])
      if (isMet(row)) continue
      const shows = complaints([row])[0] ?? ""
      if (shows.includes("ReferenceError")) throw new Error(`mutant ${mutant.name} is no program: ${shows}`)
      const sound = summarize(scenario, mutant.size, [runScenario(real, scenario, mutant.size, seed)])
      if (isMet(sound)) return { seed, shows }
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
    say(`  ${replay(mutant.scenario, mutant.size, found.seed, mutant.name)}`)
  }
  say(`${caught} of ${mutants.length} mutants caught`)
  return caught === mutants.length
}
