/** Finds the first node of a cluster with the copy of the DNS discovery, through a name server in this process. */
import * as Address from "@gc/core/Address"
import { a, dnsServer, zone } from "@gc/harness/dnsServer"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Dns from "gc-discovery-copy"

export const layer = (seeds) => {
  const addresses = seeds.map(Address.parseUnsafe)
  const server = dnsServer(zone(addresses.map(({ host }) => a("seed.shop", host))))
  return Layer.unwrap(
    Effect.map(server, ({ address }) =>
      Dns.layer({ domain: "seed.shop.", servers: [address], port: addresses[0]?.port })
    )
  )
}
