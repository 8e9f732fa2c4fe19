import type { NonEmptyReadonlyArray } from "effect/Array"
import * as Effect from "effect/Effect"
import * as Redacted from "effect/Redacted"
import type { HandshakeConfig, KeyringEntry } from "../../../protocol/handshake/transcript.ts"
import type { Mode } from "../../../protocol/handshake/handshakeFrames.ts"
import * as Initiator from "../../../protocol/handshake/initiator.ts"
import * as Responder from "../../../protocol/handshake/responder.ts"
import { accepted, type Decision } from "../../../protocol/handshake/decisions.ts"
import { limits } from "../../../protocol/node/base/limits.ts"
import type { Identity } from "../../../protocol/wire/identity.ts"
import { deriveKeys } from "../../../protocol/handshake/keys.ts"
import type { Connection } from "../../../transport/Transport.ts"
import type { TransportError } from "../../../errors/TransportError.ts"

/** The timeout for a connection and its handshake together, at either node, in milliseconds (GC/1 section 2.7). */
export const handshakeTimeout = limits.dialTimeout

/** The decision on an authenticated peer, as WELCOME and READY contain it. */
export interface Verdict {
  readonly decision: Decision
  readonly retryAfterMs: number
  readonly knownGeneration: number
}

/** The result of a handshake. `Open` is a link; `rest` are the frames that arrived together with the last one of the handshake. */
export type Handshake =
  | { readonly _tag: "Open"; readonly rest: ReadonlyArray<Uint8Array> }
  /** One of the nodes refused the other, after both had authenticated. */
  | { readonly _tag: "Refused" }
  /** The peer refused the connection before it had authenticated. */
  | { readonly _tag: "Rejected"; readonly code: number; readonly retryAfterMs: number }
  /** This node aborted the handshake, for example because of an invalid frame. */
  | { readonly _tag: "Failed"; readonly code: number; readonly reason: string }

const zeros = new Uint8Array(32)

/** The configuration of a handshake over this connection, with its security mode and channel binding. */
export const configFor = (
  cluster: string,
  keyring: ReadonlyArray<KeyringEntry>,
  connection: Connection
): HandshakeConfig => {
  const { proof } = connection
  switch (proof._tag) {
    case "Plain":
      return { cluster, keyring, mode: 0 as Mode, channelBinding: zeros }
    case "Psk":
      return { cluster, keyring, mode: 1 as Mode, channelBinding: proof.channelBinding }
    case "Mtls": {
      const keys = keyring.length > 0 ? keyring : [{ label: "", keys: deriveKeys(Redacted.value(proof.exporterKey)) }]
      return { cluster, keyring: keys, mode: 2 as Mode, channelBinding: proof.channelBinding }
    }
  }
}

/** Reads frames one at a time from a connection, which delivers them in batches. */
const makeReader = (connection: Connection) => {
  let waiting: ReadonlyArray<Uint8Array> = []
  return {
    next: Effect.suspend((): Effect.Effect<Uint8Array, TransportError> => {
      const [frame, ...rest] = waiting
      if (frame !== undefined) {
        waiting = rest
        return Effect.succeed(frame)
      }
      return Effect.map(connection.receive, (frames: NonEmptyReadonlyArray<Uint8Array>) => {
        waiting = frames.slice(1)
        return frames[0]
      })
    }),
    rest: () => waiting
  }
}

/** Runs a handshake in a tracing span. The span captures no stack trace, which would be the same every time. */
const inSpan = <A, E>(handshake: Effect.Effect<A, E>): Effect.Effect<A, E> =>
  Effect.withSpan(handshake, "Cluster.handshake", { captureStackTrace: false })

/**
 * Runs the handshake as the node that dialed. `onChallenge` is called when the peer accepts HELLO. Once the peer is authenticated, `decide` is
 * called if it accepts this node, and `onRefused` if it refuses.
 */
export const initiate = Effect.fnUntraced(function* (options: {
  readonly connection: Connection
  readonly config: HandshakeConfig
  readonly identity: Identity
  readonly nonce: Uint8Array
  readonly onChallenge?: () => void
  readonly decide: (peer: Identity) => Effect.Effect<Verdict>
  readonly onRefused: (peer: Identity, code: number, retryAfterMs: number) => void
}): Effect.fn.Return<Handshake, TransportError> {
  const { config, connection, identity, nonce } = options
  const reader = makeReader(connection)
  const start = Initiator.start({ config, identity, nonce })
  let state: Initiator.InitiatorState = start.state
  yield* connection.send([start.frame])
  for (;;) {
    const step = Initiator.receive(state, yield* reader.next)
    switch (step._tag) {
      case "Send":
        state = step.state
        options.onChallenge?.()
        yield* connection.send([step.frame])
        break
      case "Welcomed": {
        const verdict = yield* options.decide(step.peer)
        yield* connection.send([Initiator.ready(step.state, verdict).frame])
        return verdict.decision === accepted ? { _tag: "Open", rest: reader.rest() } : { _tag: "Refused" }
      }
      case "Refused": {
        const { code, knownGeneration, peer, retryAfterMs } = step
        options.onRefused(knownGeneration === undefined ? peer : { ...peer, knownGeneration }, code, retryAfterMs)
        return { _tag: "Refused" }
      }
      case "Rejected":
        return step
      case "Failed":
        return { _tag: "Failed", code: step.code, reason: step.reason }
    }
  }
}, inSpan)

/**
 * Runs the handshake as the node that accepted the connection. `onProgress` is called after each well-formed frame, `decide` once the peer is
 * authenticated, and `onReady` with the decision of the peer.
 */
export const respond = Effect.fnUntraced(function* (options: {
  readonly connection: Connection
  readonly config: HandshakeConfig
  readonly identity: () => Identity
  readonly nonce: Uint8Array
  readonly onProgress: () => void
  readonly decide: (peer: Identity) => Effect.Effect<Verdict>
  readonly onReady: (decision: number, knownGeneration: number) => void
}): Effect.fn.Return<Handshake, TransportError> {
  const { config, connection, nonce } = options
  const reader = makeReader(connection)
  let state: Responder.ResponderState = Responder.accept({ config, nonce })
  for (;;) {
    const step = Responder.receive(state, yield* reader.next)
    switch (step._tag) {
      case "Send":
        state = step.state
        options.onProgress()
        yield* connection.send([step.frame])
        break
      case "Authenticated": {
        options.onProgress()
        const { decision, knownGeneration, retryAfterMs } = yield* options.decide(step.peer)
        const welcome = Responder.welcome(step.state, {
          identity: options.identity(),
          decision,
          retryAfterMs,
          ...(knownGeneration > 0 && { knownGeneration })
        })
        state = welcome.state
        yield* connection.send([welcome.frame])
        if (decision !== accepted) return { _tag: "Refused" }
        break
      }
      case "Ready":
        options.onReady(accepted, 0)
        return { _tag: "Open", rest: reader.rest() }
      case "Refused":
        options.onReady(step.code, step.knownGeneration ?? 0)
        return { _tag: "Refused" }
      case "Failed":
        if (step.reject !== undefined) yield* connection.send([step.reject])
        return { _tag: "Failed", code: step.code, reason: step.reason }
    }
  }
})
