/**
 * Notices that a process joins a cluster again by accident. Only gc's own packages may use this module.
 *
 * @since 0.2.0
 */
export { Advice } from "../internal/node/joinedTwice.ts"
