import { constantTimeEqual } from "../wire/bytes.ts"
import { accepted, codes, type Decision } from "./decisions.ts"
import { type Frame, wireHash } from "../wire/frames.ts"
import {
  assertConfig,
  assertNonce,
  connectionId,
  type Failed,
  failed,
  type HandshakeConfig,
  hashChallenge,
  hashNext,
  isSealed,
  type KeyringEntry,
  type Refused,
  rejecting,
  seal
} from "./transcript.ts"
import {
  decodeHandshakeFrame,
  decodeHelloVersions,
  encodeHandshakeFrame,
  frameProblem,
  modeMismatch,
  noMac,
  protocolVersion,
  suiteHmacSha256
} from "./handshakeFrames.ts"
import { decodeIdentity, encodeIdentity, type Identity, padded } from "../wire/identity.ts"
import { clusterTag } from "./keys.ts"

/** The responder is waiting for HELLO, the first frame. */
export interface AwaitingHello {
  readonly _tag: "AwaitingHello"
  readonly config: HandshakeConfig
  readonly nonce: Uint8Array
}

/** The responder has sent CHALLENGE, and is waiting for AUTH. */
interface AwaitingAuth {
  readonly _tag: "AwaitingAuth"
  readonly entry: KeyringEntry
  readonly th2: Uint8Array
}

/**
 * The peer is authenticated. The caller now has to accept or refuse it with {@link welcome}, and no frame may arrive
 * until then.
 */
export interface Deciding {
  readonly _tag: "Deciding"
  readonly entry: KeyringEntry
  readonly th3: Uint8Array
  readonly peer: Identity
}

/** The responder has accepted the peer in WELCOME, and is waiting for READY. */
export interface AwaitingReady {
  readonly _tag: "AwaitingReady"
  readonly entry: KeyringEntry
  readonly th4: Uint8Array
  readonly peer: Identity
}

/** The responder has refused the peer in WELCOME, and expects no more frames. */
export interface Closed {
  readonly _tag: "Closed"
}

/** The state of the accepting side. */
export type ResponderState = AwaitingHello | AwaitingAuth | Deciding | AwaitingReady | Closed

/** Tells the caller to send `frame`, and to wait for the peer's next one. */
interface Send {
  readonly _tag: "Send"
  readonly state: AwaitingAuth
  readonly frame: Frame
}

/** The peer has the cookie. Check it with `checkPeer` and against the members, then call {@link welcome}. */
interface Authenticated {
  readonly _tag: "Authenticated"
  readonly state: Deciding
  readonly peer: Identity
  /** The label of the peer's cookie. During a rotation, the old label shows which nodes still have to be restarted. */
  readonly label: string
}

/** Both sides accept each other: the connection is a link from now on. */
interface Ready {
  readonly _tag: "Ready"
  readonly peer: Identity
  /** Returns the id of the connection: 32 hexadecimal digits, which are the same on both sides. */
  readonly connectionId: () => string
}

/**
 * The result of a frame. The handshake continues after `Send` and `Authenticated`, and has succeeded with `Ready`.
 * After any other result, close the connection.
 */
export type ResponderStep = Send | Authenticated | Ready | Refused | Failed

/** Begins a handshake on the accepting side. `nonce` is 32 new random bytes. */
export const accept = (options: { readonly config: HandshakeConfig; readonly nonce: Uint8Array }): AwaitingHello => {
  assertConfig(options.config)
  assertNonce(options.nonce)
  return { _tag: "AwaitingHello", config: options.config, nonce: options.nonce }
}

/** Processes a frame from the dialling side. A frame of an unexpected type fails the handshake as malformed. */
export const receive = (state: ResponderState, frame: Frame): ResponderStep => {
  switch (state._tag) {
    case "AwaitingHello":
      return receiveHello(state, frame)
    case "AwaitingAuth":
      return receiveAuth(state, frame)
    case "AwaitingReady":
      return receiveReady(state, frame)
    case "Deciding":
    case "Closed":
      return failed(codes.malformed, `received an unexpected frame of type ${frame[0]}`)
  }
}

/**
 * Checks HELLO in this order: malformed; no common version or suite (`version_unsupported`); another cluster
 * (`cluster_mismatch`); another mode or an unknown label (`auth_failed`, because retrying soon cannot succeed).
 */
