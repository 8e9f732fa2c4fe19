import { ByteReader, MalformedError, type Parsed, parsing, refused } from "../wire/bytes.ts"
import {
  type AnyOf,
  ascii,
  bytes,
  bytes16,
  bytes8,
  decode,
  encode,
  type Field,
  type KindOf,
  sized8,
  struct,
  u16,
  u32,
  u64,
  u8,
  union
} from "../wire/fields.ts"
import { type Frame, frameType, maxHandshakeFrame } from "../wire/frames.ts"
import { isRejectCode, maxRejectDelayMs, type RejectCode } from "./decisions.ts"
import { keyLength } from "./keys.ts"

/**
 * The protection of the connection under a handshake: 0 none, 1 TLS with a pre-shared key, 2 mutual TLS (GC/1 section
 * 3).
 */
export type Mode = 0 | 1 | 2

const modeNames = ["plain", "psk", "mtls"]

/** The reason to refuse a peer of another mode. */
export const modeMismatch = (theirs: number, ours: Mode): string =>
  `the peer uses the security mode ${modeNames[theirs] ?? theirs}, but this node uses ${modeNames[ours]}`

/** The version of the protocol that this code speaks. */
export const protocolVersion = 1

/** The only suite: HMAC-SHA256. */
export const suiteHmacSha256 = 1

/** "GCH1", the first four bytes of HELLO after its type. */
export const helloMagic = 0x47434831

/** The length of the MAC at the end of AUTH, WELCOME and READY, in bytes. */
export const macLength = 32

/** A placeholder for a frame's MAC, which `seal` overwrites. */
export const noMac = new Uint8Array(macLength)

const mac = bytes(macLength)
const nonce = bytes(keyLength)
const label = sized8(ascii({ what: "a label", max: 255 }))

/** The fields with which HELLO begins in every version. */
const versions = { magic: u32, verMin: u8, verMax: u8 }

const rejectCode: Field<RejectCode> = {
  write: u16.write,
  read: (reader) => {
    const code = u16.read(reader)
    if (!isRejectCode(code)) throw new MalformedError(`REJECT has the invalid code ${code}`)
    return code
  }
}

/** The retry delay in a REJECT frame. It is capped at 30 s, because the frame isn't authenticated. */
const rejectDelay: Field<number> = {
  write: u32.write,
  read: (reader) => Math.min(u32.read(reader), maxRejectDelayMs)
}

/** Every frame of a handshake: its number, and its fields in the order of the wire (GC/1 section 2.2). */
const frames = {
  Hello: [frameType.hello, { ...versions, mode: u8, suites: bytes8, clusterTag: bytes(8), label, nonce }],
  Challenge: [frameType.challenge, { version: u8, suite: u8, mode: u8, nonce }],
  Auth: [frameType.auth, { identity: bytes16, mac }],
  Welcome: [frameType.welcome, { identity: bytes16, decision: u16, retryAfterMs: u32, mac }],
  /** The initiator's decision on the responder. `knownGeneration` is 0 unless that decision is `stale_incarnation`. */
  Ready: [frameType.ready, { decision: u16, retryAfterMs: u32, knownGeneration: u64, mac }],
  /** An unauthenticated refusal, from the responder only. */
  Reject: [frameType.reject, { code: rejectCode, retryAfterMs: rejectDelay }]
} as const

type Frames = typeof frames

/** The frame of a handshake with this tag. */
export type HandshakeFrameOf<Tag extends keyof Frames> = KindOf<Frames, Tag>

const handshakeFrame = union(frames)

/** Encodes a frame. Throws a `RangeError` for a value out of bounds. */
export const encodeHandshakeFrame = (frame: AnyOf<Frames>): Frame => {
  const encoded = encode(handshakeFrame, frame)
  if (encoded.length > maxHandshakeFrame)
    throw new RangeError(`a handshake frame of ${encoded.length} bytes is too large`)
  return encoded
}

/**
 * Checks that a frame has the expected type and isn't too large. Returns the problem, or `undefined` if there is none.
 */
export const frameProblem = (frame: Frame, tag: keyof Frames): string | undefined => {
  if (frame.length > maxHandshakeFrame) return `a handshake frame of ${frame.length} bytes is too large`
  const [type] = frames[tag]
  return frame[0] === type ? undefined : `expected a frame of type ${type}, but got type ${frame[0]}`
}

/**
 * Decodes a handshake frame of the expected type, and never throws. The caller validates the values, and must verify
 * the MAC of AUTH, WELCOME and READY before calling this.
 */
export const decodeHandshakeFrame = <Tag extends keyof Frames>(
  tag: Tag,
  frame: Frame
): Parsed<HandshakeFrameOf<Tag>> => {
  const problem = frameProblem(frame, tag)
  return problem === undefined ? (decode(handshakeFrame, frame) as Parsed<HandshakeFrameOf<Tag>>) : refused(problem)
}

const helloStart = struct({ type: u8, ...versions })

/** Decodes the versions that HELLO offers. The fields after them may differ in later versions. */
export const decodeHelloVersions = (frame: Frame): Parsed<{ readonly verMin: number; readonly verMax: number }> => {
  const problem = frameProblem(frame, "Hello")
  if (problem !== undefined) return refused(problem)
  const start = parsing(() => helloStart.read(new ByteReader(frame)))
  if (!start.ok) return start
  if (start.value.magic !== helloMagic) return refused("HELLO does not start with GCH1")
  return start.value.verMin > start.value.verMax ? refused("HELLO does not offer any version") : start
}
