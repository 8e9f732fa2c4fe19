/** Tells the entries that gc puts into a node's metadata from those of the app. */
import { isEntryOf, keysOfKind, type OwnKey, ownKeys, ownValue } from "../../protocol/wire/ownKeys.ts"

/** What a summary calls some kinds of entry. Those without `many` are left out of it. */
const labels: ReadonlyArray<{ readonly kinds: ReadonlyArray<OwnKey>; readonly one: string; readonly many?: string }> = [
  { kinds: [ownKeys.procedure, ownKeys.group], one: "name", many: "names" },
  { kinds: [ownKeys.presence], one: "presence", many: "presences" },
  { kinds: [ownKeys.topics], one: "set of topics", many: "sets of topics" },
  { kinds: [ownKeys.job], one: "leader or schedule", many: "leaders or schedules" },
  // These entries hold the progress of schedules, which have already been counted as jobs.
  { kinds: [ownKeys.mark], one: "schedule" }
]

/** The packages that a summary mentions if a node has their entry. */
const packages = [
  [ownKeys.cache, "caches"],
  [ownKeys.shards, "entities"],
  [ownKeys.socketIo, "socket.io"]
] as const

/** Names what an entry of gc announces, such as `the presence "online"`. */
export const describe = (key: string, value: string): string | undefined => {
  const label = labels.find(({ kinds }) => kinds.some((kind) => isEntryOf(kind, key, value)))
  return label && `the ${label.one} "${key.slice(key.indexOf(".") + 1)}"`
}

/** Splits metadata into the entries of the app, and counts such as `"2 presences"` for those of gc. */
export const summarise = (
  metadata: Readonly<Record<string, string>>
): { readonly entries: ReadonlyArray<readonly [string, string]>; readonly counts: ReadonlyArray<string> } => {
  const hasList = ownValue(metadata, ownKeys.nameList) !== undefined
  const counts = labels.flatMap(({ kinds, many, one }) => {
    const { length } = kinds.flatMap((kind) => keysOfKind(metadata, kind))
    const count = `${length} ${length === 1 ? one : many}`
    if (hasList && kinds.includes(ownKeys.procedure)) return [`more than ${count}`]
    return length === 0 || many === undefined ? [] : [count]
  })
  const used = packages.flatMap(([kind, name]) => (ownValue(metadata, kind) === undefined ? [] : [name]))
  const entries = Object.entries(metadata).filter(
    ([key, value]) => !Object.values(ownKeys).some((kind) => isEntryOf(kind, key, value))
  )
  return { entries, counts: [...counts, ...used] }
}
