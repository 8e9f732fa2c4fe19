/**
 * How a call continues a trace, and the attributes of its spans, following OpenTelemetry's conventions for RPC. The packages that make
 * calls share them.
 */
import * as Context from "effect/Context"
import type * as Fiber from "effect/Fiber"
import * as References from "effect/References"
import * as Tracer from "effect/Tracer"
import type { Served } from "./served.ts"

/** Returns the span that a fiber's calls continue, unless the app has turned propagation off. These are the rules of `RpcClient`. */
export const propagatedSpan = (fiber: Fiber.Fiber<unknown, unknown>): Tracer.AnySpan | undefined => {
  const span = Context.getOrUndefined(fiber.context, Tracer.ParentSpan)
  if (span === undefined || !fiber.getRef(References.TracerEnabled) || fiber.getRef(Tracer.DisablePropagation))
    return undefined
  return Context.get(span.annotations, Tracer.DisablePropagation) ? undefined : span
}

interface SpanIds {
  readonly traceId?: string | undefined
  readonly spanId?: string | undefined
  readonly sampled?: boolean | undefined
}

/** Returns the W3C header for a span, unless the span is a placeholder because tracing is disabled. */
export const traceHeaderOf = (span: SpanIds): Record<string, string> => {
  const traceparent = `00-${span.traceId?.padStart(32, "0")}-${span.spanId}-0${Number(span.sampled === true)}`
  return /^00-[\da-f]{32}-[\da-f]{16}-/.test(traceparent) ? { traceparent } : {}
}

/** Reads such a header. */
export const spanOfHeader = (traceparent: string | undefined): Tracer.ExternalSpan | undefined => {
  const match = traceparent === undefined ? null : /^00-([\da-f]{32})-([\da-f]{16})-([\da-f]{2})$/.exec(traceparent)
  if (match === null) return undefined
  const [, traceId = "", spanId = "", flags = ""] = match
  return Tracer.externalSpan({ traceId, spanId, sampled: Number.parseInt(flags, 16) % 2 === 1 })
}

/** Returns the attributes with which a caller's span names its server. */
export const serverAttributes = (node: string): ReadonlyArray<readonly [string, string]> => [
  ["server.address", node.slice(node.indexOf("@") + 1)],
  ["gc.to", node]
]

/** Returns the `error.type` of a call whose handler was cancelled. A caller that stops reading a stream has just ended it in the usual way. */
export const cancellationOf = ({ parts, refusal }: Served): string | undefined =>
  refusal ?? (parts === 0 ? "cancelled" : undefined)
