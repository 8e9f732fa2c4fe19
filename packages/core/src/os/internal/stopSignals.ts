/** The signals that end a process, and the rule for one that is repeated. */
import { constants } from "node:os"

/**
 * What each signal asks for:
 *
 * - `stop` begins a shutdown, whoever handles the signal. Only Windows has SIGBREAK, which is Ctrl-Break.
 * - `stopUnlessHandled` does so unless the app has a listener, which usually reloads its configuration. Windows reports a closed
 *   console window as SIGHUP.
 * - `restart` ends the process without a shutdown, unless the app has a listener. nodemon sends SIGUSR2, and may start the next process
 *   without waiting for this one.
 */
export const signals = {
  SIGBREAK: "stop",
  SIGINT: "stop",
  SIGTERM: "stop",
  SIGHUP: "stopUnlessHandled",
  SIGUSR2: "restart"
} as const

export type Signal = keyof typeof signals

export const allSignals = Object.keys(signals) as ReadonlyArray<Signal>

/** The signals after which a process shuts down gracefully. */
export const stopSignals: ReadonlyArray<Signal> = allSignals.filter((signal) => signals[signal] !== "restart")

/** The milliseconds within which a second signal is the same request: npm repeats the Ctrl-C that the terminal also sends. */
const echoTime = 500

/** Exits with the code that a shell reports for a process that the signal has ended. */
export const exitFor = (signal: Signal): never => process.exit(128 + constants.signals[signal])

/** Returns a listener that calls `stop` for the first signal. A second one exits the process immediately. */
export const stopOnce = (stop: (signal: Signal) => void): ((signal: Signal) => void) => {
  let firstAt: number | undefined
  return (signal) => {
    if (firstAt === undefined) {
      firstAt = performance.now()
      stop(signal)
    } else if (performance.now() - firstAt > echoTime) exitFor(signal)
  }
}
