/** The report of a run, as `--json` prints it. */
import type { Ratio, Section } from "../section.ts"
import type { Environment } from "./environment.ts"

export interface Report {
  /** Whether no section failed, and a full run met all required targets. */
  readonly ok: boolean
  readonly seconds: number
  /** The duration of each part in seconds. */
  readonly took: Readonly<Record<string, number>>
  readonly quick: boolean
  readonly rounds: number
  readonly environment: Environment
  /** The results of `goals.ts`. */
  readonly machine: ReadonlyArray<Ratio>
  readonly sections: ReadonlyArray<Section>
}
