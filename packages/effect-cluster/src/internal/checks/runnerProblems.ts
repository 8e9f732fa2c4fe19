/** Finds the ways in which the runners in the database can disagree with the members of the cluster. */
import type { Member } from "@gc/core/Member"
import type { Runner } from "effect/cluster/Runner"
import type { RunnerAddress } from "effect/cluster/RunnerAddress"
import { isAnnounced } from "../runners/announcement.ts"
import type { RunnerHealth } from "../runners/health.ts"
import { formatRunnerAddress, runnerAddressOf } from "../runners/runnerAddress.ts"
import type { Problems } from "./warning.ts"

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
    "the remaining runners will take over their entities after shardLockExpiration"
  )
}

/**
 * Returns a warning if another runner has this node's name. That happens easily, because all
 * programs without a cluster configuration use the same name.
 */
export const namesakeWarning = (self: RunnerAddress, registered: ReadonlyArray<Runner>): string | undefined =>
  registered.some(({ address }) => address.host === self.host && address.port !== self.port)
    ? `another process called ${self.host} is registered in this database, so calls from this node to its ` +
      "entities get no response. Either give the two processes different names and let them join the same " +
      "cluster, or give each its own database. If the other process has died, its entities will start here " +
      "within shardLockExpiration"
    : undefined

/**
 * Warnings about members that run entities but are not in this node's database, by address. They use another database, or their
 * registration has expired.
 */
export const otherDatabaseWarnings = (members: ReadonlyArray<Member>, registered: ReadonlyArray<Runner>): Problems => {
  const listed = new Set(registered.map(({ address }) => formatRunnerAddress(address)))
  const missing = members.filter(
    (member) => isAnnounced(member) && !listed.has(formatRunnerAddress(runnerAddressOf(member)))
  )
  return Object.fromEntries(
    missing.map((member) => [formatRunnerAddress(runnerAddressOf(member)), notRegisteredWarning(member.name)])
  )
}

const notRegisteredWarning = (name: string): string =>
  `${name} runs entities but is not registered in this node's database, so entities may run twice; if the ` +
  `database has just been unavailable, the registration has only expired, and ${name} will renew it; otherwise, give all ` +
  `nodes the same database (a SQLite file only works on one machine), and check that ${name} can reach it`
