import * as Effect from "effect/Effect"
import * as Address from "../../../nodes/Address.ts"
import type { ConnectError } from "../../../errors/ClusterError.ts"
import type { DiagnosisStep } from "../../../errors/internal/diagnosis.ts"
import type { Member } from "../../../nodes/Member.ts"
import type * as NodeName from "../../../nodes/NodeName.ts"
import type { Peer } from "../../../nodes/Peer.ts"
import type { ConnectFailure } from "../../../protocol/node/base/inputsAndOutputs.ts"
import { viewOf } from "../../../protocol/node/membership/members.ts"
import { canonicalName } from "../../../protocol/wire/names.ts"
import type { Engine } from "./engine.ts"
import { isPeer, noPeer, notConnected } from "../handshake/connectErrors.ts"
import { publicMemberOf } from "../events/publicView.ts"

/** The live members. */
export const liveMembersOf = (engine: Engine): Effect.Effect<ReadonlyArray<Member>> =>
  Effect.sync(() => engine.members().map((view) => publicMemberOf(view, engine.state.self.name)))

/** Connects to a peer, and returns the member. */
export const connect = (engine: Engine, peer: Peer): Effect.Effect<Member, ConnectError> =>
  Effect.callback<Member, ConnectError>((resume) => {
    if (!isPeer(peer)) return resume(Effect.fail(noPeer(peer)))
    const name = peer.name === undefined ? undefined : canonicalName(peer.name)
    const address = peer.address === undefined ? undefined : Address.format(peer.address)
    const given = { ...(name !== undefined && { name }), ...(address !== undefined && { address }) }
    const fail = (reason: ConnectFailure, why?: DiagnosisStep): void =>
      resume(Effect.fail(notConnected(name ?? address ?? "", reason, why)))
    const cancel = engine.request(given, (result) => {
      if (typeof result !== "string") return fail(result.reason, result.why)
      const member = engine.state.members.get(result)
      if (member === undefined) return fail("failed")
      resume(Effect.sync(() => publicMemberOf(viewOf(member), engine.state.self.name)))
    })
    return Effect.sync(cancel)
  })

/** Disconnects a member. */
export const disconnect = (engine: Engine, name: NodeName.NodeName): Effect.Effect<void> =>
  Effect.sync(() => engine.dispatch({ _tag: "Disconnect", name }))
