/** The width of each column: that of its longest cell. */
export const widthsOf = (rows: ReadonlyArray<ReadonlyArray<string>>): ReadonlyArray<number> =>
  (rows[0] ?? []).map((_, column) => rows.reduce((width, row) => Math.max(width, row[column]?.length ?? 0), 0))

/** Rows of cells as lines with aligned columns. `colour` is applied after the padding, so escape codes take up no room. */
export const aligned = (
  rows: ReadonlyArray<ReadonlyArray<string>>,
  colour: (cell: string, row: number, column: number) => string
): ReadonlyArray<string> => {
  const widths = widthsOf(rows)
  return rows.map((cells, row) =>
    cells
      .map((cell, column) => colour(column === cells.length - 1 ? cell : cell.padEnd(widths[column] ?? 0), row, column))
      .join("  ")
      .trimEnd()
  )
}
