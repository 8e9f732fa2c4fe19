/**
 * The schedule behind `Leader.layerSchedule`, without its wait for the first lookups, and the candidate behind `Leader.make`.
 * Only gc's own packages may use this module.
 *
 * @since 0.2.0
 */
export { keepSchedule } from "../internal/keepSchedule.ts"
export { type Candidate, participate } from "../internal/participate.ts"
