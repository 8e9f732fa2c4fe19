import type { Activity } from "@gc/core/Observer"

/** One figure that an extension reports, added up over its nodes. */
export interface ExtensionRow {
  readonly name: string
  readonly figure: string
  /** The number of nodes that have reported the figure. */
  readonly nodes: number
  readonly total: number
}

/** Adds up the figures in the latest report of each node, and sorts them by extension. */
export const extensionRows = (reports: Iterable<Activity>): ReadonlyArray<ExtensionRow> => {
  const figures = [...reports]
    .flatMap(({ extensions = [] }) => extensions)
    .flatMap(({ counts, name }) => Object.entries(counts).map(([figure, value]) => ({ name, figure, value })))
  return Array.from(Map.groupBy(figures, ({ figure, name }) => `${name} ${figure}`).values(), (alike) => {
    const { figure, name } = alike[0] as (typeof figures)[number]
    return { name, figure, nodes: alike.length, total: alike.reduce((sum, { value }) => sum + value, 0) }
  }).toSorted((one, other) => one.name.localeCompare(other.name, "en"))
}
