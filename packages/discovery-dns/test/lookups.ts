import * as Peer from "@gc/core/Peer"
import * as Dns from "@gc/discovery-dns"
import { nodeContext } from "@gc/harness/discovery"
import { a, aaaa, dnsServer, zone } from "@gc/harness/dnsServer"
import type { Answer } from "dns-packet"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"

export const context = nodeContext("a@rosa")

export const firstLookup = (options: Dns.Options, defaultProtocol?: string) =>
  Effect.gen(function* () {
    const source = yield* Dns.make({ lookupTimeout: "3 seconds", ...options })
    const self = { ...context.self, defaultProtocol }
    const [lookup] = yield* Stream.runCollect(Stream.take(source.looks({ ...context, self }), 1))
    return lookup!
  })

/** Returns the peers that the first lookup finds, as text, or fails with its error. */
export const findPeers = (options: Dns.Options, defaultProtocol?: string) =>
  Effect.flatMap(firstLookup(options, defaultProtocol), (lookup) =>
    lookup._tag === "Peers" ? Effect.succeed(lookup.peers.map(Peer.format)) : Effect.fail(lookup.error)
  )

export const serving = (records: ReadonlyArray<Answer>) => dnsServer(zone(records))

export const pods = [
  a("web.shop", "10.0.0.2"),
  a("web.shop", "10.0.0.1"),
  aaaa("web.shop", "fd00::1"),
  a("web.shop", "10.0.0.1")
]
export const service = "_gc._tcp.web.shop"
