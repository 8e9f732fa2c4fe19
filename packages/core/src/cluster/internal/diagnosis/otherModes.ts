import * as Effect from "effect/Effect"
import type * as Address from "../../../nodes/Address.ts"
import { codes } from "../../../protocol/handshake/decisions.ts"
import * as Initiator from "../../../protocol/handshake/initiator.ts"
import { deriveKeys } from "../../../protocol/handshake/keys.ts"
import type { Connection, SecurityMode } from "../../../transport/Transport.ts"
import type { TransportError } from "../../../errors/TransportError.ts"
import type { DialContext } from "../handshake/dialContext.ts"
import { firstText } from "./steps.ts"
import { withExplicitMode } from "../../../transport/internal/withMode.ts"
import { configFor } from "../handshake/runHandshake.ts"

/** The timeout for a dial in another mode. It is short, because a node with that mode answers quickly. */
const timeout = "2 seconds"

/** The result of a dial in another security mode. */
interface Probe {
  /** Whether the dial succeeded. */
  readonly connected: boolean
  /** The security mode of the gc node that answered. */
  readonly mode?: SecurityMode
  /** The first bytes of another service that answered. */
  readonly firstBytes?: string | undefined
}

/** Maps each TLS protocol to its unencrypted counterpart, for probing the same port without TLS. */
const withoutTls: Readonly<Record<string, string>> = { tls: "tcp", wss: "ws" }

/**
 * Probes an address for a gc node with another security mode, after a dial in this node's own mode failed. It recognizes a node
 * by its answer to HELLO, which contains no secret. Only the key proof of TLS is derived from the cookie.
 */
export const probeOtherMode = (context: DialContext, address: Address.Address): Effect.Effect<Probe> => {
  const { mode, psks } = context.security
  if (mode === "plain") return psks.length === 0 ? Effect.succeed(notFound) : probe(context, address, "psk")
  return probe(context, { ...address, protocol: withoutTls[address.protocol] ?? address.protocol }, "plain")
}

const notFound: Probe = { connected: false }

const proofs = { plain: "Plain", psk: "Psk", mtls: "Mtls" } as const

const probe = (context: DialContext, address: Address.Address, mode: SecurityMode): Effect.Effect<Probe> => {
  let connected = false
  return Effect.gen(function* () {
    const security = withExplicitMode({ ...context.security, allowPlaintext: true }, mode)
    const connection = yield* context.transport.dial(address, security)
    if (connection.proof._tag !== proofs[mode]) return notFound
    connected = true
    return (yield* answersHello(context, connection)) ? { connected, mode } : { connected }
  }).pipe(
    Effect.scoped,
    Effect.catch((error) => Effect.succeed(onFailure(error, mode, connected))),
    Effect.timeoutOrElse({ duration: timeout, orElse: () => Effect.succeed({ connected }) })
  )
}

const onFailure = (error: TransportError, mode: SecurityMode, connected: boolean): Probe => {
  const { reason } = error
  if (reason._tag === "FrameTooLarge") return { connected, firstBytes: firstText(reason.declared) }
  if (reason._tag !== "SecurityFailed" || mode !== "psk") return { connected }
  if (reason.problem === "certificate_shown") return { connected: true, mode: "mtls" }
  // The peer recognised our key's identity but rejected the key, so it is a node of this cluster with a different
  // cookie.
  return reason.problem === "wrong_key" ? { connected: true, mode: "psk" } : { connected }
}

/** Whether the peer answers HELLO as a gc node does. AUTH is never sent, because its MAC is derived from the cookie. */
const answersHello = Effect.fnUntraced(function* (context: DialContext, connection: Connection) {
  const label = context.keyring[0]?.label ?? "k0"
  const keyring = [{ label, keys: deriveKeys(context.nonce()) }]
  const { frame, state } = Initiator.start({
    config: configFor(context.cluster, keyring, connection),
    identity: context.identity(0, undefined),
    nonce: context.nonce()
  })
  yield* connection.send([frame])
  const [answer] = yield* connection.receive
  const step = Initiator.receive(state, answer)
  return step._tag === "Send" || (step._tag === "Rejected" && step.code !== codes.malformed)
})
