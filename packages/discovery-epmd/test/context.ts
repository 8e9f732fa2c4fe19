import type { DiscoveryContext, Lookup, Source } from "@gc/core/Discovery"
import type { Client } from "@gc/discovery-epmd"
import * as Peer from "@gc/core/Peer"
import { nodeContext, runSource } from "@gc/harness/discovery"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"

/** The context of a node with this name, these addresses and this cluster. */
export const contextOf = (name: string, addresses: ReadonlyArray<string>, cluster = "test") =>
  nodeContext(name, addresses, { cluster })

/** Runs a source in the scope. Returns its lookups so far: the sorted peers of each as text, or `failed: …`. */
export const run = Effect.fnUntraced(function* (
  source: Source,
  context: DiscoveryContext,
  interval: Duration.Duration = Duration.millis(50)
) {
  const textOf = (lookup: Lookup): string =>
    lookup._tag === "Unknown" ? `failed: ${lookup.error.message}` : lookup.peers.map(Peer.format).toSorted().join(", ")
  return (yield* runSource(source, context, textOf, interval)).lookups
})

/** Returns the reason of an error, with its code. */
export const codeOf = ({ reason }: Client.EpmdError): string =>
  "code" in reason ? `${reason._tag} ${reason.code}` : reason._tag
