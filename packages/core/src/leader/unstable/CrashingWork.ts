/**
 * The pauses of work that may have ended its process, and a way to report them. Only gc's own packages may use this
 * module.
 *
 * @since 0.5.0
 */
export { reportPause } from "../internal/pausedWork.ts"
export { crashWindow, watchUncaught } from "../internal/uncaught.ts"
export { healthyAfter, pauseAfter } from "../protocol/pauses.ts"
