/**
 * Makes a node's instance ID, nonces and seeds deterministic, so that you can reproduce a simulation. Only gc's own tests may use
 * this module.
 *
 * @since 0.1.0
 */
import * as Layer from "effect/Layer"
import { Entropy } from "@gc/core/unstable/Machine"
import { seededIntegers } from "../internal/seededRandom.ts"

/**
 * Creates an `Entropy` service for `@gc/core` that always produces the same bytes for the same seed. Give each node its
 * own seed, because two nodes with the same seed would get the same instance ID.
 *
 * **Gotchas**
 *
 * Only use this in tests. Anyone who knows the seed can predict every nonce.
 *
 * @category constructors
 * @since 0.1.0
 */
export const make = (seed: string | number): { readonly bytes: (length: number) => Uint8Array } => {
  const next = seededIntegers(seed)
  return { bytes: (length) => Uint8Array.from({ length }, () => next() & 0xff) }
}

/**
 * Provides the result of `make` as a layer, replacing the `Entropy` that `@gc/core` normally uses.
 *
 * @category layers
 * @since 0.1.0
 */
export const layer = (seed: string | number): Layer.Layer<never> => Layer.sync(Entropy, () => make(seed))
