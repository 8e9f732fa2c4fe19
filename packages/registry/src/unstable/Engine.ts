/**
 * The untyped engine of a registry, on which both APIs are built. Only gc's own packages may use this module.
 *
 * @since 0.6.0
 */
export { type Engine, openEngine } from "../internal/engine.ts"
export type { Accept, Hold, HoldEnd } from "../internal/holds.ts"
export { keyProblem } from "../internal/keys.ts"
export type { Problem, Request, Ticket } from "../internal/lines.ts"
export { fullText, problemText } from "../internal/texts.ts"
