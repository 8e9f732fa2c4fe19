/** Reads and writes Markdown tables of figures. A table is a list of rows, the first of which contains the titles. */

/** The present content of a region. */
export const regionOf = (page, kind, name) =>
  page.split(`<!-- ${kind}: ${name} -->`)[1].split(`<!-- /${kind} -->`)[0].trim()

/** The tables in a text. */
export const tablesIn = (text) =>
  (text.match(/^(?:\|.*\|(?:\n|$))+/gm) ?? []).map((table) =>
    table
      .trim()
      .split("\n")
      .filter((_, index) => index !== 1)
      .map((line) =>
        line
          .split("|")
          .slice(1, -1)
          .map((cell) => cell.trim())
      )
  )

/** Rounds each number in a cell to two significant digits, because another run wouldn't confirm a third. */
export const rounded = (cell) =>
  cell.replaceAll(/\d+(?:[,.]\d+)*/g, (number) =>
    Number(number.replaceAll(",", "")).toLocaleString("en-US", { maximumSignificantDigits: 2 })
  )

/** Formats a table. The first `labels` columns are aligned left, and the figures right. */
export const markdown = ([titles, ...rows], labels = 1) =>
  [
    "<!-- oxfmt-ignore -->",
    ...[titles, titles.map((_, index) => (index < labels ? "-" : "-:")), ...rows].map((cells) =>
      `| ${cells.join(" | ")} |`.replaceAll(/ {2,}/g, " ")
    )
  ].join("\n")
