import { type EntryKind, isEntryOf, keysOfKind } from "../../protocol/wire/ownKeys.ts"

/** The entries of the app in a node's metadata, and counts such as `"2 presences"` for those of gc. */
export interface Summary {
  readonly entries: ReadonlyArray<readonly [string, string]>
  readonly counts: ReadonlyArray<string>
}

/** Summarises metadata, in which the entries of these kinds are gc's. */
export const summariseBy = (kinds: ReadonlyArray<EntryKind>, metadata: Readonly<Record<string, string>>): Summary => {
  const countOf = (some: ReadonlyArray<EntryKind>): number => some.flatMap((kind) => keysOfKind(metadata, kind)).length
  const counts = [...Map.groupBy(kinds, ({ many }) => many)].flatMap(([many, alike]) => {
    if (many === undefined) return []
    const count = countOf(alike.filter(({ isOverflow }) => isOverflow !== true))
    const text = `${count} ${count === 1 ? alike[0]?.one : many}`
    if (countOf(alike) > count) return [`more than ${text}`]
    return count === 0 ? [] : [text]
  })
  const labels = kinds.flatMap((kind) => (kind.label !== undefined && countOf([kind]) > 0 ? [kind.label] : []))
  const entries = Object.entries(metadata).filter(([key, value]) => !kinds.some((kind) => isEntryOf(kind, key, value)))
  return { entries, counts: [...counts, ...labels] }
}
