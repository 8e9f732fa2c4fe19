/**
 * Holds invalidations back until their SQL transaction has committed. Only gc's own packages may use this module, and only those
 * that depend on one minor version of Effect.
 *
 * @since 0.6.0
 */
export { afterCommit } from "../safeguards/internal/transactions.ts"
