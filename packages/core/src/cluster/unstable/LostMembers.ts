/**
 * Distinguishes the lost members that a node is searching for from its other peers. Most of them have crashed and been
 * replaced, so tools must not present them as a problem for the 24 hours that the search lasts. Only gc's own packages
 * may use this module.
 *
 * @since 0.2.0
 */
export { isLost } from "../internal/lostMembers.ts"
