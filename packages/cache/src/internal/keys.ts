/** What a write affects, as the app gives it and as the nodes pass it on. */
import type { OptionInvalid } from "@gc/core/Cluster"
import * as AppValues from "@gc/core/unstable/AppValues"
import { invalidKey } from "./options.ts"

/** Something that a cache has to forget. */
export interface Invalidation {
  readonly key: string
  /** Whether it affects every key that starts with `key`. */
  readonly isPrefix: boolean
  /** Whether a write may still commit. See `doubts.ts`. */
  readonly isInDoubt: boolean
  /** Whether the write may be part of a transaction that gc can't see. See `rechecks.ts`. */
  readonly needsRecheck: boolean
}

export const all: Invalidation = { key: "", isPrefix: true, isInDoubt: false, needsRecheck: false }

export const inDoubt = (invalidation: Invalidation): Invalidation => ({
  ...invalidation,
  isInDoubt: true,
  needsRecheck: false
})

export const committed = (invalidation: Invalidation): Invalidation => ({ ...invalidation, needsRecheck: false })

export const allInDoubt: Invalidation = inDoubt(all)

/** Reads a key, a prefix or a list of them. The result is a copy, so the app may reuse its list during the write. */
export const readKeys = (keys: unknown): Array<Invalidation> | OptionInvalid => {
  const invalidations: Array<Invalidation> = []
  for (const given of Array.isArray(keys) ? (keys as Array<unknown>) : [keys]) {
    const isPrefix = typeof given !== "string"
    const key = isPrefix ? AppValues.peek(given, "prefix") : given
    if (typeof key !== "string")
      return invalidKey(given, 'a string, a prefix such as { prefix: "tenant-7/" }, or a list of them')
    // Forgetting everything twice more would load the whole cache three times.
    invalidations.push({ key, isPrefix, isInDoubt: false, needsRecheck: !isPrefix || key !== "" })
  }
  return invalidations
}
