import { createHash, createHmac, createSecretKey, type KeyObject } from "node:crypto"
import { constantTimeEqual } from "../wire/bytes.ts"
import type { RejectCode } from "./decisions.ts"
import { type Frame, updateWithFrame } from "../wire/frames.ts"
import { encodeHandshakeFrame, macLength, type Mode } from "./handshakeFrames.ts"
import type { Identity } from "../wire/identity.ts"
import { hkdf, keyLength, type Keys } from "./keys.ts"

/** The configuration of one side of a handshake (GC/1 section 2). */
export interface HandshakeConfig {
  /** The cluster's name, in normal form C. */
  readonly cluster: string
  /** The protection of the connection. The handshake fails unless both sides are configured for the same mode. */
  readonly mode: Mode
  /**
   * Ties the handshake to its TLS session: 32 bytes from the exporter `EXPORTER-Channel-Binding` (empty context), or
   * zeros without TLS.
   */
  readonly channelBinding: Uint8Array
  /** The keys of one or two cookies, with different labels. A node dials with the first and accepts both. */
  readonly keyring: ReadonlyArray<KeyringEntry>
}

/** The keys of one cookie, and the label that identifies them in HELLO. */
export interface KeyringEntry {
  /** At most 255 characters of printable ASCII; empty under mTLS without a cookie. */
  readonly label: string
  readonly keys: Keys
}

/** This node ends the handshake. Send `reject` if there is one, then close the connection. */
export interface Failed {
  readonly _tag: "Failed"
  readonly code: RejectCode
  /** A sentence for the log, without secrets. */
  readonly reason: string
  readonly reject?: Frame
}

/** An authenticated peer refuses, in WELCOME or in READY. Close the connection. */
export interface Refused {
  readonly _tag: "Refused"
  readonly peer: Identity
  /** One of `codes`, or a number that a later version has added. */
  readonly code: number
  readonly retryAfterMs: number
  /** If the code is `stale_incarnation`, the newer generation that the peer has seen under this node's name. */
  readonly knownGeneration?: number
}

/** Throws a `RangeError` if a configuration is impossible. That is an error of the caller, never of the peer. */
export const assertConfig = (config: HandshakeConfig): void => {
  const { channelBinding, keyring, mode } = config
  if (channelBinding.length !== keyLength) throw new RangeError(`a channel binding must be ${keyLength} bytes long`)
  if (channelBinding.every((byte) => byte === 0) !== (mode === 0)) {
    throw new RangeError("a channel binding must be all zeros in mode 0, and only in that mode")
  }
  const labels = new Set(keyring.map((entry) => entry.label))
  if (keyring.length < 1 || keyring.length > 2 || labels.size !== keyring.length) {
    throw new RangeError("a keyring must have one entry, or two entries with different labels")
  }
}

/** Throws a `RangeError` if a nonce does not have 32 bytes. */
export const assertNonce = (nonce: Uint8Array): void => {
  if (nonce.length !== keyLength) throw new RangeError(`a nonce must be ${keyLength} bytes long`)
}

/**
 * Hashes the first two frames of a handshake together with the TLS channel binding. The MAC of AUTH covers this hash.
 */
export const hashChallenge = (helloHash: Uint8Array, challenge: Frame, channelBinding: Uint8Array): Uint8Array =>
  updateWithFrame(createHash("sha256").update(helloHash), challenge).update(channelBinding).digest()

/** Extends the hash of a handshake's frames by the next one, which is AUTH or WELCOME. */
export const hashNext = (previous: Uint8Array, frame: Frame): Uint8Array =>
  updateWithFrame(createHash("sha256").update(previous), frame).digest()

/** The label with which the input of each MAC starts, so that the MAC of one frame can't pass for another's. */
export type MacPurpose = "gch1 auth" | "gch1 welcome" | "gch1 ready"

const secrets = new WeakMap<Uint8Array, KeyObject>()

/**
 * The `KeyObject` of a key. `createHmac` would create one from the bytes each time, which takes twice as long as the
 * MAC.
 */
const cachedKeyObject = (key: Uint8Array): KeyObject => secrets.getOrInsertComputed(key, () => createSecretKey(key))

const mac = (key: Uint8Array, purpose: MacPurpose, transcript: Uint8Array, frame: Frame): Uint8Array =>
  updateWithFrame(
    createHmac("sha256", cachedKeyObject(key)).update(purpose).update(transcript),
    frame,
    macLength
  ).digest()

/** Writes the MAC into the last 32 bytes of a frame. */
export const seal = (key: Uint8Array, purpose: MacPurpose, transcript: Uint8Array, frame: Frame): Frame => {
  frame.set(mac(key, purpose, transcript, frame), frame.length - macLength)
  return frame
}

/** Whether the last 32 bytes of a frame are its MAC. They are compared in constant time. */
export const isSealed = (key: Uint8Array, purpose: MacPurpose, transcript: Uint8Array, frame: Frame): boolean =>
  frame.length > macLength &&
  constantTimeEqual(mac(key, purpose, transcript, frame), frame.subarray(frame.length - macLength))

/**
 * Derives the id of a connection from the root key and the hash of its handshake. It is 32 hexadecimal digits, and the
 * same on both sides.
 */
export const connectionId = (keys: Keys, transcript: Uint8Array): string =>
  hkdf(keys.root, transcript, "gch1 conn-id", 16).toHex()

/** Ends a handshake without a REJECT to the peer. */
export const failed = (code: RejectCode, reason: string): Failed => ({ _tag: "Failed", code, reason })

/** Ends a handshake with an unauthenticated REJECT to the peer. */
export const rejecting = (code: RejectCode, reason: string): Failed => ({
  _tag: "Failed",
  code,
  reason,
  reject: encodeHandshakeFrame({ _tag: "Reject", code, retryAfterMs: 0 })
})
