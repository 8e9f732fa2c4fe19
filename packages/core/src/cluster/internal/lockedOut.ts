/** A new node that is alone because it can't agree with a peer would do the work of a second cluster, so it holds back. */
import * as Effect from "effect/Effect"
import type { Service } from "./service.ts"

/** Why a node is locked out, as a clause for its log, and what ends that. */
export interface Lockout {
  readonly cause: string
  readonly fix: string
}

const byCookie: Lockout = {
  cause: "a peer refuses its cookie",
  fix: "give all nodes the same cookie, or give separate clusters different names"
}

const byVersion: Lockout = {
  cause: "a peer runs an incompatible version of gc",
  fix: "upgrade all nodes one release at a time"
}

/** Says why a node is locked out, which it is while it has no other member, and its last attempt to reach a peer has failed in such a way. */
export const lockoutOf = Effect.fnUntraced(function* (cluster: Service): Effect.fn.Return<Lockout | undefined> {
  if ((yield* cluster.members).length > 1) return undefined
  if ((yield* cluster.peers).some(({ failure }) => failure?.reason === "wrong_cookie")) return byCookie
  return cluster.unstableInternals().timing.hasIncompatiblePeer() ? byVersion : undefined
})
