/**
 * The policy and the reports for work that ends its process, which the guard of entities shares with that of jobs.
 * Only gc's own packages may use this module.
 *
 * @since 0.7.0
 */
export { countAtStake, Departures } from "../leader/internal/crashes/protocol/deploys.ts"
export {
  healthyAfter,
  lastWaitsUntil,
  quarantineAfter,
  quarantineOf
} from "../leader/internal/crashes/protocol/quarantine.ts"
export { logEarlyAttempt, reportQuarantine } from "../leader/internal/crashes/reportQuarantine.ts"
export { watchUncaught } from "../leader/internal/crashes/uncaught.ts"
