/**
 * Passes invalidations on to the `Reactivity` behind `sql.reactive()`.
 *
 * The layers of Effect's SQL clients use `Reactivity.layer`, whatever the app provides. Effect builds a layer only once, so a layer
 * that uses it too gets the same service. That service can't list its keys, so a gap invalidates those that this node has seen.
 */
import * as Effect from "effect/Effect"
import type * as Reactivity from "effect/reactivity/Reactivity"
import type * as Scope from "effect/Scope"
import { everything, type Keys } from "./invalidations.ts"

/** The maximum number of keys that are remembered for a gap. Those that were invalidated longest ago are forgotten. */
const maxSeen = 10_000

export class Followers {
  /** Several layers may have added one service, and each removes its own entry. */
  readonly #entries = new Set<{ readonly service: Reactivity.Reactivity }>()
  readonly #seen = new Set<string>()

  /** Passes invalidations on to a service until the scope closes. */
  add(service: Reactivity.Reactivity): Effect.Effect<void, never, Scope.Scope> {
    return Effect.suspend(() => {
      const entry = { service }
      this.#entries.add(entry)
      return Effect.addFinalizer(() => Effect.sync(() => this.#entries.delete(entry)))
    })
  }

  invalidate(keys: Keys): void {
    for (const key of keys) if (key !== everything) this.#remember(key)
    const affected = keys.includes(everything) ? [...this.#seen, ...keys] : keys
    const services = new Set([...this.#entries].map(({ service }) => service))
    for (const service of services) service.invalidateUnsafe(affected)
  }

  #remember(key: string): void {
    this.#seen.delete(key)
    this.#seen.add(key)
    if (this.#seen.size > maxSeen) this.#seen.delete(this.#seen.values().next().value as string)
  }
}
