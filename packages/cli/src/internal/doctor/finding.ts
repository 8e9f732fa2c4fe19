import type * as Findings from "@gc/core/unstable/Findings"

/** The result of one check, as `--json` prints it. */
export type Finding = Findings.StepFinding
