/** The processes of a cluster under test, and the operations that all such clusters need. */
import * as Effect from "effect/Effect"
import { randomBytes } from "node:crypto"
import type { Child } from "./Child.ts"
import { now } from "./clock.ts"
import { Conditions } from "./Conditions.ts"
import { HarnessError, type Slot } from "./slots.ts"

/** How a process keeps its fleet informed. */
export interface Watcher {
  /** Called after each report of the process. */
  readonly onChange: () => void
  readonly onFailure: (problem: string) => void
}

/** A worker that can become a node. It takes the name of its slot when it joins. */
export interface FleetProcess extends Child {
  /** Whether it has loaded its modules. */
  readonly ready: boolean
  readonly isEnding: boolean
  leave(within: number): Promise<boolean>
}

/** The default timeout for starts and answers, in milliseconds. It is generous, since no measurement depends on it. */
export const defaultTimeout = 180_000

export abstract class Fleet<Process extends FleetProcess> {
  readonly slots: ReadonlyArray<Slot>
  /** All processes that became nodes, in the order in which they joined. */
  readonly joined: Array<Process> = []
  /** Failures of processes that no scenario expects. */
  readonly problems: Array<string> = []
  protected readonly cookie: string = `hex:${randomBytes(32).toString("hex")}`
  protected readonly conditions: Conditions = new Conditions()
  readonly #running = new Set<Process>()
  readonly #leaveTimeout: number

  /** `leaveTimeout` is the time that each process has to leave at the end, in milliseconds. */
  constructor(slots: ReadonlyArray<Slot>, leaveTimeout: number) {
    this.slots = slots
    this.#leaveTimeout = leaveTimeout
  }

  /** The current nodes, in the order of the slots. */
  get live(): ReadonlyArray<Process> {
    return this.slots.flatMap(({ name }) => this.joined.findLast((each) => each.name === name && !each.isEnding) ?? [])
  }

  /** Sends SIGKILL, and returns the time. */
  readonly kill = (victim: Process): Effect.Effect<number> => this.#signal(victim, "SIGKILL")

  /** Sends SIGTERM, at which the node leaves, and returns the time. */
  readonly terminate = (victim: Process): Effect.Effect<number> => this.#signal(victim, "SIGTERM")

  /** Sends SIGSTOP, and returns the time. */
  readonly freeze = (victim: Process): Effect.Effect<number> => this.#signal(victim, "SIGSTOP")

  /** Sends SIGCONT, and returns the time. */
  readonly thaw = (victim: Process): Effect.Effect<number> => this.#signal(victim, "SIGCONT")

  /** Waits until a condition holds, and returns whether it did within `timeout` milliseconds. */
  readonly waitUntil = (holds: () => boolean, timeout: number): Effect.Effect<boolean> =>
    Effect.promise((signal) => this.conditions.until(() => holds() || undefined, signal)).pipe(
      Effect.timeoutOrElse({ duration: timeout, orElse: () => Effect.succeed(false) })
    )

  /** Waits until a condition holds. Fails after the timeout, and when a process fails. */
  readonly expect = (what: string, holds: () => boolean, timeout = defaultTimeout): Effect.Effect<void, HarnessError> =>
    Effect.flatMap(
      this.waitUntil(() => this.problems.length > 0 || holds(), timeout),
      (held) => {
        if (this.problems.length > 0) return Effect.fail(new HarnessError({ what: this.problems.join("; ") }))
        if (held) return Effect.void
        return Effect.fail(new HarnessError({ what: `timed out after ${timeout / 1_000} s waiting for ${what}` }))
      }
    )

  /** Lets all processes leave. Kills those that do not leave in time, and returns their names. */
  readonly close: Effect.Effect<ReadonlyArray<string>> = Effect.promise(async () => {
    const running = [...this.#running]
    const left = await Promise.all(running.map((member) => member.leave(this.#leaveTimeout)))
    return running.flatMap(({ name }, index) => (left[index] === true ? [] : name))
  })

  /** Starts a process for each slot, and waits until they have loaded their modules, so that no measurement includes that. */
  protected load(
    slots: ReadonlyArray<Slot>,
    spawn: (slot: Slot, watcher: Watcher) => Process
  ): Effect.Effect<ReadonlyArray<Process>, HarnessError> {
    const onChange = (): void => this.conditions.recheck()
    const onFailure = (problem: string): void => {
      this.problems.push(problem)
      onChange()
    }
    return Effect.suspend(() => {
      const spawned = slots.map((slot) => spawn(slot, { onChange, onFailure }))
      for (const each of spawned) {
        this.#running.add(each)
        void each.ended.then(() => this.#running.delete(each)).then(onChange)
      }
      return Effect.as(
        this.expect("processes to load", () => spawned.every(({ ready }) => ready)),
        spawned
      )
    })
  }

  #signal(victim: Process, signal: NodeJS.Signals): Effect.Effect<number> {
    return Effect.sync(() => {
      const at = now()
      victim.signal(signal)
      return at
    })
  }
}
