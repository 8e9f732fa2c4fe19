import type { Calls } from "./calls.ts"

/**
 * Counts and logs a result, an error or a part of a stream that the caller can't read. Its server counts the call as
 * answered, so the tools would otherwise see nothing wrong. `key` is the name of the call, with its prefix.
 */
export const discardAnswer = ({ node }: Calls, key: string, peer: string): void => {
  const text = `cannot read an answer from ${peer} to ${key}, so the call has failed; use compatible schemas on both nodes`
  node.tools.countDiscarded(key, "invalid")
  node.log("Warn", `unreadable ${key} ${peer}`, text, { call: key })
}
