/**
 * All kinds of metadata entry that gc's packages publish. A tool meets nodes with packages that it hasn't got, so their entries are
 * listed here. A test compares this table with the comment of cluster/Cluster.ts.
 */
import { groupEntry, listEntry, procedureEntry } from "../../calls/protocol/names.ts"
import { summariseBy, type Summary } from "../../cluster/internal/ownMetadata.ts"
import { deathsEntry, jobEntry, lostEntry, markEntry } from "../../leader/protocol/entryKinds.ts"
import { presenceEntry } from "../../presence/protocol/names.ts"
import { type EntryKind, stoppingEntry } from "../../protocol/wire/ownKeys.ts"
import { topicsEntry } from "../../topics/protocol/names.ts"

export const ownKeys = {
  procedure: procedureEntry,
  group: groupEntry,
  nameList: listEntry,
  stopping: stoppingEntry,
  presence: presenceEntry,
  topics: topicsEntry,
  cache: { key: "gc.cache", value: /^1$/, label: "caches" },
  job: jobEntry,
  mark: markEntry,
  deaths: deathsEntry,
  lostJobs: lostEntry,
  runner: { key: "effect-cluster.runner", value: /^\d+$/ },
  machine: { key: "effect-cluster.machine", value: /^\d+$/ },
  shards: { key: "effect-cluster.shards", value: /^\d+(?: |$)/, label: "entities" },
  // The socket.io adapter names the next two keys after its channel, so only those of the default channel are listed.
  socketIo: { key: "socket.io", value: /^1$/, label: "socket.io" },
  socketIoRelay: { key: "socket.io.relay", value: /^[\w-]{8}$/ }
} as const satisfies Readonly<Record<string, EntryKind>>

/** Splits metadata into the entries of the app, and counts for those of gc. */
export const summarise = (metadata: Readonly<Record<string, string>>): Summary =>
  summariseBy(Object.values(ownKeys), metadata)
