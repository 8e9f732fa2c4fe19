import type { Knock } from "../Transport.ts"

/** Stands in for the TCP probe of a transport that can't probe an address. It reports `failed` immediately. */
export const noKnock: Knock = (_address, _timeout, onResult) => {
  onResult("failed")
  return () => {}
}
