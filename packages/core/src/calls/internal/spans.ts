/**
 * The span attributes of a call, following OpenTelemetry's conventions for RPC. `@gc/node` and `@gc/rpc` share them.
 */
import type { Served } from "./served.ts"

/** Returns the attributes with which a caller's span names its server. */
export const serverAttributes = (node: string): ReadonlyArray<readonly [string, string]> => [
  ["server.address", node.slice(node.indexOf("@") + 1)],
  ["gc.to", node]
]

/** Returns the `error.type` of a call whose handler was cancelled. A caller that stops reading a stream has just ended it in the usual way. */
export const cancellationOf = ({ parts, refusal }: Served): string | undefined =>
  refusal ?? (parts === 0 ? "cancelled" : undefined)
