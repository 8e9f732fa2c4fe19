/**
 * The handshake: turns a connection into a link (GC/1 section 2). This file is the side that dials, and `responder.ts`
 * is the side that accepts. Both are pure state machines, which `cluster/internal/handshake/runHandshake.ts` drives.
 *
 * Each node has to prove that it knows the cookie without sending it, and may then still refuse the other:
 *
 * - HELLO and CHALLENGE agree on a version, and exchange random nonces.
 * - AUTH contains the identity of the initiator, WELCOME that of the responder and its decision, and READY the decision
 *   of the initiator.
 *
 * Those three frames end with a MAC that covers all earlier frames and the TLS session, if there is one, so they can't
 * be replayed on another connection. `th2`, `th3` and `th4` are the hashes of this transcript after two, three and four
 * frames. A MAC is verified before its frame is decoded, and the responder only reveals its identity after a valid
 * AUTH.
 */
import { accepted, codes, type Decision, type RejectCode } from "./decisions.ts"
import { type Frame, frameType, wireHash } from "../wire/frames.ts"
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
  seal
} from "./transcript.ts"
import {
  decodeHandshakeFrame,
  encodeHandshakeFrame,
  frameProblem,
  helloMagic,
  modeMismatch,
  noMac,
  protocolVersion,
  suiteHmacSha256
} from "./handshakeFrames.ts"
import { decodeIdentity, encodeIdentity, type Identity } from "../wire/identity.ts"
import { clusterTag, type Keys } from "./keys.ts"

/** The initiator has sent HELLO, and is waiting for CHALLENGE. */
export interface AwaitingChallenge {
  readonly _tag: "AwaitingChallenge"
  readonly config: HandshakeConfig
  readonly entry: KeyringEntry
  readonly identity: Identity
  readonly helloHash: Uint8Array
}

/** The initiator has sent AUTH, and is waiting for WELCOME. */
export interface AwaitingWelcome {
  readonly _tag: "AwaitingWelcome"
  readonly keys: Keys
  readonly th3: Uint8Array
}

/** The peer's WELCOME has accepted this node. The caller now has to accept or refuse the peer with {@link ready}. */
export interface Deciding {
  readonly _tag: "Deciding"
  readonly keys: Keys
  readonly th4: Uint8Array
}

/** The state of the dialling side while it is waiting for a frame. */
export type InitiatorState = AwaitingChallenge | AwaitingWelcome

/** Tells the caller to send `frame`, and to wait for the peer's next one. */
interface Send {
  readonly _tag: "Send"
  readonly state: InitiatorState
  readonly frame: Frame
}

/**
 * The peer is authenticated and accepts this node. Check it with `checkPeer` and against the members, then call {@link
 * ready}.
 */
interface Welcomed {
  readonly _tag: "Welcomed"
  readonly state: Deciding
  readonly peer: Identity
}

/** An unauthenticated refusal. Its only effect is a delay of the next dial of this address, by 30 s at most. */
interface Rejected {
  readonly _tag: "Rejected"
  readonly code: RejectCode
  readonly retryAfterMs: number
}

/**
 * The result of a frame. The handshake continues after `Send` and `Welcomed`. After any other result, close the
 * connection.
 */
export type InitiatorStep = Send | Welcomed | Refused | Rejected | Failed

/**
 * Begins a handshake on the dialing side. `nonce` is 32 new random bytes; `identity` has the `attempt` and `dialed` of
 * this dial.
 */
export const start = (options: {
  readonly config: HandshakeConfig
  readonly identity: Identity
  readonly nonce: Uint8Array
}): { readonly state: AwaitingChallenge; readonly frame: Frame } => {
  const { config, identity, nonce } = options
  assertConfig(config)
  assertNonce(nonce)
  const entry = config.keyring[0] as KeyringEntry
  const frame = encodeHandshakeFrame({
    _tag: "Hello",
    magic: helloMagic,
    verMin: protocolVersion,
    verMax: protocolVersion,
    mode: config.mode,
    suites: Uint8Array.of(suiteHmacSha256),
    clusterTag: clusterTag(config.cluster),
    label: entry.label,
    nonce
  })
  return { state: { _tag: "AwaitingChallenge", config, entry, identity, helloHash: wireHash(frame) }, frame }
}

