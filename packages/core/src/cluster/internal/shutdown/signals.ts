/**
 * Tells the nodes of this process when it gets a signal to stop, whoever handles that signal.
 *
 * A listener for a signal keeps Node.js from ending the process, and many libraries only end it themselves if they find no other
 * listener. So gc only listens to a signal while someone else does. Its listener runs first, and has removed itself by the time
 * that the others count.
 *
 * If anyone handles SIGTERM, but nobody uses the signal for a restart, the nodes say goodbye before that signal ends the process.
 */
import * as Effect from "effect/Effect"
import { expectExit } from "../../../os/internal/expectedExit.ts"
import { asWatcher, handlerCount } from "../../../os/internal/signalListeners.ts"
import { allSignals, type Signal, signals } from "../../../os/internal/stopSignals.ts"
import type { FeatureShutdown } from "./shutdown.ts"

const nodes = new Set<FeatureShutdown>()

const beginAll = (): void => {
  for (const shutdown of nodes) shutdown.hasSignal = true
  for (const shutdown of Array.from(nodes)) shutdown.begin()
}

/** Begins to stop all nodes, and returns the wait that has to precede the interruption of the app's main fiber. */
export const stopNodes = (): Effect.Effect<void> => {
  beginAll()
  const waits = [...nodes].map(({ beforeInterruption }) => beforeInterruption)
  return Effect.all(waits, { concurrency: "unbounded", discard: true })
}

const onStop = asWatcher((signal: NodeJS.Signals) => {
  process.off(signal, onStop)
  beginAll()
})

/** How long a restart waits for a store to hear that this is no crash, in milliseconds. The next process may already need the ports. */
const maxRestartDelay = 100

const exitOnceRecorded = (deadline: number): void => {
  const isRecording = nodes.values().some(({ isRecordingStop }) => isRecordingStop)
  if (!isRecording || performance.now() >= deadline) process.exit(0)
  setTimeout(exitOnceRecorded, 1, deadline)
}

/** Frees the ports of the process without finishing its work. Its nodes say goodbye as it exits (see `leaveAtExit.ts`). */
const onRestart = asWatcher((signal: NodeJS.Signals) => {
  if (handlerCount(signal) > 0) return void process.off(signal, onRestart)
  expectExit(true)
  beginAll()
  // This listener is the last one. Its signal ends the process faster than an exit, and tells the parent why it has ended.
  process.on("exit", () => process.off(signal, onRestart).kill(process.pid, signal))
  // The TLS streams have finished their writes by then, and can take the goodbye.
  setImmediate(exitOnceRecorded, performance.now() + maxRestartDelay)
})

const watched = allSignals.filter((signal) => signals[signal] !== "stopUnlessHandled")

const update = (): void => {
  for (const signal of watched) {
    const [listener, needed]: [typeof onStop, Signal] =
      signals[signal] === "restart" ? [onRestart, "SIGTERM"] : [onStop, signal]
    const isWanted = nodes.size > 0 && handlerCount(needed) > 0
    if (!isWanted) process.off(signal, listener)
    else if (!process.listeners(signal).includes(listener)) process.prependListener(signal, listener)
  }
}

/** A new listener is only counted after this event, and a library that has removed its own may send the signal again right away. */
const onListener = (event: string | symbol): void => {
  const signal = watched.find((each) => each === event)
  if (signal === undefined) return
  if (handlerCount(signal) === 0) process.off(signal, onStop)
  queueMicrotask(update)
}

/** Makes a node stop when the process gets a signal. Returns a function that forgets the node. */
export const stopOnSignals = (node: FeatureShutdown): (() => void) => {
  if (nodes.add(node).size === 1) process.on("newListener", onListener).on("removeListener", onListener)
  update()
  return () => {
    if (!nodes.delete(node) || nodes.size > 0) return
    process.off("newListener", onListener).off("removeListener", onListener)
    update()
  }
}
