/** The sections of the benchmark: their context, measurements and ratios. */
import type { Rate } from "./labels.ts"

/** The samples of one subject. */
export interface Measurement {
  readonly section: string
  readonly what: string
  readonly contestant: string
  readonly unit: string
  /** One sample for each round. */
  readonly samples: ReadonlyArray<number>
  readonly note?: string
}

/** A bound for a value. */
export interface Target {
  readonly op: "<=" | ">="
  readonly bound: number
}

export const atLeast = (bound: number): Target => ({ op: ">=", bound })
export const atMost = (bound: number): Target => ({ op: "<=", bound })

/** Whether a target is met. It is "undecided" if the rounds disagree too much to tell. */
export type Verdict = "met" | "missed" | "undecided"

/** A ratio of two subjects, or the value of one. */
export interface Ratio {
  readonly what: string
  readonly of: string
  /** The other subject, or an empty string if `value` is no ratio. */
  readonly to: string
  /** The median of the ratios of all rounds. */
  readonly value: number
  /** The smallest and the largest ratio. */
  readonly spread?: readonly [number, number]
  /** The confidence interval of the median. */
  readonly interval?: readonly [number, number]
  readonly target?: Target
  /** The verdict of a section that measures until it has one. Without it, the report judges by `value` and `spread`. */
  readonly verdict?: Verdict
  /** A weaker bound. A full run that misses it fails. */
  readonly required?: Target
  /** The differences between the two subjects that matter for the comparison. */
  readonly likeForLike: string
}

export interface Section {
  readonly name: string
  readonly measurements: ReadonlyArray<Measurement>
  readonly ratios: ReadonlyArray<Ratio>
}

export interface RunContext {
  /** Whether processes run gc as published (its dist, in rivals/node_modules). Tests run its sources, without the rivals. */
  readonly published: boolean
  /** The subjects to measure. Default: all. */
  readonly subjects?: ReadonlyArray<string>
  /** The folder of another checkout, whose build of gc alternates with this one. */
  readonly against?: string
  /** Parts of the names of the rows that the section `operations` measures. Default: all. */
  readonly operations?: ReadonlyArray<string>
  /** The sizes of clusters to measure. */
  readonly nodes?: ReadonlyArray<number>
  /** The rates at which to publish. */
  readonly rates?: ReadonlyArray<Rate>
  /** The sizes of messages to measure, in bytes. */
  readonly sizes?: ReadonlyArray<number>
  /** A folder for CPU profiles of the processes of the sections that support it. */
  readonly cpuProf?: string
  readonly quick: boolean
  readonly rounds: number
  /** Prints a line of progress to stderr. */
  readonly progress: (line: string) => void
  /** Aborted by Ctrl-C. All child processes end then. */
  readonly signal: AbortSignal
}

/** Measures a section. */
export type RunSection = (context: RunContext) => Promise<Section>
