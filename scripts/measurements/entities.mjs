/** The region `<!-- entities: failover -->`, which shows the table that `npm run entities -- --measure` prints. */
import { markdown, rounded, tablesIn } from "./tables.mjs"

/** The titles on the page, each with its title in the output. */
const columns = {
  "gc with SQLite": "gc, SQLite",
  "gc with PostgreSQL": "gc, Postgres",
  "Effect's runners": "Effect's own runners, Postgres"
}
const rows = {
  "A process is killed": "kill -9, until its entities answer elsewhere",
  "A process shuts down": "SIGTERM, until they do",
  "A process joins (the slowest call)": "another joins: the slowest call",
  "A process freezes, with a `shardLockExpiration` of 10 s": "frozen, locks expire after 10 s",
  "A process loses its links, with the same setting": "cut off from the others, not from the database"
}

export const entityRegions = (output) => () => {
  const [[titles, ...measured]] = tablesIn(output)
  const missing = []
  const cellOf = (row, column) => {
    const cell = measured.find(([title]) => title === row)?.[titles.indexOf(column)] ?? ""
    if (!/\d/.test(cell)) missing.push(`${row}: ${column}`)
    // The two ends of a range can be the same once they are rounded.
    return rounded(cell).replace(/^(.+)–\1 /, "$1 ")
  }
  const cells = Object.entries(rows).map(([title, row]) => [
    title,
    ...Object.values(columns).map((column) => cellOf(row, column))
  ])
  return { text: markdown([["What happens", ...Object.keys(columns)], ...cells]), missing }
}
