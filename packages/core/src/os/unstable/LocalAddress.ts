/**
 * Finds the addresses at which other machines can reach this one. Only gc's own packages may use this module.
 *
 * @since 0.5.0
 */
export * from "../internal/localAddress.ts"
