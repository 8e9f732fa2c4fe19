import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import type * as Fiber from "effect/Fiber"
import type { TransportError, TransportReason } from "../../../errors/TransportError.ts"
import { sleepWhileRunning } from "../../../safeguards/internal/whileRunning.ts"
import { logEnd } from "./logEnd.ts"
import type { Engine } from "./engine.ts"
import type { Link } from "../link/link.ts"

/** The maximum time for which a stopped link waits until the peer closes it, and the last frames are written. */
const grace = sleepWhileRunning(1_000)

/**
 * Writes until the link has stopped and its last frames are written, or `grace` is over. If a write fails, the link is
 * still read for that long, because the peer's goodbye may have arrived just before the connection was reset.
 */
const writeToEnd = (link: Link): Effect.Effect<void, TransportError> =>
  Effect.raceFirst(
    Effect.catchCause(link.writer, (cause) =>
      Cause.hasFails(cause) && !Cause.hasDies(cause) ? grace : Effect.failCause(cause)
    ),
    Effect.andThen(link.whenStopped, grace)
  )

/**
 * Reads and writes a link until it ends. `rest` are the frames that arrived with the last one of the handshake. The fiber of the connection
 * reads. Another one writes only when the link needs it, and interrupts the first when it is done.
 */
export const runLink = (engine: Engine, link: Link, rest: ReadonlyArray<Uint8Array>): Effect.Effect<void> =>
  Effect.withFiber((reading) => {
    let writing: Fiber.Fiber<void> | undefined
    let isDropped = false
    const drop = (reason?: TransportReason): void => {
      if (isDropped) return
      isDropped = true
      if (reason?._tag === "Closed") link.onEndOfStream()
      engine.dropLink(link)
    }
    const logging = Effect.catchCause((cause) => Effect.sync(() => logEnd(engine, "a link closed", cause, link)))
    const reader = Effect.suspend(() => {
      link.startWriter(() => {
        if (isDropped) return
        writing = engine.parts.fork(Effect.map(logging(writeToEnd(link)), () => reading.interruptUnsafe()))
      })
      return link.reader(rest, drop)
    })
    return reader.pipe(
      Effect.tapError(({ reason }) => Effect.sync(() => drop(reason))),
      logging,
      Effect.ensuring(
        Effect.sync(() => {
          writing?.interruptUnsafe()
          drop()
        })
      )
    )
  })
