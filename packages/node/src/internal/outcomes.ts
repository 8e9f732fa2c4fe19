/** Handles what the app's functions return and throw. */
import { peek } from "@gc/core/unstable/Foreign"

export const isPromise = (value: unknown): value is PromiseLike<unknown> =>
  typeof (value as Partial<PromiseLike<unknown>> | null | undefined)?.then === "function"

/** Whether an error only says that a signal has stopped something. */
export const isAbort = (error: unknown): boolean => peek(error, "name") === "AbortError"

/**
 * Runs an action in a microtask. It uses a promise, because Jest's fake timers would hold back
 * `process.nextTick` and `queueMicrotask`.
 */
export const soon = (action: () => void): void => void Promise.resolve().then(action)

/** Throws an error on the next tick, as an uncaught exception. */
export const throwLater = (error: unknown): void =>
  process.nextTick(() => {
    throw error
  })
