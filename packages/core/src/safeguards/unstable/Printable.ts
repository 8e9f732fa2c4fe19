/**
 * Escapes text that comes from users or other nodes, before it goes into a log or onto a terminal. Only gc's own
 * packages may use this module.
 *
 * @since 0.1.0
 */
export { oneLine, printable, printableField, quoted } from "../internal/printable.ts"
