/**
 * The untyped engine behind the calls of `@gc/rpc` and `@gc/node`. Only gc's own packages may use this module.
 *
 * @since 0.5.0
 */
export * from "../internal/calls.ts"
export { entityCalls } from "../internal/callMetrics.ts"
