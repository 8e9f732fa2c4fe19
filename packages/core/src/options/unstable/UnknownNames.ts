/**
 * Warns about options and events that don't exist. Only gc's own packages may use this module.
 *
 * @since 0.4.0
 */
export { warnOfName, warnOfOptions } from "../internal/unknownNames.ts"
