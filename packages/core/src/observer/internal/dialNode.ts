import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import * as Address from "../../nodes/Address.ts"
import { ConnectError } from "../../errors/ClusterError.ts"
import type { NameResolveError } from "../../discovery/NameResolver.ts"
import type { Peer } from "../../nodes/Peer.ts"
import { certifies } from "../../protocol/handshake/certificates.ts"
import { checkPeer } from "../../protocol/handshake/checkPeer.ts"
import { accepted, codeName, codes, type Decision } from "../../protocol/handshake/decisions.ts"
import type { ConnectFailure } from "../../protocol/node/base/inputsAndOutputs.ts"
import { type Identity, isObserver, isTooOld } from "../../protocol/wire/identity.ts"
import type { Connection } from "../../transport/Transport.ts"
import { TransportError } from "../../errors/TransportError.ts"
import * as Reason from "../../errors/internal/reasons.ts"
import { notConnected } from "../../cluster/internal/handshake/connectErrors.ts"
import { connect, type DialContext } from "../../cluster/internal/handshake/dialContext.ts"
import { configFor, type Handshake, handshakeTimeout, initiate } from "../../cluster/internal/handshake/runHandshake.ts"

/** The error of a link that was not established, or has ended. */
export const failed = (peer: string, detail: string, reason: ConnectFailure = "failed"): ConnectError =>
  new ConnectError({ peer, reason, detail })

const classifyFailure = (error: TransportError | NameResolveError): ConnectFailure => {
  if (!(error instanceof TransportError)) return "failed"
  if (error.reason._tag === "Refused") return "refused"
  return error.reason._tag === "SecurityFailed" ? "auth_failed" : "failed"
}

/** A link of an observer to a node, with the frames that have arrived already. */
export interface NodeLink {
  readonly connection: Connection
  readonly rest: ReadonlyArray<Uint8Array>
}

/** Opens a link to the node. Fails with the reason if there is none. */
export const dialNode = (
  context: DialContext,
  peer: Peer,
  subject: string,
  attempt: number
): Effect.Effect<NodeLink, ConnectError, Scope.Scope> =>
  Effect.gen(function* () {
    const { connection, decision, handshake, node } = yield* shakeHands(context, peer, attempt)
    if (handshake._tag === "Open") return { connection, rest: handshake.rest }
    if (decision === codes.capability_missing && node !== undefined && isTooOld(node))
      return yield* notConnected(subject, "capability_missing", Reason.explain("too_old", node.name))
    return yield* refusal(subject, handshake, decision)
  }).pipe(
    Effect.mapError((error) =>
      error instanceof ConnectError ? error : failed(subject, error.message, classifyFailure(error))
    ),
    Effect.timeoutOrElse({
      duration: handshakeTimeout,
      orElse: () =>
        Effect.fail(
          failed(subject, `no response within ${handshakeTimeout} ms; run gcluster doctor to find out which step hangs`)
        )
    })
  )

const shakeHands = Effect.fnUntraced(function* (context: DialContext, peer: Peer, attempt: number) {
  const address = peer.address === undefined ? undefined : Address.format(peer.address)
  const connection = yield* connect(context, { address, name: peer.name })
  let decision: number = accepted
  let found: Identity | undefined
  const identity = context.identity(attempt, peer.name)
  const now = yield* Clock.currentTimeMillis
  const handshake = yield* initiate({
    connection,
    config: configFor(context.cluster, context.keyring, connection),
    identity,
    nonce: context.nonce(),
    decide: (node) => {
      const verdict = judgeNode(connection, identity, node, now)
      decision = verdict
      found = node
      return Effect.succeed({ decision: verdict, retryAfterMs: 0, knownGeneration: 0 })
    },
    onRefused: (_node, code) => {
      decision = code
    }
  })
  return { connection, decision, handshake, node: found }
})

/** Decides whether to watch a node: it must belong to the same cluster, be the one that was dialed, and have a valid certificate with mTLS. */
const judgeNode = (connection: Connection, self: Identity, node: Identity, now: number): Decision => {
  const basic = checkPeer(self, node, now)
  if (basic !== accepted) return basic
  if (isObserver(node)) return codes.malformed
  const { proof } = connection
  return proof._tag === "Mtls" && !certifies(proof.names, node.name) ? codes.not_admitted : accepted
}

const refusal = (peer: string, handshake: Handshake, decision: number): ConnectError => {
  switch (handshake._tag) {
    case "Failed":
      return failed(peer, handshake.reason, codeName(handshake.code) ?? "unknown")
    case "Rejected":
      return notConnected(peer, codeName(handshake.code) ?? "unknown")
    default:
      return decision === codes.too_many_peers
        ? notConnected(peer, "too_many_peers", Reason.explain("too_many_observers"))
        : notConnected(peer, codeName(decision) ?? "unknown")
  }
}
