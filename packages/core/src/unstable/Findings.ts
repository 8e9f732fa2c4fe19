/**
 * Creates the findings of `gcluster doctor`.
 * Only gc's own packages may use this module.
 *
 * @since 0.7.0
 */
export { failed, ok, skipped, type StepFinding, warning } from "../plugin/internal/findings.ts"
