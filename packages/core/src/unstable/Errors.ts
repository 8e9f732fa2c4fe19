/**
 * Defines errors, explains their reason codes, rejects unknown options, and creates the findings of `gcluster doctor`.
 * Only gc's own packages may use this module.
 *
 * @since 0.5.0
 */
export { expectKnown, expectUnwrapped } from "../errors/internal/knownOptions.ts"
export { expectOptions } from "../cluster/internal/options/optionInvalid.ts"
export * from "../errors/internal/taggedError.ts"
export * from "../options/internal/codeFields.ts"
export { ignored, nearest, unknown } from "../options/internal/optionKeys.ts"
export { configOf } from "../options/internal/configOf.ts"
export * as Reason from "../errors/internal/reasons.ts"
export * from "../plugin/internal/findings.ts"
