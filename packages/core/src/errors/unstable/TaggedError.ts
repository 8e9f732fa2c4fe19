/**
 * Defines error classes that show their message when they are logged. Only gc's own packages may use this module.
 *
 * @since 0.5.0
 */
export * from "../internal/taggedError.ts"
