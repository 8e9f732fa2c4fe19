/**
 * Rejects the options that a function doesn't know. Only gc's own packages may use this module.
 *
 * @since 0.5.0
 */
export { expectKnown, expectUnwrapped } from "../internal/knownOptions.ts"
