/**
 * The proof of the cookie where TLS has no pre-shared keys (GC/1 section 3.1). Both ends prove the key with a MAC that
 * covers the listener's certificate. The dialer goes first, so that a stranger who reaches the port gets nothing against
 * which to guess a passphrase.
 */
import { createHash, createHmac } from "node:crypto"
import { concat, constantTimeEqual, utf8 } from "../wire/bytes.ts"
import { hkdf, keyLength } from "./keys.ts"
import { assertNonce } from "./transcript.ts"

/** The server name with which a dialer asks for the fallback, and the only name in the listener's certificate. */
export const fallbackName = "fallback.gc.invalid"

/** A pre-shared key, and the identity that it has in TLS. */
export interface FallbackKey {
  readonly identity: string
  readonly key: Uint8Array
}

/** The result of an exchange. With `Again`, the dialer opens another connection, without a pre-shared key. */
export type Outcome =
  | { readonly _tag: "Proven"; readonly identity: string; readonly channelBinding: Uint8Array }
  | { readonly _tag: "Refused"; readonly problem: "nothing_in_common" | "wrong_key" | "other_protocol" }
  | { readonly _tag: "Again" }

/** The first byte of a request and of an answer. */
const types = { proof: 0xf0, again: 0xf1, nothing_in_common: 0xf2, wrong_key: 0xf3, other_protocol: 0xf4 } as const

/** The length of the part of a request that precedes its MAC: the type, the hash of the identity and the nonce. */
const headLength = 1 + 2 * keyLength

/**
 * The request to start again without a pre-shared key, sent by a dialler that offered one but got the fallback
 * certificate. The listener confirms it with the same byte.
 */
export const again: Uint8Array = Uint8Array.of(types.again)

const label = utf8("gch1 fallback")

const hash = (bytes: Uint8Array): Uint8Array => new Uint8Array(createHash("sha256").update(bytes).digest())

const bindingOf = (certificate: Uint8Array, head: Uint8Array): Uint8Array =>
  hash(concat(label, hash(certificate), head))

const macOf = ({ key }: FallbackKey, direction: "i->r" | "r->i", binding: Uint8Array): Uint8Array =>
  createHmac("sha256", hkdf(key, label, direction))
    .update(binding)
    .digest()

/** What a dialer sends, and what it needs to check the answer. */
export interface Request {
  readonly bytes: Uint8Array
  readonly key: FallbackKey
  readonly binding: Uint8Array
}

/** Creates the request for a listener that has shown this certificate, in DER. */
export const requestOf = (key: FallbackKey, certificate: Uint8Array, nonce: Uint8Array): Request => {
  assertNonce(nonce)
  const head = concat(Uint8Array.of(types.proof), hash(utf8(key.identity)), nonce)
  const binding = bindingOf(certificate, head)
  return { bytes: concat(head, macOf(key, "i->r", binding)), key, binding }
}

type Problem = Extract<Outcome, { _tag: "Refused" }>["problem"]

const refusal = (problem: Problem): { readonly outcome: Outcome; readonly answer: Uint8Array } => ({
  outcome: { _tag: "Refused", problem },
  answer: Uint8Array.of(types[problem])
})

/**
 * Reads all bytes that a listener has received, and returns the outcome with the answer to send. It returns `undefined`
 * while the request is incomplete. A dialer has to wait for the answer, so any byte behind the request is an error.
 */
export const readRequest = (
  bytes: Uint8Array,
  keys: ReadonlyArray<FallbackKey>,
  certificate: Uint8Array
): { readonly outcome: Outcome; readonly answer: Uint8Array } | undefined => {
  if (bytes.length === 0) return undefined
  if (bytes[0] === types.again && bytes.length === 1) return { outcome: { _tag: "Again" }, answer: again }
  if (bytes[0] !== types.proof || bytes.length > headLength + keyLength) return refusal("other_protocol")
  if (bytes.length < headLength + keyLength) return undefined
  const named = bytes.subarray(1, 1 + keyLength)
  const key = keys.find(({ identity }) => constantTimeEqual(hash(utf8(identity)), named))
  if (key === undefined) return refusal("nothing_in_common")
  const channelBinding = bindingOf(certificate, bytes.subarray(0, headLength))
  if (!constantTimeEqual(macOf(key, "i->r", channelBinding), bytes.subarray(headLength))) return refusal("wrong_key")
  return {
    outcome: { _tag: "Proven", identity: key.identity, channelBinding },
    answer: concat(Uint8Array.of(types.proof), macOf(key, "r->i", channelBinding))
  }
}

/**
 * Reads all bytes that a dialer has received, and returns the outcome with the bytes that follow the answer. It returns
 * `undefined` while the answer is incomplete. Pass no `request` if the dialer has sent `again`.
 */
export const readAnswer = (
  bytes: Uint8Array,
  request: Request | undefined
): { readonly outcome: Outcome; readonly rest: Uint8Array } | undefined => {
  const [type] = bytes
  const ended = (outcome: Outcome) => ({ outcome, rest: new Uint8Array(0) })
  const refused = (problem: Problem) => ended({ _tag: "Refused", problem })
  if (type === undefined) return undefined
  if (request === undefined) return type === types.again ? ended({ _tag: "Again" }) : refused("other_protocol")
  if (type === types.nothing_in_common) return refused("nothing_in_common")
  if (type === types.wrong_key) return refused("wrong_key")
  if (type !== types.proof) return refused("other_protocol")
  if (bytes.length < 1 + keyLength) return undefined
  const { binding, key } = request
  if (!constantTimeEqual(macOf(key, "r->i", binding), bytes.subarray(1, 1 + keyLength))) return refused("wrong_key")
  return {
    outcome: { _tag: "Proven", identity: key.identity, channelBinding: binding },
    rest: bytes.subarray(1 + keyLength)
  }
}
