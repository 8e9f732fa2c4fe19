import * as Context from "effect/Context"
import type * as Effect from "effect/Effect"

/**
 * If this is set, a transport without a `port` option listens on a free port when the default one is taken, and then reports that port
 * to the function.
 */
export const PortFallback = Context.Reference<((port: number) => Effect.Effect<void>) | undefined>(
  "@gc/core/PortFallback",
  { defaultValue: () => undefined }
)
