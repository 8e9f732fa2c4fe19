import type { Activity } from "@gc/core/Observer"

/** One figure that an extension has reported on one node. */
export interface ExtensionFigure {
  readonly name: string
  readonly node: string
  readonly figure: string
  readonly value: number
}

/** One figure of an extension, added up over the nodes that have reported it. */
export interface ExtensionRow {
  readonly name: string
  readonly figure: string
  readonly nodes: number
  readonly total: number
}

/** Returns the figures in the latest report of each node, sorted by extension and node. */
export const extensionFigures = (reports: ReadonlyMap<string, Activity>): ReadonlyArray<ExtensionFigure> =>
  [...reports]
    .flatMap(([node, { extensions = [] }]) =>
      extensions.flatMap(({ counts, name }) =>
        Object.entries(counts).map(([figure, value]) => ({ name, node, figure, value }))
      )
    )
    .toSorted((one, other) => one.name.localeCompare(other.name, "en") || one.node.localeCompare(other.node, "en"))

export const extensionRows = (figures: ReadonlyArray<ExtensionFigure>): ReadonlyArray<ExtensionRow> =>
  Array.from(Map.groupBy(figures, ({ figure, name }) => `${name} ${figure}`).values(), (alike) => {
    const { figure, name } = alike[0] as ExtensionFigure
    return { name, figure, nodes: alike.length, total: alike.reduce((sum, { value }) => sum + value, 0) }
  })
