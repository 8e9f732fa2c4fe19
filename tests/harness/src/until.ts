/** Waits for a condition, in an Effect or in a promise. A wait that times out says what it was waiting for. */
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"

interface Options {
  /** The default of 25 seconds is shorter than the timeout of any test, so that the error names the condition. */
  readonly timeout?: Duration.Input
  /** The time between two checks. The default is 5 milliseconds. */
  readonly interval?: Duration.Input
  /** Returns a value to show in the error. */
  readonly details?: () => unknown
}

/** A condition without a name is named by its source code. A function in the place of the options is their `details`. */
type Wait<Condition> =
  | [condition: Condition]
  | [what: string, condition: Condition, options?: Options | (() => unknown)]

const read = <Condition>(wait: Wait<Condition>): [string, Condition, Options] => {
  if (wait.length === 1) return [String(wait[0]), wait[0], {}]
  const [what, condition, options = {}] = wait
  return [what, condition, typeof options === "function" ? { details: options } : options]
}

/** Waits until the condition holds, and dies after the timeout. */
export const until = <E = never, R = never>(
  ...wait: Wait<() => boolean | Effect.Effect<boolean, E, R>>
): Effect.Effect<void, E, R> => {
  const [what, condition, { details, interval = "5 millis", timeout = "25 seconds" }] = read(wait)
  const check: Effect.Effect<void, E, R> = Effect.suspend(() => {
    const result = condition()
    return Effect.flatMap(Effect.isEffect(result) ? result : Effect.succeed(result), (holds) =>
      holds ? Effect.void : Effect.andThen(Effect.sleep(interval), check)
    )
  })
  return Effect.timeoutOrElse(check, {
    duration: timeout,
    orElse: () => {
      const shown = details === undefined ? "" : `; ${JSON.stringify(details())}`
      return Effect.die(new Error(`not within ${Duration.toSeconds(timeout)} seconds: ${what}${shown}`))
    }
  })
}

/** Resolves once the condition returns or resolves to a truthy value, and rejects after the timeout. */
export const eventually = (...wait: Wait<() => unknown>): Promise<void> => {
  const [what, condition, options] = read(wait)
  return Effect.runPromise(until(what, () => Effect.promise(async () => Boolean(await condition())), options))
}
