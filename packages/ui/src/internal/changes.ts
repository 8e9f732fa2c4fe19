import type { Happening, State, Update } from "./update.ts"

type Group = Readonly<Record<string, object>>

const isSame = (one: object | undefined, other: object | undefined): boolean =>
  one === other || JSON.stringify(one) === JSON.stringify(other)

const changed = (before: Group, now: Group): Record<string, object | null> | undefined => {
  // A node may be called `__proto__`.
  const changes: Record<string, object | null> = Object.create(null)
  for (const [name, value] of Object.entries(now)) if (!isSame(before[name], value)) changes[name] = value
  for (const name of Object.keys(before)) if (!(name in now)) changes[name] = null
  return Object.keys(changes).length === 0 ? undefined : changes
}

const changedEvents = (before: ReadonlyArray<Happening>, now: ReadonlyArray<Happening>): ReadonlyArray<Happening> => {
  const old = new Map(before.map((each) => [each.id, each]))
  const news = now.filter((each) => !isSame(old.get(each.id), each))
  const left = new Set(now.map(({ id }) => id))
  const oldest = now[0]?.id ?? Infinity
  // An event that has vanished was merged into another, unless it is older than the oldest one. The page drops those
  // itself.
  const merged = before.filter(({ id }) => id > oldest && !left.has(id))
  return [...news, ...merged.map((each) => ({ ...each, nodes: [] }))]
}

/** The update that takes a page from `before` to `now`; `undefined` if nothing has changed. */
export const changes = (before: State, now: State, at: number): Update | undefined => {
  const parts: Record<string, unknown> = {}
  for (const part of ["nodes", "views", "absent", "jobs", "processes"] as const) {
    const found = changed(before[part], now[part])
    if (found !== undefined) parts[part] = found
  }
  for (const part of ["isSettled", "isSearching"] as const) if (before[part] !== now[part]) parts[part] = now[part]
  for (const part of ["failingSources", "checking", "starts", "gaps"] as const) {
    if (!isSame(before[part], now[part])) parts[part] = now[part]
  }
  const happened = changedEvents(before.happened, now.happened)
  if (happened.length > 0) parts["happened"] = happened
  return Object.keys(parts).length === 0 ? undefined : { at, ...parts }
}
