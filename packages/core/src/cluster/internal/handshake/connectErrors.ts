import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import * as Address from "../../../nodes/Address.ts"
import { ConnectError } from "../../../errors/ClusterError.ts"
import type { Diagnosis } from "../../../errors/internal/diagnosis.ts"
import * as NodeName from "../../../nodes/NodeName.ts"
import type { Peer } from "../../../nodes/Peer.ts"
import type { ConnectFailure } from "../../../protocol/node/base/inputsAndOutputs.ts"
import * as Reason from "../../../errors/internal/reasons.ts"
import { isRecord, show } from "../../../options/internal/optionValues.ts"

/** The error of a failed `connect`. `why` explains it if more is known than the reason. */
export const notConnected = (
  peer: string,
  reason: ConnectFailure,
  why: { readonly detail: string; readonly remedy?: string } = Reason.explain(reason)
): ConnectError => new ConnectError({ peer, reason, detail: Reason.inOneLine(why) })

const aPeer = "Peer.fromName(name), Peer.fromAddress(address), or an object with both a name and an address"

/** Whether a value is a peer. Programs in JavaScript can pass anything. */
export const isPeer = (peer: unknown): boolean => {
  if (!isRecord(peer)) return false
  const { address, name } = peer
  if (name !== undefined && (typeof name !== "string" || Result.isFailure(NodeName.parse(name)))) return false
  if (address === undefined) return name !== undefined
  try {
    return isRecord(address) && Result.isSuccess(Address.parse(Address.format(address as unknown as Address.Address)))
  } catch {
    return false
  }
}

/** Runs `diagnosis` if `peer` is valid. Otherwise, it returns a failed diagnosis that says what to pass instead. */
export const orNoPeer = (peer: Peer, diagnosis: Effect.Effect<Diagnosis>): Effect.Effect<Diagnosis> =>
  Effect.suspend(() => {
    if (isPeer(peer)) return diagnosis
    const detail = `${show(peer)} is not a valid peer`
    const step = { step: "resolve", ok: false, detail, remedy: `pass ${aPeer}` } as const
    return Effect.succeed({ peer: show(peer), address: undefined, ok: false, steps: [step] })
  })

/** The error of a call with a value that is not a peer. */
export const noPeer = (peer: unknown): ConnectError =>
  new ConnectError({ peer: show(peer), reason: "failed", detail: `this value is not a valid peer; pass ${aPeer}` })
