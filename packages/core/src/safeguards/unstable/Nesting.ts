/**
 * Explains values that are nested too deeply. Only gc's own packages may use this module.
 *
 * @since 0.1.0
 */
export { tooDeep } from "../internal/nesting.ts"
