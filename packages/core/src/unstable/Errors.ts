/**
 * Defines errors, explains their reason codes, and reads options from a `Config`.
 * Only gc's own packages may use this module.
 *
 * @since 0.5.0
 */
export * as Reason from "../errors/internal/reasons.ts"
export { TaggedError } from "../errors/internal/taggedError.ts"
export { configOf } from "../options/internal/configOf.ts"
