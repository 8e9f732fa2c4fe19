/**
 * Finds a moment at which a stopping server can close its WebSockets without cutting off a command, such as the call of a registry to
 * a device. gc can't tell which commands need a WebSocket, so it holds all new ones back, but only until those have closed.
 */
import * as Effect from "effect/Effect"
import type { Shutdown } from "./shutdown.ts"

/** How long the running commands get before they are suspected of waiting for one that is held back, in milliseconds. */
const patience = 1_000

/** The commands of one feature. */
export interface CommandSource {
  /** Whether any command could arrive. */
  readonly arePossible: () => boolean
  /** Makes new commands wait, or starts those that are waiting. */
  readonly setHeldBack: (isHeldBack: boolean) => void
  /** Returns a function that tells whether the commands that are running now have ended. */
  readonly watchRunning: () => () => boolean
}

/** The commands of all participants. On a node that goes on running, there are none. */
export class Commands {
  readonly #shutdown: Shutdown

  constructor(shutdown: Shutdown) {
    this.#shutdown = shutdown
  }

  get arePossible(): boolean {
    return this.#sources.some(({ arePossible }) => arePossible())
  }

  /** Holds new commands back until `resume`, and waits until none is running. It has no time limit. */
  readonly finish: Effect.Effect<void> = Effect.gen({ self: this }, function* () {
    const { readers, timers } = this.#shutdown
    const haveEnded = this.#holdBack()
    const elapsed = timers.stopwatch()
    yield* readers.poller.until(() => haveEnded() || elapsed() >= patience)
    if (haveEnded()) return
    // This only happens once, because a busy server would otherwise never run out of commands.
    this.resume()
    yield* readers.poller.until(haveEnded)
    yield* readers.poller.until(this.#holdBack())
  })

  /** Call it once the WebSockets have closed, and the app has had a turn to release what depended on them. */
  resume(): void {
    for (const { setHeldBack } of this.#sources) setHeldBack(false)
  }

  #holdBack(): () => boolean {
    const sources = this.#sources
    for (const { setHeldBack } of sources) setHeldBack(true)
    const checks = sources.map(({ watchRunning }) => watchRunning())
    return () => checks.every((haveEnded) => haveEnded())
  }

  get #sources(): ReadonlyArray<CommandSource> {
    const { isStopping, participants } = this.#shutdown
    return isStopping ? [...participants].flatMap(({ commands }) => commands ?? []) : []
  }
}
