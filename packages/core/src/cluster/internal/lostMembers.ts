/**
 * Distinguishes the lost members that a node is searching for from its other peers. Most of them have crashed and been
 * replaced, so tools must not present them as a problem for the 24 hours that the search lasts.
 */

/**
 * Whether the node is searching for a peer. The source `search` alone doesn't tell, because a discovery may have that name.
 */
export const isLost = (peer: {
  readonly sources: ReadonlyArray<string>
  readonly state: string
  readonly nextTryAt?: number | undefined
}): boolean =>
  peer.sources.includes("search") &&
  (peer.state === "waiting" || peer.state === "dialing") &&
  peer.nextTryAt === undefined