/** Processes a frame of the accepting side. */
export const receive = (state: InitiatorState, frame: Frame): InitiatorStep => {
  if (frame[0] === frameType.reject) return receiveReject(frame)
  return state._tag === "AwaitingChallenge" ? receiveChallenge(state, frame) : receiveWelcome(state, frame)
}

const receiveReject = (frame: Frame): InitiatorStep => {
  const reject = decodeHandshakeFrame("Reject", frame)
  return reject.ok ? { ...reject.value, _tag: "Rejected" } : failed(codes.malformed, reject.reason)
}

const receiveChallenge = (state: AwaitingChallenge, frame: Frame): InitiatorStep => {
  const challenge = decodeHandshakeFrame("Challenge", frame)
  if (!challenge.ok) return failed(codes.malformed, challenge.reason)
  const { mode, suite, version } = challenge.value
  if (version !== protocolVersion) return failed(codes.version_unsupported, `the peer chose version ${version}`)
  if (suite !== suiteHmacSha256) return failed(codes.version_unsupported, `the peer chose suite ${suite}`)
  const { config, entry, identity } = state
  if (mode !== config.mode) return failed(codes.auth_failed, modeMismatch(mode, config.mode))
  const th2 = hashChallenge(state.helloHash, frame, config.channelBinding)
  const record = encodeIdentity({ ...identity, dialed: identity.dialed ?? "" })
  const unsealed = encodeHandshakeFrame({ _tag: "Auth", identity: record, mac: noMac })
  const auth = seal(entry.keys.initiator, "gch1 auth", th2, unsealed)
  return { _tag: "Send", state: { _tag: "AwaitingWelcome", keys: entry.keys, th3: hashNext(th2, auth) }, frame: auth }
}

const receiveWelcome = (state: AwaitingWelcome, frame: Frame): InitiatorStep => {
  const problem = frameProblem(frame, "Welcome")
  if (problem !== undefined) return failed(codes.malformed, problem)
  if (!isSealed(state.keys.responder, "gch1 welcome", state.th3, frame)) {
    return failed(codes.auth_failed, "WELCOME has an invalid MAC")
  }
  const welcome = decodeHandshakeFrame("Welcome", frame)
  if (!welcome.ok) return failed(codes.malformed, welcome.reason)
  const identity = decodeIdentity(welcome.value.identity)
  if (!identity.ok) return failed(codes.malformed, identity.reason)
  const peer = identity.value
  if (peer.dialed !== undefined) return failed(codes.malformed, "WELCOME must not contain a dialled name")
  if (peer.attempt !== 0) return failed(codes.malformed, "WELCOME must not contain an attempt number")
  const { decision: code, retryAfterMs } = welcome.value
  if (code === accepted) {
    return { _tag: "Welcomed", state: { _tag: "Deciding", keys: state.keys, th4: hashNext(state.th3, frame) }, peer }
  }
  const { knownGeneration } = peer
  return { _tag: "Refused", peer, code, retryAfterMs, ...(knownGeneration !== undefined && { knownGeneration }) }
}

/**
 * Answers WELCOME with the verdict of this node on the peer. Close the connection after a `decision` other than 0.
 * `knownGeneration` belongs to `stale_incarnation`. The id of the connection is 32 hexadecimal digits, the same on both
 * sides.
 */
export const ready = (
  state: Deciding,
  verdict: { readonly decision: Decision; readonly retryAfterMs?: number; readonly knownGeneration?: number }
): { readonly frame: Frame; readonly connectionId: () => string } => {
  const { decision, knownGeneration = 0, retryAfterMs = 0 } = verdict
  const frame = encodeHandshakeFrame({ _tag: "Ready", decision, retryAfterMs, knownGeneration, mac: noMac })
  seal(state.keys.ready, "gch1 ready", state.th4, frame)
  return { frame, connectionId: () => connectionId(state.keys, state.th4) }
}
