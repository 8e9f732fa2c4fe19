import * as Address from "@gc/core/Address"
import type { DiscoveryContext, Lookup, Source } from "@gc/core/Discovery"
import { RefreshInterval } from "@gc/core/Discovery"
import type { Client } from "@gc/discovery-epmd"
import * as NodeName from "@gc/core/NodeName"
import * as Peer from "@gc/core/Peer"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Stream from "effect/Stream"

/** The context of a node with this name, these addresses and this cluster. */
export const contextOf = (
  name: string,
  addresses: ReadonlyArray<string>,
  cluster = "test"
): DiscoveryContext & { readonly self: { addresses: ReadonlyArray<Address.Address> } } => ({
  self: {
    cluster,
    name: NodeName.make(name),
    instance: "00".repeat(16),
    generation: 1,
    addresses: addresses.map(Address.parseUnsafe)
  },
  key: () => Option.none(),
  keys: () => []
})

/** Runs a source in the scope. Returns its lookups so far: the sorted peers of each as text, or `failed: …`. */
export const run = Effect.fnUntraced(function* (
  source: Source,
  context: DiscoveryContext,
  interval: Duration.Duration = Duration.millis(50)
) {
  const lookups: Array<string> = []
  const textOf = (lookup: Lookup): string =>
    lookup._tag === "Unknown" ? `failed: ${lookup.error.message}` : lookup.peers.map(Peer.format).toSorted().join(", ")
  const collecting = Stream.runForEach(source.looks(context), (lookup) =>
    Effect.sync(() => lookups.push(textOf(lookup)))
  )
  yield* collecting.pipe(Effect.provideService(RefreshInterval, interval), Effect.forkScoped)
  return lookups
})

/** Returns the reason of an error, with its code. */
export const codeOf = ({ reason }: Client.EpmdError): string =>
  "code" in reason ? `${reason._tag} ${reason.code}` : reason._tag
