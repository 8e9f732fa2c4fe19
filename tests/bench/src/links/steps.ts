/** Runs the steps of a section. In each round, all subjects take a step one after the other, and then the next step. */
import { oldName } from "../builds.ts"
import { orderOf, roundsOf } from "../rounds.ts"
import type { Measurement, RunContext } from "../section.ts"
import { Samples } from "../samples.ts"
import type { Subject } from "./subjects.ts"
import { LinkPair } from "./pair.ts"
import { type Durations, Sampler } from "./sampler.ts"

const full: Durations = { sample: 250, warmUp: 60, first: 400 }
const quick: Durations = { sample: 80, warmUp: 20, first: 80 }

/** The name of the processes that a subject runs in. Those with the same program and build share them. */
const pairName = ({ old, pair }: Subject): string => (old ? oldName(pair) : pair)

/** The pairs of processes of a run. Each starts when it is first used, and does not start again after a failure. */
class Pairs {
  readonly #section: string
  readonly #context: RunContext
  readonly #started = new Map<string, Promise<LinkPair | undefined>>()

  constructor(section: string, context: RunContext) {
    this.#section = section
    this.#context = context
  }

  /** The pair of a subject, or `undefined` if it has failed. */
  of(subject: Subject): Promise<LinkPair | undefined> {
    const pair = pairName(subject)
    const known = this.#started.get(pair)
    if (known !== undefined) return known
    this.#context.progress(`${this.#section}: starting ${pair}`)
    const started = LinkPair.start(this.#context, subject).catch((error: unknown) => this.#onFailure(pair, error))
    this.#started.set(pair, started)
    return started
  }

  /** Kills a pair that has failed. */
  async drop(subject: Subject, error: unknown): Promise<void> {
    const pair = pairName(subject)
    const failed = await this.#started.get(pair)
    this.#started.set(pair, Promise.resolve(this.#onFailure(pair, error)))
    failed?.kill()
  }

  async end(): Promise<void> {
    const all = await Promise.all(this.#started.values())
    await Promise.all(all.map(async (pair) => pair?.end()))
  }

  #onFailure(pair: string, error: unknown): undefined {
    this.#context.progress(`${this.#section}: skips ${pair}: ${error instanceof Error ? error.message : String(error)}`)
  }
}

export interface Step {
  readonly what: string
  readonly of: ReadonlyArray<Subject>
  readonly measure: (pair: LinkPair, subject: Subject, samples: Samples) => Promise<void>
}

const runStep = async (
  section: string,
  context: RunContext,
  { measure, of, what }: Step,
  pairs: Pairs,
  samples: Samples
): Promise<void> => {
  for (const subject of of) {
    context.signal.throwIfAborted()
    const pair = await pairs.of(subject)
    if (pair === undefined) continue
    try {
      await measure(pair, subject, samples)
    } catch (error) {
      context.signal.throwIfAborted()
      context.progress(`${section}: ${subject.name} failed at ${what}`)
      await pairs.drop(subject, error)
    }
  }
}

export const runSteps = async (
  section: string,
  context: RunContext,
  stepsOf: (sampler: Sampler) => ReadonlyArray<Step>
): Promise<ReadonlyArray<Measurement>> => {
  const pairs = new Pairs(section, context)
  const samples = new Samples(section)
  const steps = stepsOf(new Sampler(context.quick ? quick : full))
  try {
    for (let round = 1; round <= context.rounds; round++) {
      for (const step of steps) {
        context.progress(`${section}: round ${round} of ${context.rounds}, ${step.what}`)
        const of = step.of.filter(({ rival }) => !rival || round <= roundsOf(context, 2))
        await runStep(section, context, { ...step, of: orderOf(of, round) }, pairs, samples)
      }
    }
  } finally {
    await pairs.end()
  }
  return samples.measurements
}
