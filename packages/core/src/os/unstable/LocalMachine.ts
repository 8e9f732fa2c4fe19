/**
 * Describes this machine's home directory, network interfaces, clock and exhausted resources. Only gc's own packages may use this module.
 *
 * @since 0.5.0
 */
export * from "../internal/localMachine.ts"
export { shownPath } from "../internal/pathOrSecret.ts"
