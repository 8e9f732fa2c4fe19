/**
 * The untyped engine behind the calls of `@gc/rpc` and `@gc/node`, and the JSON format of procedures that both speak.
 * Only gc's own packages may use this module.
 *
 * @since 0.5.0
 */
export {
  Call,
  type Calls,
  callsOf,
  type Failure,
  maxCalls,
  mayHaveRun,
  type Served,
  startWaitingCalls
} from "../calls/internal/calls.ts"
export { entityCalls } from "../calls/internal/callMetrics.ts"
export { type Codec, codecOf, reasonOf, writeWithin } from "../calls/internal/procedureCodecs.ts"
export * from "../calls/internal/procedureErrors.ts"
export * from "../calls/internal/procedureFailures.ts"
export * from "../calls/internal/procedureParts.ts"
export * from "../calls/internal/procedurePayloads.ts"
export * from "../calls/internal/servedNames.ts"
export * from "../calls/internal/spans.ts"
export { discardAnswer } from "../calls/internal/unreadableAnswers.ts"
