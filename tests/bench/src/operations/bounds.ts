/** How much more CPU time an operation may need than in another build. */

export interface Bound {
  /** The highest ratio of the new CPU time to the old one. */
  readonly ratio: number
  /** Why the operation may cost more than the others. */
  readonly reason?: string
}

const usual: Bound = { ratio: 1.1 }

const cacheHit: Bound = { ratio: 3, reason: "each reader gets its own copy of the value" }
const cacheWrite: Bound = { ratio: 1.5, reason: "each node remembers the key, to forget it twice more" }
const callByName: Bound = {
  ratio: 1.5,
  reason: "its head has 17 bytes, with which 32 of these calls need a second write"
}

/**
 * The costs that the next release accepts on purpose, by the version that it is compared with. They don't apply to any other
 * version, so they can't hide a later regression. Delete them after the release.
 */
const accepted: Readonly<Record<string, Readonly<Record<string, Bound>>>> = {
  "0.6.0": {
    "Effect: a hit in a full cache": cacheHit,
    "Effect: a hit on a popular key in a full cache": cacheHit,
    "@gc/node: a hit in a full cache": cacheHit,
    "@gc/node: a hit on a popular key in a full cache": cacheHit,
    "Effect: a write of a cache": cacheWrite,
    "@gc/node: a write of a cache": cacheWrite,
    "@gc/node: a call with 3 fields": callByName
  }
}

export const boundOf = (operation: string, oldVersion: string): Bound => accepted[oldVersion]?.[operation] ?? usual
