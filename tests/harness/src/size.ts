/**
 * The two sizes of a large test. It is brief by default, and full with `TEST_FULL=1`.
 *
 * These variables avoid the prefix `GC_`, because nodes read such variables as their configuration.
 */

const size = process.env["TEST_FULL"] ?? ""
if (!["", "0", "1"].includes(size)) throw new Error(`TEST_FULL is "${size}": expected 1 for the full size, or 0`)

export const isFull: boolean = size === "1"

/** Returns the value for the size of this run. */
export const sized = <const Brief, const Full = Brief>(brief: Brief, full: Full): Brief | Full =>
  isFull ? full : brief

/** A number of seeds, counted from 1, or a list of seeds and ranges such as `"9,20-34"`. */
type Seeds = number | string

/** Returns the seeds that `TEST_SEEDS` lists, or else those for the size of this run. */
export const seeds = (brief: Seeds, full: Seeds = brief): ReadonlyArray<number> => {
  const chosen = process.env["TEST_SEEDS"] || sized(brief, full)
  return (typeof chosen === "number" ? `1-${chosen}` : chosen).split(",").flatMap((range) => {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(range.trim()) ?? []
    const length = Number(last) - Number(first) + 1
    if (length > 0) return Array.from({ length }, (_, index) => Number(first) + index)
    throw new Error(`TEST_SEEDS is "${chosen}": expected seeds or ranges, as in 7,100-199`)
  })
}
