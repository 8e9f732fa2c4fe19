/** How much more CPU time an operation may need than in another build. */

export interface Bound {
  /** The highest ratio of the new CPU time to the old one. */
  readonly ratio: number
  /** Why the operation may cost more than the others. */
  readonly reason?: string
}

const usual: Bound = { ratio: 1.1 }

const cacheWrite: Bound = { ratio: 3.3, reason: "a write waits for the other nodes" }

/**
 * The costs that the next release accepts on purpose, by the version that it is compared with. They don't apply to any other
 * version, so they can't hide a later regression. Delete them after the release.
 */
const accepted: Readonly<Record<string, Readonly<Record<string, Bound>>>> = {
  "0.5.0": {
    "Effect: a call to a local entity": { ratio: 2, reason: "the result is copied through its schema" },
    "Effect: a write of a cache": cacheWrite,
    "@gc/node: a write of a cache": cacheWrite
  }
}

export const boundOf = (operation: string, oldVersion: string): Bound => accepted[oldVersion]?.[operation] ?? usual
