import * as Effect from "effect/Effect"

/** Shorter than the timeout of any test, so that the error names the condition. */
const timeout = "25 seconds"

/** Waits until the condition holds. Fails after 25 seconds with `what` it waited for, and the value of `details`. */
export const until = <E = never>(
  what: string,
  condition: () => boolean | Effect.Effect<boolean, E>,
  details: () => unknown = () => ""
): Effect.Effect<void, E> => {
  const check: Effect.Effect<void, E> = Effect.suspend(() => {
    const result = condition()
    return Effect.flatMap(typeof result === "boolean" ? Effect.succeed(result) : result, (holds) =>
      holds ? Effect.void : Effect.andThen(Effect.sleep("5 millis"), check)
    )
  })
  return Effect.timeoutOrElse(check, {
    duration: timeout,
    orElse: () => Effect.die(new Error(`not within ${timeout}: ${what}; ${JSON.stringify(details())}`))
  })
}
