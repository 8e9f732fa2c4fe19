/** Runs one parser on the inputs of one seed. */
import * as fc from "fast-check"
import { type Case, kinds, type Parser } from "./parser.ts"

export type Counts = Record<Case["kind"], { inputs: number; accepted: number }>

export interface Failure {
  readonly input: Uint8Array
  readonly problem: string
}

export interface Outcome {
  readonly counts: Counts
  readonly failure?: Failure
}

export const noCounts = (): Counts =>
  Object.fromEntries(kinds.map((kind) => [kind, { inputs: 0, accepted: 0 }])) as Counts

/** The maximum of attempts to make a failing input smaller. */
const maxShrinks = 3_000

/** Stops at the first failure. The first inputs of a seed are the same for any `count`. */
export const runBatch = async (
  { cases }: Parser,
  seed: number,
  count: number,
  onInput?: (input: Buffer) => void
): Promise<Outcome> => {
  const counts = noCounts()
  let failure: Failure | undefined
  let shrinks = 0
  const holds = async ({ check, input, kind }: Case): Promise<boolean> => {
    if (failure !== undefined && ++shrinks > maxShrinks) return true
    onInput?.(input)
    try {
      const isAccepted = await check()
      if (failure !== undefined) return true
      counts[kind].inputs++
      if (isAccepted) counts[kind].accepted++
      return true
    } catch (error) {
      failure = { input, problem: error instanceof Error ? (error.stack ?? error.message) : String(error) }
      return false
    }
  }
  try {
    await fc.assert(fc.property(cases, holds), { seed, numRuns: count })
  } catch (error) {
    // Without a failure, a generator or an encoder has thrown.
    if (failure === undefined) throw error
  }
  return { counts, ...(failure && { failure }) }
}

export const describeFailure = (name: string, seed: number, { input, problem }: Failure): string => {
  const bytes = Buffer.from(input)
  return [
    `${name} failed: ${problem.slice(0, 3_000)}`,
    `input (${bytes.length} bytes): ${bytes.toString("hex", 0, 2_048)}`,
    `as text: ${JSON.stringify(bytes.toString("utf8", 0, 400))}`,
    `repeat it: npm run fuzz -- --only ${name} --seed ${seed}`
  ].join("\n")
}
