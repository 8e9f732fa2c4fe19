import { eventually } from "@gc/harness/until"

/** Far more than any step needs on a busy machine, in milliseconds. */
export const timeout = 180_000

/** Polls until the condition holds. Fails after `timeout` with `what` it waited for. */
export const waitFor = (what: string, holds: () => boolean | Promise<boolean>): Promise<void> =>
  eventually(what, holds, { interval: 200, timeout })
