import * as Effect from "effect/Effect"
import type { Engine } from "./engine.ts"

/** How often a waiting frame looks for a link, in milliseconds. */
const interval = 50

type Resume = (hasLink: Effect.Effect<boolean>) => void

/** The senders of one channel that are waiting for a link to a member. They go on in the order in which they came. */
export class LinkWaits {
  readonly #engine: Engine
  readonly #isOpen: () => boolean
  /** For each member, its senders, with the instance that each of them is waiting for. */
  readonly #waiting = new Map<string, Map<Resume, string>>()

  constructor(engine: Engine, isOpen: () => boolean) {
    this.#engine = engine
    this.#isOpen = isOpen
  }

  /** Whether a new frame would overtake one that is waiting for this member. */
  has(node: string): boolean {
    return this.#waiting.size > 0 && this.#waiting.has(node)
  }

  /** Waits until a member has a link, and returns `true`. Returns `false` if that run of the member is gone, or the channel has closed. */
  until(node: string): Effect.Effect<boolean> {
    return Effect.suspend(() => {
      const { links, state } = this.#engine
      if (node === state.self.name || (!this.has(node) && links.linkTo(node) !== undefined)) return Effect.succeed(true)
      return Effect.callback<boolean>((resume) => {
        const instance = this.#instanceOf(node)
        if (instance === undefined) return resume(Effect.succeed(false))
        const waiting = this.#waiting.get(node) ?? this.#watch(node)
        waiting.set(resume, instance)
        return Effect.sync(() => void waiting.delete(resume))
      })
    })
  }

  #watch(node: string): Map<Resume, string> {
    const { links, parts } = this.#engine
    const waiting = this.#waiting.getOrInsert(node, new Map())
    const check = (isRunning: boolean): void => {
      for (const [resume, instance] of waiting) {
        const isPresent = isRunning && this.#instanceOf(node) === instance
        if (isPresent && links.linkTo(node) === undefined) continue
        waiting.delete(resume)
        resume(Effect.succeed(isPresent))
      }
      if (waiting.size === 0) this.#waiting.delete(node)
      else checkLater()
    }
    // The node interrupts its fibers once it has left, and the senders must hear of that too.
    const checkLater = (): void =>
      void parts.fork(Effect.sleep(interval)).addObserver(({ _tag }) => check(_tag === "Success"))
    checkLater()
    return waiting
  }

  #instanceOf(node: string): string | undefined {
    const member = this.#engine.state.members.get(node)
    return !this.#isOpen() || member?.state === "down" || member?.state === "left" ? undefined : member?.instance
  }
}
