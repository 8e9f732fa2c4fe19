import { parseAddress } from "../wire/addresses.ts"
import { accepted, codes, type Decision } from "./decisions.ts"
import { type Identity, isTooOld } from "../wire/identity.ts"
import { isNodeName, isSameName } from "../wire/names.ts"

/**
 * How far a peer's generation, which is its start time, may be ahead of this node's clock, in milliseconds (GC/1
 * section 1).
 */
export const maxGenerationAheadMs = 86_400_000

/**
 * Checks an authenticated peer by the two identities, regardless of the members (GC/1 section 2.5). The responder calls
 * it after AUTH, the initiator after WELCOME. `now` is the clock of this node, in milliseconds since 1970.
 *
 * Returns the first code that applies, or 0:
 * - `cluster_mismatch`: the peer belongs to another cluster
 * - `self_connect`: the peer is this node itself
 * - `name_mismatch`: the dialer expected another name
 * - `malformed`: a name, an address or the generation is invalid
 * - `capability_missing`: the peer lacks part of the baseline, or requires a capability that this node lacks
 */
export const checkPeer = (self: Identity, peer: Identity, now: number): Decision => {
  if (peer.cluster !== self.cluster) return codes.cluster_mismatch
  if (peer.instance === self.instance) return codes.self_connect
  if (!isExpected(peer.dialed, self.name) || !isExpected(self.dialed, peer.name)) return codes.name_mismatch
  if (!isNodeName(peer.name) || !peer.addresses.every((address) => parseAddress(address).ok)) return codes.malformed
  if (!isGeneration(peer.generation, now)) return codes.malformed
  if (isTooOld(peer) || lacks(self, peer.required)) return codes.capability_missing
  return accepted
}

/** Whether a generation is valid: an integer from 0 to 2^53−1, at most 24 hours ahead of `now`. */
export const isGeneration = (generation: number, now: number): boolean =>
  Number.isSafeInteger(generation) && generation >= 0 && generation <= now + maxGenerationAheadMs

const isExpected = (dialed: string | undefined, name: string): boolean =>
  dialed === undefined || dialed === "" || isSameName(dialed, name)

const lacks = (node: Identity, required: bigint | undefined): boolean =>
  required !== undefined && (required & ~node.capabilities) !== 0n
