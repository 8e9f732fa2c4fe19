import type { Row } from "./report.ts"
import { detectors, faultsFor } from "./scenarios/detectors.ts"

/** The names of the scenarios in the table of detectors. */
export const comparedScenarios: ReadonlyArray<string> = detectors.flatMap(faultsFor).map(({ name }) => name)

const seconds = (ms: number): string => (ms / 1_000).toFixed(1)

/** The time until `Down` if a scenario measures it; otherwise its false `Down` events, and the simulated node-hours. */
const cell = (row: Row | undefined): string => {
  const [first] = row?.figures ?? []
  if (row === undefined || first === undefined) return "–"
  if (!first.counted) return `${seconds(first.p50)} s, ${seconds(first.p99)} s`
  return `${first.total} in ${row.nodeHours.toFixed(1)} h`
}

/** A Markdown table with a line for each fault, and a column for each detector and size. */
export const detectorTable = (rows: ReadonlyArray<Row>): string => {
  const sizes = [...new Set(rows.map(({ size }) => size))].toSorted((a, b) => a - b)
  const columns = detectors.flatMap((detector) => sizes.map((size) => ({ detector, size })))
  const lines = faultsFor("lan").map(({ name }) => {
    const fault = name.replace(/-lan$/, "")
    const cells = columns.map(({ detector, size }) =>
      cell(rows.find((row) => row.scenario === `${fault}-${detector}` && row.size === size))
    )
    return [`\`${fault}\``, ...cells]
  })
  const head = ["scenario", ...columns.map(({ detector, size }) => `\`${detector}\`, ${size} nodes`)]
  return [head, ["-", ...columns.map(() => "-:")], ...lines].map((cells) => `| ${cells.join(" | ")} |`).join("\n")
}
