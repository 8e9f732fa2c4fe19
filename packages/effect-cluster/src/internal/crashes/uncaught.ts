import { Cluster } from "@gc/core/Cluster"
import * as Features from "@gc/core/unstable/Features"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"

/** Returns when this process had an uncaught exception, in milliseconds since 1970, or `undefined` unless that counts as a crash. */
export type CrashedAt = () => number | undefined

/** Watches for uncaught exceptions until the scope closes, by the same rules as the guard of jobs. */
export const watchUncaught: Effect.Effect<CrashedAt, never, Cluster | Scope.Scope> = Effect.gen(function* () {
  const recent = yield* Features.watchUncaught(yield* Cluster)
  return () => recent()?.at
})
