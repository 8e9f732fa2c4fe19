/**
 * Turns the `Activity` reports of `observer.observe` into the rows and problems that the live page and `gcluster stats`
 * show. Only gc's own packages may use this module.
 *
 * Nodes report totals since their start. Add each report to a `History`, and ask it for the `Figures`, which compare
 * each node's latest report with its earliest of the last 30 seconds. A figure that isn't known is `undefined`, and
 * never 0. That applies to a node whose latest report is more than 10 seconds old, and to the rates of one that has
 * only reported once. A sum leaves those nodes out. Shares are between 0 and 1, times are in milliseconds, and counts
 * are those of the measured period.
 *
 * @since 0.5.0
 */
export { type Figures, History, maxReportAge } from "../internal/rates/history.ts"
export { describe, describeVersions, type Problem } from "../internal/rates/problems.ts"
export type { CacheRow, CallOnNode, CallRow, TopicsOnNode, TopicsRow } from "../internal/rates/rows.ts"
