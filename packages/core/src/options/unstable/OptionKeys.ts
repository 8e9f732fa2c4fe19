/**
 * Detects misspelt option names. Only gc's own packages may use this module.
 *
 * @since 0.5.0
 */
export * from "../internal/optionKeys.ts"
export { configOf } from "../internal/configOf.ts"
