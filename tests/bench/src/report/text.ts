/** Formats a report for a terminal. */
import { textTable } from "@gc/harness/table"
import { environmentText } from "./environment.ts"
import { changeTable } from "./changes.ts"
import type { Report } from "./report.ts"
import { goalTable, measurementTables, ratioTable, type Table } from "./tables.ts"

const aligned = ({ columns, rows }: Table): string =>
  textTable([columns, ...rows])
    .map((line) => `  ${line}\n`)
    .join("")

/** The results of all targets that were measured, or an empty string if there are none. */
const targetsText = ({ machine }: Report): string =>
  machine.length === 0 ? "" : `targets\n${aligned(goalTable(machine))}\n`

export const reportText = (report: Report): string => {
  const { environment, sections, took } = report
  const ratios = sections
    .filter((section) => section.ratios.length > 0)
    .map(({ name, ratios }) => `${name}: ratios\n${aligned(ratioTable(ratios))}\n`)
  const measured = sections.flatMap(({ measurements, name }) =>
    measurementTables(measurements).map(({ table, what }) => `${name}: ${what}\n${aligned(table)}\n`)
  )
  const changes = changeTable(sections)
  const changed = changes.rows.length === 0 ? [] : [`this build and the old one\n${aligned(changes)}\n`]
  const times = Object.entries(took).map(([part, seconds]) => `${part} ${seconds} s`)
  return [
    ...changed,
    targetsText(report),
    ...ratios,
    ...measured,
    `${times.join(", ")}\n${environmentText(environment)}\n`
  ].join("")
}
