import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import { everything, type LayerGraph } from "./layerGraph.ts"

/** The waits for one kind of work that are in progress, for each graph of layers and for `everything`. */
export class Work {
  readonly #waits = new Map<LayerGraph, { count: number; readonly ended: Latch.Latch }>()

  has(graph: LayerGraph): boolean {
    return this.#waits.has(graph)
  }

  /** Waits until a graph has no such work left. */
  ended(graph: LayerGraph): Effect.Effect<void> {
    return this.#waits.get(graph)?.ended.await ?? Effect.void
  }

  /** Records that a wait has begun or ended. */
  count(graph: LayerGraph, change: 1 | -1): void {
    for (const each of [graph, everything]) {
      const waits = this.#waits.get(each) ?? { count: 0, ended: Latch.makeUnsafe() }
      waits.count += change
      if (waits.count > 0) this.#waits.set(each, waits)
      else if (this.#waits.delete(each)) waits.ended.openUnsafe()
    }
  }
}
