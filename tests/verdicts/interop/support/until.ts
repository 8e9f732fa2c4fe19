import * as Effect from "effect/Effect"

/** Like the harness's `until`, but patient enough for leases and the page's rounds, and cheap enough for many rows at once. */
export const until = (
  what: string,
  condition: () => boolean | Effect.Effect<boolean>,
  details: () => unknown = () => ""
): Effect.Effect<void> =>
  Effect.gen(function* () {
    for (;;) {
      const result = condition()
      if (typeof result === "boolean" ? result : yield* result) return
      yield* Effect.sleep("200 millis")
    }
  }).pipe(
    Effect.timeoutOrElse({
      duration: "60 seconds",
      orElse: () => Effect.die(new Error(`timed out until ${what}: ${JSON.stringify(details())}`))
    })
  )
