import type { Change as CoreChange } from "@gc/core/Presence"
import type { OpenPresence } from "@gc/core/unstable/Features"
import * as Effect from "effect/Effect"
import type { Change } from "../Presence.ts"
import type { Runner } from "./runner.ts"

const changeOf = <T>({ _tag, key, node, value }: CoreChange<T>): Change<T> => ({
  type: _tag === "Set" ? "set" : "removed",
  node,
  key,
  value
})

/** Delivers the changes of a presence and its groups. All followers that have news are served in one later task. */
export class Followers<T> {
  readonly #view: OpenPresence<T>["view"]
  readonly #runner: Runner
  readonly #due = new Set<() => void>()

  constructor(view: OpenPresence<T>["view"], runner: Runner) {
    this.#view = view
    this.#runner = runner
  }

  /** Follows a group from its current entries, or from now on. Returns the function that ends this. */
  add(
    group: string | undefined,
    start: "entries" | "now",
    emit: (changes: ReadonlyArray<Change<T>>) => void
  ): () => void {
    let isEnded = false
    const deliver = (): void => {
      const changes = isEnded ? undefined : take()
      if (changes !== undefined && changes.length > 0) emit(changes.map(changeOf))
    }
    const { end, take } = this.#view.subscribe(group, () => this.#schedule(deliver))
    if (start === "now") take()
    return () => {
      isEnded = true
      end()
    }
  }

  #schedule(deliver: () => void): void {
    if (this.#due.size === 0) this.#runner.fork(Effect.map(Effect.yieldNow, () => this.#deliverAll()))
    this.#due.add(deliver)
  }

  /** A follower that gets news from a listener after its turn waits for the next task, so that I/O goes on. */
  #deliverAll(): void {
    const due = [...this.#due]
    this.#due.clear()
    for (const deliver of due) deliver()
  }
}
