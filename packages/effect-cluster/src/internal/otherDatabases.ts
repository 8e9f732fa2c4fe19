import type { Member } from "@gc/core/Member"
import type { Runner } from "effect/cluster/Runner"
import { isAnnounced } from "./announcement.ts"
import { runnerAddressOf, formatAddress } from "./runnerAddress.ts"

/**
 * Warnings about members that run entities but are not in this node's database, by address. They use another database, or their
 * registration has expired.
 */
export const otherDatabaseWarnings = (
  members: ReadonlyArray<Member>,
  registered: ReadonlyArray<Runner>
): ReadonlyMap<string, string> => {
  const listed = new Set(registered.map(({ address }) => formatAddress(address)))
  const missing = members.filter((member) => isAnnounced(member) && !listed.has(formatAddress(runnerAddressOf(member))))
  return new Map(missing.map((member) => [formatAddress(runnerAddressOf(member)), notRegisteredWarning(member.name)]))
}

const notRegisteredWarning = (name: string): string =>
  `${name} runs entities but is not registered in this node's database, so entities may run twice; if the ` +
  `database has just been unavailable, the registration has only expired, and ${name} will renew it; otherwise, give all ` +
  `nodes the same database (a SQLite file only works on one machine), and check that ${name} can reach it`
