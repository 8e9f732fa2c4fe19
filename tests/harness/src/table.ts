/** Tables with aligned columns. The first row contains the titles. */

type Rows = ReadonlyArray<ReadonlyArray<string>>

/** Whether a column is aligned to the right. */
type IsRight = (column: number) => boolean

/** The number of characters. `length` would count some of them twice. */
export const widthOf = (text: string): number => Array.from(text).length

const padded = (rows: Rows, isRight: IsRight, minWidth: number): Rows => {
  const widths = (rows[0] ?? []).map((_, column) =>
    Math.max(minWidth, ...rows.map((row) => widthOf(row[column] ?? "")))
  )
  return rows.map((row) =>
    widths.map((width, column) => {
      const text = row[column] ?? ""
      const padding = " ".repeat(width - widthOf(text))
      return isRight(column) ? padding + text : text + padding
    })
  )
}

/** The lines of a table for a terminal. */
export const textTable = (rows: Rows, isRight: IsRight = () => false): ReadonlyArray<string> =>
  padded(rows, isRight, 0).map((row) => row.join("  ").trimEnd())

/** The lines of a Markdown table. */
export const markdownTable = (rows: Rows, isRight: IsRight = () => false): ReadonlyArray<string> => {
  const [titles = [], ...body] = padded(rows, isRight, 3)
  const rule = titles.map((title, column) => "-".repeat(widthOf(title) - 1) + (isRight(column) ? ":" : "-"))
  return [titles, rule, ...body].map((row) => `| ${row.join(" | ")} |`)
}
