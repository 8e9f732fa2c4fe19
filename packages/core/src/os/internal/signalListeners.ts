interface SignalExit {
  readonly count?: number
}

/**
 * The number of listeners that copies of signal-exit have for a signal. Many packages depend on it. Like gc, it ends the process only if no
 * other listener is there. It does not handle SIGBREAK.
 */
const signalExitListeners = (signal: string): number => {
  if (signal === "SIGBREAK") return 0
  const { __signal_exit_emitter__: version3 } = process as { readonly __signal_exit_emitter__?: SignalExit }
  const version4 = (globalThis as { readonly [key: symbol]: SignalExit | undefined })[Symbol.for("signal-exit emitter")]
  return (version3?.count ?? 0) + (version4?.count ?? 0)
}

type Listener = (signal: never) => void

/** It is the same symbol in every copy of gc in the process. */
const watcher = Symbol.for("@gc/core/signalWatcher")

/** Marks a listener that only takes note of a signal, and leaves it to others. */
export const asWatcher = <L extends Listener>(listener: L): L => Object.assign(listener, { [watcher]: true })

const fallback = Symbol.for("@gc/core/signalFallback")

/** Marks a listener that only handles a signal if no other one does. */
export const asFallback = <L extends Listener>(listener: L): L => Object.assign(listener, { [fallback]: true })

/** The number of listeners that decide what a signal does. */
export const handlerCount = (signal: string): number =>
  process.listeners(signal).filter((listener) => !(watcher in listener)).length - signalExitListeners(signal)

/** How many of those would leave the signal to any other. */
export const fallbackCount = (signal: string): number =>
  process.listeners(signal).filter((listener) => fallback in listener).length
