/** A new node that is alone because it can't agree with a peer would do the work of a second cluster, so it holds back. */
import * as Effect from "effect/Effect"
import type { Service } from "./service.ts"

/** Why a node is locked out, as a clause for its log, and what ends that. */
export interface Lockout {
  readonly cause: string
  readonly fix: string
}

/** The failures that show a running peer, by their reason. */
const lockouts: Readonly<Record<string, Lockout>> = {
  wrong_cookie: {
    cause: "a peer refuses its cookie",
    fix: "give all nodes the same cookie, or give separate clusters different names"
  },
  capability_missing: {
    cause: "a peer runs an incompatible version of gc",
    fix: "upgrade all nodes one release at a time"
  }
}

/** Says why a node is locked out, which it is while it has no other member and the last attempt to reach a peer has failed in such a way. */
export const lockoutOf = Effect.fnUntraced(function* (cluster: Service): Effect.fn.Return<Lockout | undefined> {
  if ((yield* cluster.members).length > 1) return undefined
  return (yield* cluster.peers).flatMap(({ failure }) => (failure && lockouts[failure.reason]) ?? [])[0]
})
