/**
 * The signals that end a process, and how gc shares them with the app's own handlers.
 * Only gc's own packages may use this module.
 *
 * @since 0.7.0
 */
export { expectExit } from "../os/internal/expectedExit.ts"
export { asFallback, handlerCount } from "../os/internal/signalListeners.ts"
export { exitFor, type Signal, signals, stopOnce, stopSignals } from "../os/internal/stopSignals.ts"
