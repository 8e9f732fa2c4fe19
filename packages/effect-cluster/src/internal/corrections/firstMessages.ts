/**
 * Until a new node has read the list of runners, Effect stores its persisted messages without telling their owners, who
 * only find them with their next poll. Such a message therefore waits for that list.
 */
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import * as Option from "effect/Option"
import type { Correction } from "./correction.ts"

/** How long a message waits at most. A new runner may itself wait a second before it reads the list. */
const timeout = "2 seconds"

export const firstMessages: Correction = ({ withSharding }) => {
  const listed = Latch.makeUnsafe()
  return {
    runnerStorage: (base) => ({ getRunners: Effect.tap(base.getRunners, listed.open) }),
    runners: (base) => ({
      notify: (options) =>
        listed.isOpen() || Option.isSome(options.address)
          ? base.notify(options)
          : Effect.timeoutOption(listed.await, timeout).pipe(
              Effect.andThen(listed.open),
              Effect.andThen(withSharding((sharding) => sharding.sendOutgoing(options.message, options.discard)))
            )
    })
  }
}
