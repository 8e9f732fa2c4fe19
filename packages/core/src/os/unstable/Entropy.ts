/**
 * Provides random bytes, which simulations replace with those of a seeded generator. Only gc's own packages may use this module.
 *
 * @since 0.5.0
 */
export * from "../internal/entropy.ts"
