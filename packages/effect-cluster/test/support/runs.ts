import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"

interface Run {
  readonly entity: string
  readonly node: string
  readonly from: number
  to: number
}

/** Records when and where each entity runs, from its first message to the end of its finalizers. */
export class Runs {
  readonly #all: Array<Run> = []

  /** Records a run until the scope closes. Finalizers that the entity adds later run before its end. */
  record(entity: string, node: string): Effect.Effect<void, never, Scope.Scope> {
    return Effect.asVoid(
      Effect.acquireRelease(
        Effect.sync(() => {
          const run: Run = { entity, node, from: performance.now(), to: Infinity }
          this.#all.push(run)
          return run
        }),
        (run) =>
          Effect.sync(() => {
            run.to = performance.now()
          })
      )
    )
  }

  get count(): number {
    return this.#all.length
  }

  /**
   * Describes each entity that ran on two nodes at the same time, and for how many milliseconds.
   */
  get overlaps(): ReadonlyArray<string> {
    return this.#all.flatMap((one, index) =>
      this.#all.slice(index + 1).flatMap((other) => {
        const both = Math.min(one.to, other.to, performance.now()) - Math.max(one.from, other.from)
        return one.entity === other.entity && both > 0
          ? [`${one.entity} on ${one.node} and ${other.node} for ${Math.round(both)} ms`]
          : []
      })
    )
  }
}