const receiveHello = (state: AwaitingHello, frame: Frame): ResponderStep => {
  const versions = decodeHelloVersions(frame)
  if (!versions.ok) return rejecting(codes.malformed, versions.reason)
  const { verMax, verMin } = versions.value
  if (protocolVersion < verMin || protocolVersion > verMax) {
    return rejecting(codes.version_unsupported, `the peer only supports versions ${verMin} to ${verMax}`)
  }
  const decoded = decodeHandshakeFrame("Hello", frame)
  if (!decoded.ok) return rejecting(codes.malformed, decoded.reason)
  const hello = decoded.value
  const { config, nonce } = state
  if (!hello.suites.includes(suiteHmacSha256)) {
    return rejecting(codes.version_unsupported, `the peer only offers suites ${hello.suites.join(", ")}`)
  }
  if (!constantTimeEqual(hello.clusterTag, clusterTag(config.cluster))) {
    return rejecting(codes.cluster_mismatch, "the peer belongs to a different cluster")
  }
  if (hello.mode !== config.mode) {
    return rejecting(codes.auth_failed, modeMismatch(hello.mode, config.mode))
  }
  const entry = config.keyring.find((candidate) => candidate.label === hello.label)
  if (entry === undefined)
    return rejecting(codes.auth_failed, `this node has no cookie with the label "${hello.label}"`)
  const challenge = encodeHandshakeFrame({
    _tag: "Challenge",
    version: protocolVersion,
    suite: suiteHmacSha256,
    mode: config.mode,
    nonce
  })
  const th2 = hashChallenge(wireHash(frame), challenge, config.channelBinding)
  return { _tag: "Send", state: { _tag: "AwaitingAuth", entry, th2 }, frame: challenge }
}

const receiveAuth = (state: AwaitingAuth, frame: Frame): ResponderStep => {
  const problem = frameProblem(frame, "Auth")
  if (problem !== undefined) return rejecting(codes.malformed, problem)
  if (!isSealed(state.entry.keys.initiator, "gch1 auth", state.th2, frame)) {
    return rejecting(codes.auth_failed, "AUTH has an invalid MAC")
  }
  const auth = decodeHandshakeFrame("Auth", frame)
  if (!auth.ok) return rejecting(codes.malformed, auth.reason)
  const identity = decodeIdentity(auth.value.identity)
  if (!identity.ok) return rejecting(codes.malformed, identity.reason)
  const { entry } = state
  const peer = identity.value
  const th3 = hashNext(state.th2, frame)
  return { _tag: "Authenticated", state: { _tag: "Deciding", entry, th3, peer }, peer, label: entry.label }
}

/**
 * Answers AUTH with the identity of this node and its verdict on the peer. Close the connection after a `decision`
 * other than 0. `knownGeneration` belongs to `stale_incarnation`. `attempt` and `dialed` of the identity belong to a
 * dialer and are not sent.
 */
export const welcome = (
  state: Deciding,
  answer: {
    readonly identity: Identity
    readonly decision: Decision
    readonly retryAfterMs?: number
    readonly knownGeneration?: number
  }
): { readonly state: AwaitingReady | Closed; readonly frame: Frame } => {
  const { decision, knownGeneration, retryAfterMs = 0 } = answer
  const { dialed: _dialed, knownGeneration: _known, ...self } = answer.identity
  const own = { ...self, attempt: 0, ...(knownGeneration !== undefined && { knownGeneration }) }
  const identity = encodeIdentity(state.peer.padding === undefined ? own : padded(own))
  const frame = encodeHandshakeFrame({ _tag: "Welcome", identity, decision, retryAfterMs, mac: noMac })
  seal(state.entry.keys.responder, "gch1 welcome", state.th3, frame)
  if (decision !== accepted) return { state: { _tag: "Closed" }, frame }
  const { entry, peer } = state
  return { state: { _tag: "AwaitingReady", entry, th4: hashNext(state.th3, frame), peer }, frame }
}

const receiveReady = (state: AwaitingReady, frame: Frame): ResponderStep => {
  const problem = frameProblem(frame, "Ready")
  if (problem !== undefined) return failed(codes.malformed, problem)
  const { entry, peer, th4 } = state
  if (!isSealed(entry.keys.ready, "gch1 ready", th4, frame)) {
    return failed(codes.auth_failed, "READY has an invalid MAC")
  }
  const decoded = decodeHandshakeFrame("Ready", frame)
  if (!decoded.ok) return failed(codes.malformed, decoded.reason)
  const { decision: code, knownGeneration, retryAfterMs } = decoded.value
  if (code === accepted) return { _tag: "Ready", peer, connectionId: () => connectionId(entry.keys, th4) }
  return { _tag: "Refused", peer, code, retryAfterMs, ...(knownGeneration !== 0 && { knownGeneration }) }
}
