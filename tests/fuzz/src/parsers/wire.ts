/** Frames, identities, addresses and names. */
import * as protocol from "@gc/core/protocol"
import * as Result from "effect/Result"
import * as fc from "fast-check"
import { ok } from "node:assert"
import { frameDecoder, frames, jobMetadata, staticEntries, tlsModes } from "../internals.ts"
import { accepted, parser, refused } from "../parser.ts"
import * as v from "../values.ts"

const { address, bytes, few, hostWords, nodeName, struct, tagged, text, u16, u32, valueOf, word } = v
const instance = v.hex(16)
const generation = fc.maxSafeNat()
const peers = few(struct({ name: nodeName, instance, generation, addresses: few(address) }))

/** The compiler demands a row for each frame. */
const linkFrames: { readonly [Tag in protocol.LinkFrame["_tag"]]: fc.Arbitrary<protocol.FrameOf<Tag>> } = {
  Meta: tagged("Meta", {
    version: u32,
    metadata: fc.dictionary(word, text).map((each): protocol.Metadata => Object.assign(Object.create(null), each))
  }),
  Heartbeat: tagged("Heartbeat", { seq: u32, ackRequested: fc.boolean(), lastRecvAgeMs: u32 }),
  HeartbeatAck: tagged("HeartbeatAck", { seq: u32 }),
  Check: tagged("Check", { nonce: u32, instance }),
  Vouch: tagged("Vouch", { nonce: u32, verdict: fc.constantFrom(...protocol.verdicts), ageMs: u32 }),
  Peers: tagged("Peers", { peers }),
  Leave: tagged("Leave", { generation }),
  Goaway: tagged("Goaway", { reason: fc.constantFrom(...protocol.goawayReasons) }),
  Channel: tagged("Channel", { id: u16, name: word }),
  Credit: tagged("Credit", { id: u16, bytes: u32 }),
  Event: tagged("Event", { body: bytes }),
  Drain: tagged("Drain", { id: u16 }),
  Drained: tagged("Drained", { id: u16, messages: u32 }),
  Inquire: tagged("Inquire", { question: text }),
  Report: tagged("Report", { text }),
  Span: tagged("Span", { id: u16, traceId: instance, spanId: v.hex(8) }),
  Data: tagged("Data", { id: u16, more: fc.boolean(), bytes }),
  Layout: tagged("Layout", { layout: u32, name: word }),
  MorePeers: tagged("MorePeers", { peers }),
  Unanswered: tagged("Unanswered", { instance, silenceMs: u32 }),
  PeersDigest: tagged("PeersDigest", { digest: v.hex(16) }),
  Position: tagged("Position", { number: fc.maxSafeNat(), first: fc.maxSafeNat() }),
  Gate: tagged("Gate", { seq: u32, state: fc.constantFrom("open", "paused", "closed"), name: word }),
  GateAck: tagged("GateAck", { seq: u32 }),
  Receipt: tagged("Receipt", { next: fc.maxSafeNat(), hasLoss: fc.boolean() })
}

export const identities: fc.Arbitrary<protocol.Identity> = fc.record(
  {
    name: nodeName,
    instance,
    generation,
    attempt: u32,
    cluster: text,
    capabilities: fc.bigInt(0n, 2n ** 64n - 1n),
    addresses: few(address),
    dialed: nodeName,
    appVersion: text,
    knownGeneration: generation
  },
  {
    noNullPrototype: true,
    requiredKeys: ["name", "instance", "generation", "attempt", "cluster", "capabilities", "addresses"]
  }
)

const { maxLinkFrame, withPrefix } = frames

/** Reads with `next` and `each` in turn, as a handshake and a link do. */
const readFrames = (chunks: ReadonlyArray<Buffer>) => {
  const decoder = new frameDecoder.FrameDecoder()
  const read: Array<Buffer> = []
  for (const [index, chunk] of chunks.entries()) {
    decoder.push(chunk)
    if (index % 2 === 1) {
      decoder.each(maxLinkFrame, (from, start, end) => (read.push(Buffer.from(from.subarray(start, end))), end))
    }
    for (let next = decoder.next(maxLinkFrame); next !== undefined; next = decoder.next(maxLinkFrame)) {
      if (!(next instanceof Uint8Array)) return refused
      ok(next.length <= maxLinkFrame, `a frame of ${next.length} bytes`)
      read.push(Buffer.from(next))
    }
    ok(decoder.buffered < 4 + maxLinkFrame, `${decoder.buffered} bytes are buffered`)
  }
  return read
}

export const wire = [
  parser<ReadonlyArray<Buffer>>({
    name: "frames",
    values: few(
      fc.oneof(
        { arbitrary: bytes.map((each) => Buffer.concat([Buffer.of(1), each])), weight: 20 },
        fc.constantFrom(1_025, maxLinkFrame).map((length) => Buffer.alloc(length, "abcdefg"))
      )
    ),
    encode: (all) => Buffer.concat(all.map(withPrefix)),
    decode: (_, chunks) => readFrames(chunks),
    isStream: true
  }),
  parser<protocol.LinkFrame>({
    name: "link-frames",
    values: fc.oneof(...Object.values<fc.Arbitrary<protocol.LinkFrame>>(linkFrames)),
    encode: protocol.encodeLinkFrame,
    decode: (input) => valueOf(protocol.decodeLinkFrame(input)),
    words: hostWords
  }),
  parser({
    name: "identity",
    values: identities,
    encode: protocol.encodeIdentity,
    decode: (input) => valueOf(protocol.decodeIdentity(input))
  }),
  parser({
    name: "address",
    values: address,
    encode: (value) => value,
    decode: (input) => {
      const parsed = protocol.parseAddress(input.toString())
      return parsed.ok ? protocol.formatAddress(parsed.value) : refused
    },
    words: hostWords
  }),
  parser({
    name: "node-name",
    values: nodeName,
    encode: (value) => value,
    decode: (input) => {
      const parsed = protocol.parseNodeName(input.toString())
      return parsed.ok ? parsed.value.name : refused
    },
    words: hostWords
  }),
  parser({
    name: "job-entry",
    values: struct({ since: fc.nat(10 ** 13 - 1), runs: fc.boolean() }),
    encode: ({ runs, since }) => jobMetadata.participantEntryOf(since, runs),
    decode: (input) => jobMetadata.readEntry(input.toString()) ?? refused,
    expected: (value) => value,
    words: ["0", "999", " ", "runs", "\n", "-", "."]
  }),
  parser({
    name: "certificate-names",
    values: struct({ dns: few(word), ip: few(fc.constantFrom("10.0.0.1", "FE80:0:0:0:0:0:0:1")), uri: few(text) }),
    encode: ({ dns, ip, uri }) =>
      [
        ...dns.map((name) => `DNS:${name}`),
        ...ip.map((name) => `IP Address:${name}`),
        ...uri.map((name) => `URI:${JSON.stringify(name)}`)
      ].join(", "),
    decode: (input) => tlsModes.certificateNames(input.toString()),
    expected: (names) => names,
    words: [", ", ":", '"', "\\", "\\u002c", "URI:", "email:"]
  }),
  parser({
    name: "static-entry",
    values: fc.oneof(
      address,
      nodeName,
      fc.tuple(fc.oneof(nodeName, word), v.port).map((parts) => parts.join(":"))
    ),
    encode: (value) => value,
    decode: (input) => Result.getOrElse(staticEntries.readEntry(input.toString(), "tcp"), () => refused),
    expected: () => accepted,
    words: hostWords
  })
]
