/**
 * Reads files after the start, so that a mount that hangs takes only one thread from the app.
 * Only gc's own packages may use this module.
 *
 * @since 0.4.5
 */
export { readInTurn } from "../internal/backgroundReads.ts"
