import * as Address from "@gc/core/Address"
import * as Discovery from "@gc/core/Discovery"
import * as NodeName from "@gc/core/NodeName"
import * as Peer from "@gc/core/Peer"
import { until } from "@gc/harness/until"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Option from "effect/Option"
import * as Stream from "effect/Stream"
import { randomBytes } from "node:crypto"

const ports: Readonly<Record<string, number>> = { a: 5_001, b: 5_002, c: 5_003 }

/** The context of a new incarnation of a node. */
export const contextOf = (
  name: string,
  { announce, cluster = "test" }: { readonly announce?: boolean; readonly cluster?: string } = {}
): Discovery.DiscoveryContext & { readonly self: { addresses: ReadonlyArray<Address.Address> } } => ({
  self: {
    cluster,
    name: NodeName.make(`${name}@127.0.0.1`),
    instance: randomBytes(16).toString("hex"),
    generation: Date.now(),
    addresses: [Address.make("tcp", "127.0.0.1", ports[name] ?? 5_000)]
  },
  key: () => Option.none(),
  keys: () => [],
  announce
})

/**
 * Runs a source until the scope closes or it is stopped. `lookups` has the names of the peers of each lookup, or its
 * error.
 */
export const run = Effect.fnUntraced(function* (
  source: Discovery.Source,
  context: Discovery.DiscoveryContext,
  interval: Duration.Input = "100 millis"
) {
  const lookups: Array<string> = []
  const peers: Array<string> = []
  const collect = Stream.runForEach(source.looks(context), (lookup) =>
    Effect.sync(() => {
      if (lookup._tag === "Unknown") return void lookups.push(lookup.error.message)
      peers.splice(0, peers.length, ...lookup.peers.map(Peer.format))
      lookups.push(namesOf(lookup.peers))
    })
  )
  const fiber = yield* Effect.forkScoped(
    Effect.provideService(collect, Discovery.RefreshInterval, Duration.fromInputUnsafe(interval))
  )
  return { lookups, peers, ended: () => fiber.pollUnsafe() !== undefined, stop: Fiber.interrupt(fiber) }
})

export type Running = Effect.Success<ReturnType<typeof run>>

const namesOf = (peers: ReadonlyArray<Peer.Peer>): string =>
  peers
    .map(({ name }) => (name === undefined ? "?" : NodeName.basename(name)))
    .toSorted()
    .join(" ")

/** Waits for a new lookup with exactly these peers. */
export const untilFinds = ({ lookups }: Running, names: string) => {
  const from = lookups.length
  return until(
    `a lookup that finds "${names}"`,
    () => lookups.slice(from).includes(names),
    () => lookups.slice(from)
  )
}
