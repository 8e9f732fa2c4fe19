/** The outcomes of the scenarios, and the machine that ran them. */
import { availableParallelism, loadavg } from "node:os"
import type { Row } from "./rows.ts"

/** The outcome of a scenario: its measurements, or the reason why it was skipped or failed. */
export type Outcome =
  | { readonly scenario: string; readonly about: string; readonly rows: ReadonlyArray<Row> }
  | { readonly scenario: string; readonly about: string; readonly skipped: string }
  | { readonly scenario: string; readonly about: string; readonly failed: string }

export interface Machine {
  readonly node: string
  readonly platform: string
  readonly cpus: number
  /** The load average of the last minute at the end of the run. It shows whether other programs were busy. */
  readonly load: number
}

export const machine = (): Machine => ({
  node: process.version,
  platform: `${process.platform} ${process.arch}`,
  cpus: availableParallelism(),
  load: loadavg()[0] ?? 0
})

/** Whether all bounds are met. A skipped scenario is no failure, unless all are skipped. */
export const isOk = (outcomes: ReadonlyArray<Outcome>): boolean =>
  outcomes.some((outcome) => "rows" in outcome) &&
  outcomes.every((outcome) => ("rows" in outcome ? outcome.rows.every(({ ok }) => ok) : "skipped" in outcome))
