/**
 * The parts of a presence, on which both `Presence` and `@gc/node` are built. Only gc's own packages may use this
 * module.
 *
 * @since 0.5.0
 */
export { type OpenPresence, openPresence } from "../internal/makePresence.ts"
