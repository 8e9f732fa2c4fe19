/** Handles what the app's functions return and throw. */
import * as AppValues from "@gc/core/unstable/AppValues"
import { soon } from "@gc/core/unstable/Features"

export const isPromise = (value: unknown): value is PromiseLike<unknown> =>
  typeof (value as Partial<PromiseLike<unknown>> | null | undefined)?.then === "function"

/** Whether an error only says that a signal has stopped something. */
export const isAbort = (error: unknown): boolean => AppValues.peek(error, "name") === "AbortError"

/** `process.nextTick` as it was when gc was loaded, so that a test can replace it without holding up messages. */
const nextTick: (action: () => void) => void = process.nextTick.bind(process)

/** Whether that function was already a fake. Jest can install its fakes before gc loads, and gives them these keys. */
const isTickFaked: boolean = "clock" in process.nextTick || "mock" in process.nextTick

/**
 * Runs an action on the next tick, so that an app can await a resolved promise between two listeners
 * and both get what was waiting.
 */
export const afterSetup = (action: () => void): void => (isTickFaked ? soon(action) : nextTick(action))

/** Throws an error on the next tick, as an uncaught exception. */
export const throwLater = (error: unknown): void =>
  process.nextTick(() => {
    throw error
  })
