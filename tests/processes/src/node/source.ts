/** The discovery sources that a process can be told to use. */
import type * as Discovery from "@gc/core/Discovery"
import * as Static from "@gc/discovery-static"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import type { Source } from "../messages.ts"

type SourceLayer = Layer.Layer<Discovery.Discovery, Discovery.DiscoveryError>

/** The layer of a source. The packages of the others are not loaded, so that they do not count as memory of the node. */
export const layerOf = (source: Source): SourceLayer => {
  switch (source.by) {
    case "static":
      return Static.layer(source.peers)
    case "dns":
      return load(import("@gc/discovery-dns"), (dns) =>
        dns.layer({ domain: source.domain, type: "SRV", hostType: "ip", servers: [source.server] })
      )
    case "gossip":
      return load(import("@gc/discovery-gossip"), (gossip) =>
        gossip.layer({ port: source.port, multicastIf: source.multicastIf })
      )
    case "epmd":
      return load(import("@gc/discovery-epmd"), (epmd) => epmd.layer({ port: source.port, daemon: {} }))
  }
}

const load = <Module>(module: Promise<Module>, layerFrom: (module: Module) => SourceLayer): SourceLayer =>
  Layer.unwrap(
    Effect.map(
      Effect.promise(() => module),
      layerFrom
    )
  )
