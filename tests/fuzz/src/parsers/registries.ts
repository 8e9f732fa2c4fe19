/** The entries of nodes in Redis and PostgreSQL. */
import * as Address from "@gc/core/Address"
import type { LocalNode } from "@gc/core/LocalNode"
import type { Peer } from "@gc/core/Peer"
import { ok } from "node:assert"
import { redisEntries, registryEntries } from "../internals.ts"
import { parser, refused } from "../parser.ts"
import { address, few, hostWords, jsonWords, nodeName, struct } from "../values.ts"

const registry = (
  name: string,
  encode: (node: LocalNode) => string,
  peersOf: (entry: string) => ReadonlyArray<Peer> | undefined
) =>
  parser({
    name,
    values: struct({ name: nodeName, addresses: few(address.map(Address.parseUnsafe).filter(Address.isDialable), 1) }),
    encode: (node) => encode(node as unknown as LocalNode),
    decode: (input) => {
      const peers = peersOf(input.toString()) ?? []
      ok(peers.length <= 8, `${peers.length} addresses`)
      return peers.length === 0 ? refused : { name: peers[0]?.name, addresses: peers.map((peer) => peer.address) }
    },
    words: [...jsonWords, ...hostWords, " ", "\n"]
  })

const peersOf = (entry: unknown) => [...registryEntries.peersByInstance([entry]).values()][0]

export const registries = [
  registry(
    "redis-entry",
    (node) => redisEntries.encodeEntry(registryEntries.ownEntry(node)),
    (value) => peersOf(redisEntries.decodeEntry(["key", value]))
  ),
  registry(
    "postgres-row",
    (node) => `${node.name}\n${registryEntries.ownEntry(node).addresses.join(" ")}`,
    (row) => {
      const [name, addresses = ""] = row.split("\n", 2)
      return peersOf({ instance: "key", name, addresses: addresses.split(" ") })
    }
  )
]
