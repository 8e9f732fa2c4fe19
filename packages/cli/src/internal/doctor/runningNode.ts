import type { Observer } from "@gc/core/Observer"
import * as Peer from "@gc/core/Peer"
import type { Address } from "@gc/core/Address"
import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import { type Finding, ok, skipped } from "./finding.ts"
import { countOf } from "./peers.ts"
import { nameOf } from "./printPeerStatus.ts"

/** Queries the peers of the running node, which knows why some are missing. */
export const queryRunningNode = (
  observer: Observer,
  name: string,
  address: Address
): Effect.Effect<ReadonlyArray<Finding>> =>
  Effect.map(Effect.result(observer.peers(Peer.fromAddress(address))), (answer) => {
    if (Result.isFailure(answer))
      return [skipped("running", name, `the node did not report its peers: ${answer.failure.detail}`)]
    const { peers } = answer.success
    const connected = peers.filter(({ state }) => state === "connected").length
    const missed = peers.flatMap((peer): ReadonlyArray<Finding> => {
      const { failure, state } = peer
      if (state === "connected" || failure === undefined) return []
      // A warning, because the step `peer` reports the same cause as a failure.
      const { detail, reason, remedy } = failure
      const about = nameOf(peer)
      return [
        {
          step: "running",
          about,
          status: "warning",
          reason,
          detail: `${name} cannot connect to this peer: ${detail}`,
          remedy
        }
      ]
    })
    return [ok("running", name, `the node is connected to ${countOf(connected)}`), ...missed]
  })
