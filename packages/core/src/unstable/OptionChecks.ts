/**
 * Describes the options of functions, and rejects those that are unknown or invalid.
 * Only gc's own packages may use this module.
 *
 * @since 0.7.0
 */
export { expectOptions } from "../cluster/internal/options/optionInvalid.ts"
export { expectKnown, expectUnwrapped } from "../errors/internal/knownOptions.ts"
export { anyDuration, optional } from "../options/internal/codeFields.ts"
export { ignored, nearest } from "../options/internal/optionKeys.ts"
