/**
 * Keeps the handlers of an app out of the requests of others. Only gc's own packages may use this module.
 *
 * @since 0.2.0
 */
export { withoutContext } from "../internal/noContext.ts"
