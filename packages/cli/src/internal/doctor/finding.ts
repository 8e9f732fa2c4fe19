/** The result of one check, as `--json` prints it. The discoveries create theirs with the same functions. */
export { failed, ok, skipped, type StepFinding as Finding, warning } from "@gc/core/unstable/Errors"
