/**
 * Tells the nodes of this process when it gets a signal to stop, whoever handles that signal.
 *
 * A listener for a signal keeps Node.js from ending the process, and many libraries only end it themselves if they find no other
 * listener. So gc only listens to a signal while someone else does. Its listener runs first, and has removed itself by the time
 * that the others count.
 *
 * nodemon restarts a process with SIGUSR2. If an app handles SIGTERM, but nobody uses SIGUSR2, its nodes leave before that signal
 * ends the process.
 */
import * as Effect from "effect/Effect"
import { asWatcher, handlerCount } from "../../../os/internal/signalListeners.ts"
import type { FeatureShutdown } from "./shutdown.ts"

interface Node {
  readonly shutdown: FeatureShutdown
  readonly leave: Effect.Effect<void>
}

const nodes = new Set<Node>()

const together = (steps: ReadonlyArray<Effect.Effect<void>>): Effect.Effect<void> =>
  Effect.all(steps, { concurrency: "unbounded", discard: true })

const beginAll = (): void => {
  for (const { shutdown } of Array.from(nodes)) shutdown.begin()
}

/** Begins to stop all nodes, and returns the wait that has to precede the interruption of the app's main fiber. */
export const stopNodes = (): Effect.Effect<void> => {
  beginAll()
  return together([...nodes].map(({ shutdown }) => shutdown.beforeInterruption))
}

const onStop = asWatcher((signal: NodeJS.Signals) => {
  process.off(signal, onStop)
  beginAll()
})

/** Whether the nodes are leaving because of SIGUSR2. A second one then ends the process immediately. */
let isRestarting = false

const onRestart = asWatcher((signal: NodeJS.Signals) => {
  if (handlerCount(signal) > 0) return void process.off(signal, onRestart)
  isRestarting = true
  // This listener stays until the others have run, because signal-exit would otherwise end the process immediately.
  queueMicrotask(update)
  const leaving = Effect.runFork(together([...nodes].map(({ leave }) => leave)))
  leaving.addObserver(() => process.kill(process.pid, signal))
})

/** Each signal with its listener, and the signal whose other listeners that one needs. Only Windows has SIGBREAK. */
const watched = [
  ["SIGBREAK", onStop, "SIGBREAK"],
  ["SIGINT", onStop, "SIGINT"],
  ["SIGTERM", onStop, "SIGTERM"],
  ["SIGUSR2", onRestart, "SIGTERM"]
] as const

const update = (): void => {
  for (const [signal, listener, needed] of watched) {
    const isWanted = nodes.size > 0 && !isRestarting && handlerCount(needed) > 0
    if (!isWanted) process.off(signal, listener)
    else if (!process.listeners(signal).includes(listener)) process.prependListener(signal, listener)
  }
}

/** A new listener is only counted after this event, and a library that has removed its own may send the signal again right away. */
const onListener = (event: string | symbol): void => {
  const signal = watched.find(([each]) => each === event)?.[0]
  if (signal === undefined) return
  if (handlerCount(signal) === 0) process.off(signal, onStop)
  queueMicrotask(update)
}

/** Makes a node stop when the process gets a signal. Returns a function that forgets the node. */
export const stopOnSignals = (node: Node): (() => void) => {
  if (nodes.add(node).size === 1) process.on("newListener", onListener).on("removeListener", onListener)
  update()
  return () => {
    if (!nodes.delete(node) || nodes.size > 0) return
    process.off("newListener", onListener).off("removeListener", onListener)
    update()
  }
}
