/**
 * The former name of the `Leader` module. Nodes compete for the same jobs, whichever of the two names they use.
 *
 * @since 0.1.0
 */
export { type Options, run } from "./Leader.ts"
