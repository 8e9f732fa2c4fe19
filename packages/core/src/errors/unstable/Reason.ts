/**
 * The meaning and the fix of each reason code. Only gc's own packages may use this module.
 *
 * @since 0.5.0
 */
export * from "../internal/reasons.ts"
