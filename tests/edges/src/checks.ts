/** How an operation has ended, and the ways in which gc can break its promise. */
import { GcError } from "@gc/node"

export const maxMessageSize = 1_048_576

/** The ways in which gc can break its promise. `setup` means that the test itself is wrong. */
export type Kind = "crash" | "unsettled" | "time" | "memory" | "text" | "leak" | "broken" | "setup"

export class Failure extends Error {
  readonly kind: Kind

  constructor(kind: Kind, message: string) {
    super(message)
    this.kind = kind
  }
}

export const expectThat = (isTrue: boolean, kind: Kind, otherwise: string): void => {
  if (!isTrue) throw new Failure(kind, otherwise)
}

/** The code of an error that gc has made itself. Any other value may be too awkward to look at. */
export const codeOf = (error: unknown): string | undefined => {
  try {
    return error instanceof GcError && typeof error.code === "string" ? error.code : undefined
  } catch {
    return undefined
  }
}

export interface Outcome {
  isSettled: boolean
  hasFailed: boolean
  result: unknown
}

/** Starts an operation. The result is kept in a box, because a promise would look for its `then`. */
export const start = (operation: () => unknown): Outcome => {
  const outcome: Outcome = { isSettled: false, hasFailed: false, result: undefined }
  const end = (hasFailed: boolean) => (result: unknown) =>
    void Object.assign(outcome, { isSettled: true, hasFailed, result })
  try {
    const result = operation()
    if (result instanceof Promise) result.then(end(false), end(true))
    else end(false)(result)
  } catch (error) {
    end(true)(error)
  }
  return outcome
}

/** Throws if an error of gc, with its `code` or its `_tag`, quotes a large value in full. */
export const expectShort = ({ hasFailed, result }: Outcome): void => {
  let length = 0
  try {
    if (hasFailed && (result instanceof GcError || (result instanceof Error && "_tag" in result)))
      length = result.message.length
  } catch {
    // Only an error of the app can be too awkward to look at.
  }
  expectThat(length <= maxMessageSize, "text", `an error has ${length} characters`)
}

/** What the scenes of both APIs have in common: two nodes in virtual time. */
export abstract class Stage {
  /** The length of the longest line in the log. */
  readonly longest: { line: number }
  /** Whether a node was asked to leave, so that nothing more can be expected of it. */
  isOver = false
  /** The number of combinations that have used these nodes before. */
  uses = 0

  constructor(longest: { line: number }) {
    this.longest = longest
  }

  abstract advance(millis: number): Promise<void>

  /** Ends what a combination has begun, and checks that the nodes can still call each other. */
  abstract expectWorking(): Promise<void>

  abstract close(): Promise<void>

  /** Lets time pass until something holds, for at most a minute. */
  async until(holds: () => boolean): Promise<boolean> {
    for (const millis of [0, 10, 100, 1_000, 1_000, 2_000, 6_000, 10_000, 40_000]) {
      await this.advance(millis)
      if (holds()) return true
    }
    return false
  }

  /** Runs an operation, which may succeed or fail, but has to end. */
  async settle(operation: () => unknown): Promise<Outcome> {
    const outcome = start(operation)
    expectThat(await this.until(() => outcome.isSettled), "unsettled", "the operation has not settled after a minute")
    expectShort(outcome)
    return outcome
  }
}
