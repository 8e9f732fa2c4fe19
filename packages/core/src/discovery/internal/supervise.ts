import * as Effect from "effect/Effect"
import * as Schedule from "effect/Schedule"
import * as Stream from "effect/Stream"
import type { DiscoveryContext, Lookup, Source } from "./service.ts"
import { backoff } from "../../safeguards/internal/backoff.ts"
import { leaf, lookupsOf } from "./source.ts"

/**
 * Restarts a source when it fails, and reports the failure as a failed lookup. The delay grows until a lookup succeeds.
 * `Stream.retry` wouldn't do, because it also resets the delay after a failed lookup.
 */
export const supervise = (source: Source, context: DiscoveryContext): Stream.Stream<Lookup> =>
  Stream.unwrap(
    Effect.map(Schedule.toStepWithSleep(backoff), (initialDelays) => {
      let delays = initialDelays
      let hasEnded = false
      let hasSucceeded = false

      const run = leaf(source, () => lookupsOf(source, context))
        .looks(context)
        .pipe(
          Stream.tap((lookup) =>
            Effect.sync(() => {
              hasSucceeded ||= lookup._tag === "Peers"
            })
          ),
          Stream.onEnd(
            Effect.sync(() => {
              hasEnded = true
            })
          ),
          Stream.catch((error) => Stream.succeed<Lookup>({ _tag: "Unknown", source: source.name, error }))
        )

      const delay = Effect.gen(function* () {
        if (hasSucceeded) delays = yield* Schedule.toStepWithSleep(backoff)
        hasSucceeded = false
        yield* Effect.ignore(delays(undefined))
      })

      return Stream.unfold(0, (runs) => {
        if (hasEnded) return Effect.undefined
        return Effect.as(runs === 0 ? Effect.void : delay, [run, runs + 1] as const)
      }).pipe(Stream.flatMap((lookups) => lookups))
    })
  )
