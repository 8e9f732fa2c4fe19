/** What the app saw of a situation. A `to` of `Infinity` means that something hasn't ended. */
import type * as Exit from "effect/Exit"
import type { Event } from "./situation.ts"

export interface Span {
  readonly node: string
  readonly from: number
  to: number
}

/** One run of a handler, an activity or the singleton. */
export interface Run extends Span {
  /** The index of its call in the situation. */
  readonly id: number | undefined
  readonly entity: string
  /** Whether it has ended other than by an interruption. */
  isComplete: boolean
}

/** One copy of a desk, from the start of a setup to the end of its finalizer. */
export interface Copy extends Span {
  readonly entity: string
  readyAt: number
  closingAt: number
}

/** One call, as its caller saw it. */
export interface Attempt extends Span {
  readonly id: number
  readonly items: Array<number>
  exit?: Exit.Exit<unknown, unknown>
  /** Why the caller stopped waiting. */
  left?: "timeout" | "stop" | "death"
}

/**
 * Something that has happened to the workflow of a plan. A `suspension` is any interruption of its body, including one by a move.
 * A `takeover` accompanies the first replay on another node.
 */
export interface Moment {
  /** The index of its plan in the situation. */
  readonly plan: number
  readonly what:
    | "play"
    | "replay"
    | "takeover"
    | "start"
    | "finish"
    | "suspension"
    | "cancellation"
    | "end"
    | "undoing"
    | "undone"
    | "finalizer"
  /** The name of the step, or for a finalizer the tag of the exit that it was given. */
  readonly step?: string | undefined
  readonly node: string
  readonly at: number
}

export interface History {
  readonly moments: Array<Moment>
  /** What the database says about each execution, and about its activities under the keys `EXECUTION NAME`. */
  results: Readonly<Record<string, string>>
  readonly attempts: Array<Attempt>
  readonly runs: Array<Run>
  readonly copies: Array<Copy>
  readonly faults: Array<Span & Pick<Event, "fault">>
  /** The pauses that nodes have announced for work during which processes went down. */
  readonly pauses: Array<Omit<Span, "node">>
  /** The warnings and errors of Effect Cluster and of this package. */
  readonly log: Array<{
    readonly at: number
    readonly node: string
    readonly text: string
    readonly fields: Readonly<Record<string, unknown>>
  }>
  endedAt: number
}
