import type { RunnerHealth } from "./health.ts"

/** The maximum number of runners that the warning names. */
const maxNames = 3

/** Returns a warning if no entity runs on this side of a split, because the runners on the other side have the shards. */
export const minorityWarning = (
  incarnations: ReadonlyMap<string, number>,
  runners: ReadonlyArray<RunnerHealth>
): string | undefined => {
  const names = runners.flatMap(([{ address }, isHealthy]) =>
    isHealthy && !incarnations.has(address.host) ? [address.host] : []
  )
  if (names.length === 0) return undefined
  const rest = names.length > maxNames ? ` and ${names.length - maxNames} more` : ""
  return (
    "this node is not running entities, because the database lists runners that are not among its members " +
    `(${names.slice(0, maxNames).join(", ")}${rest}). Check why this node cannot find them. If they have died, ` +
    "entities will start here after shardLockExpiration"
  )
}
