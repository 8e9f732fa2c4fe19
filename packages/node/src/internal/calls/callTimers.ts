import type { Call } from "@gc/core/unstable/Calls"
import * as Context from "effect/Context"
import { maxDelay } from "../clock.ts"

/** The timers for the timeouts of calls. A test cluster replaces them, so that they follow its virtual time. */
export interface CallTimers {
  readonly set: <C extends Pick<Call, "node">>(onTimeout: (call: C) => void, millis: number, call: C) => unknown
  readonly clear: (timer: unknown) => void
}

/** By default, a timer keeps the process alive, as a pending request of `fetch` does. */
export const CallTimers: Context.Reference<CallTimers> = Context.Reference<CallTimers>("@gc/node/CallTimers", {
  defaultValue: () => ({
    set: (onTimeout, millis, call) =>
      millis > maxDelay ? setInterval(() => {}, maxDelay) : setTimeout(onTimeout, millis, call),
    clear: (timer) => clearTimeout(timer as NodeJS.Timeout | undefined)
  })
})
