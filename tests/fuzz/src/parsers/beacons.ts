/** The packets of gossip in both formats, plain and encrypted. */
import * as protocol from "@gc/core/protocol"
import * as fc from "fast-check"
import { deepStrictEqual } from "node:assert"
import { gcBeacons, libcluster } from "../internals.ts"
import { parser, refused } from "../parser.ts"
import { address, few, hex, hostWords, nodeName, struct, text } from "../values.ts"

const clusterTag = protocol.clusterTag("shop")
const values = struct<gcBeacons.Beacon>({
  name: nodeName,
  instance: hex(16),
  generation: fc.maxSafeNat(),
  cluster: text,
  addresses: few(address),
  sentAt: fc.maxSafeNat()
})

const beacon = (name: string, key: Uint8Array | undefined) => {
  const encode = (value: gcBeacons.Beacon) =>
    gcBeacons.encodeBeacon(value, { clusterTag, label: "a", key, counter: 5n })
  const decode = (input: Buffer) => {
    const header = gcBeacons.readBeaconHeader(input, clusterTag, key === undefined ? 0 : 1)
    const opened = typeof header === "string" ? header : gcBeacons.openBeacon(input, header, key)
    if (typeof opened === "string") return refused
    if (key !== undefined) deepStrictEqual(Buffer.from(encode(opened)), input, "a changed beacon was accepted")
    return opened
  }
  return parser({ name, values, encode, decode, words: hostWords })
}

const heartbeat = (name: string, secret: string | undefined) => {
  const formatOf = (self: string) => libcluster.libclusterFormat(self, secret, (length) => new Uint8Array(length))
  const own = formatOf("self@own-host")
  return parser({
    name,
    values: nodeName,
    encode: (value) => formatOf(value).encode(),
    decode: (input) => {
      const content = own.decode(input)
      return content._tag === "Peer" ? content.peers[0]?.name : refused
    },
    expected: (value) => value,
    words: hostWords
  })
}

export const beacons = [
  beacon("beacon", undefined),
  beacon("beacon-sealed", new Uint8Array(32).fill(7)),
  heartbeat("libcluster", undefined),
  heartbeat("libcluster-secret", "somepassword")
]
