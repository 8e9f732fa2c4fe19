/** Judges the streams, the messages to entities and the workflows of a rollout. Each step and each answer has to happen exactly once. */
import { type Build, directions, type Errand, type ErrandDeed, errands, type Id } from "./history.ts"

interface Process {
  readonly id: Id
  readonly build: Build
  readonly state: string
}

interface Progress {
  readonly errand: Errand
  readonly caller: Process
  /** The processes that have done its steps so far. */
  readonly handlers: Array<Process>
  hasReturned: boolean
}

/** The counts that have to be above 0. */
export const requiredErrands: ReadonlyArray<string> = [
  ...[...Object.keys(errands), "workflows that moved"].flatMap((what) =>
    directions.map((direction) => `${what} from ${direction}`)
  ),
  ...["old", "new"].map((build) => `streams that ${build} nodes finished while leaving`)
]

export class Errands {
  readonly #all = new Map<string, Progress>()
  readonly #count: (what: string, amount?: number) => void

  constructor(count: (what: string, amount?: number) => void) {
    this.#count = count
  }

  /** The errands that still lack a step or their return. */
  get unfinished(): ReadonlyArray<string> {
    return [...this.#all]
      .filter(([, { errand, handlers, hasReturned }]) => !hasReturned || handlers.length < errands[errand].steps)
      .map(([key, { errand }]) => `${errand}: ${key} never finished`)
  }

  /** Returns the violation that a deed shows, if any. */
  read(self: Process, deed: ErrandDeed): string | undefined {
    if (deed.is === "changed") return `values: ${self.id} received ${deed.value}`
    const key = `errand ${deed.n} of ${deed.is === "handled" ? deed.caller : self.id}`
    if (deed.is === "asking") {
      this.#all.set(key, { errand: deed.errand, caller: self, handlers: [], hasReturned: false })
      this.#count(deed.errand)
      return undefined
    }
    const progress = this.#all.get(key)
    if (progress === undefined) return `values: ${self.id} received ${key}, which was never started`
    const problem = deed.is === "handled" ? this.#onStep(progress, self, deed.step) : this.#onReturn(progress, deed)
    return problem === undefined ? undefined : `${progress.errand}: ${key} ${problem}`
  }

  #onStep({ caller, errand, handlers }: Progress, self: Process, step: number): string | undefined {
    if (step !== handlers.length + 1) return `did step ${step} on ${self.id} after step ${handlers.length}`
    const before = handlers.at(-1) ?? caller
    handlers.push(self)
    if (before.build !== self.build) {
      this.#count(`${step === 1 ? errand : "workflows that moved"} from ${before.build} to ${self.build}`)
    }
    if (errand === "streams" && self.state === "leaving" && self !== caller) {
      this.#count(`streams that ${self.build} nodes finished while leaving`)
    }
    return undefined
  }

  #onReturn(progress: Progress, { error, indexes }: Extract<ErrandDeed, { is: "returned" }>): string | undefined {
    progress.hasReturned = true
    if (error !== undefined) return `failed with ${error}`
    const { answers } = errands[progress.errand]
    if (answers > 1) this.#count(`items of ${progress.errand}`, indexes.length)
    const isRight = indexes.length === answers && indexes.every((index, at) => index === at + 1)
    return isRight ? undefined : `returned the parcels ${indexes.join()} of ${answers}`
  }
}
