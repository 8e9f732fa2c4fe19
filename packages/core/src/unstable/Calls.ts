/**
 * The untyped engine behind the calls of `@gc/rpc`, `@gc/registry` and `@gc/node`.
 * Only gc's own packages may use this module.
 *
 * @since 0.5.0
 */
export { entityCalls } from "../calls/internal/callMetrics.ts"
export { type Calls, callsOf, startWaitingCalls } from "../calls/internal/calls.ts"
export { Served } from "../calls/internal/served.ts"
export {
  cancellationOf,
  propagatedSpan,
  serverAttributes,
  spanOfHeader,
  traceHeaderOf
} from "../calls/internal/spans.ts"
export { discardAnswer } from "../calls/internal/unreadableAnswers.ts"
export { Call, type Failure, maxApart, maxCalls, mayHaveRun } from "../calls/protocol/call.ts"
export { serverOfKey } from "../calls/protocol/rendezvous.ts"
export { isTraced } from "../cluster/internal/channel/spans.ts"
