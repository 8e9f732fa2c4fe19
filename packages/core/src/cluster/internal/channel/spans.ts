import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import type * as Fiber from "effect/Fiber"
import * as Tracer from "effect/Tracer"
import type { Message } from "../types/channel.ts"
import type { SpanContext } from "../../../protocol/wire/linkFrames.ts"

const defaultTracer = Context.get(Context.empty(), Tracer.Tracer)

/** Whether a tracer records the spans of a fiber. Effect's default tracer drops them, so gc can save the cost of its own. */
export const isTraced = (fiber: Fiber.Fiber<unknown, unknown>): boolean => fiber.getRef(Tracer.Tracer) !== defaultTracer

const traceDigits = /^[\da-f]{32}$/
const spanDigits = /^[\da-f]{16}$/

const recordedSpan = (fiber: Fiber.Fiber<unknown, unknown>): SpanContext | undefined => {
  const span = Context.getOrUndefined(fiber.context, Tracer.ParentSpan)
  if (span === undefined || !span.sampled || !isTraced(fiber)) return undefined
  const { spanId, traceId } = span
  return traceDigits.test(traceId) && spanDigits.test(spanId) ? { traceId, spanId } : undefined
}

/** Returns the current span of a fiber, if a tracer records it. The result is cached while the context of the fiber is the same. */
export const spanReader = (): ((fiber: Fiber.Fiber<unknown, unknown>) => SpanContext | undefined) => {
  let context: Context.Context<never> | undefined
  let span: SpanContext | undefined
  return (fiber) => {
    if (fiber.context !== context) {
      context = fiber.context
      span = recordedSpan(fiber)
    }
    return span
  }
}

/** Runs the handler of a message in a span that is linked to that of the sender. Without a tracer, it creates no span. */
export const inSpan = <A, E, R>(
  effect: Effect.Effect<A, E, R>,
  name: string,
  { from, span }: Message<unknown>
): Effect.Effect<A, E, R> =>
  Effect.withFiber((fiber) => {
    if (!isTraced(fiber)) return effect
    const links = span === undefined ? [] : [{ span: Tracer.externalSpan({ ...span, sampled: true }), attributes: {} }]
    return Effect.withSpan(effect, name, { kind: "consumer", attributes: { from }, links }) as Effect.Effect<A, E, R>
  })
