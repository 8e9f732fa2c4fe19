import type * as Discovery from "@gc/core/Discovery"
import * as NodeName from "@gc/core/NodeName"
import * as Peer from "@gc/core/Peer"
import { nodeContext, runSource } from "@gc/harness/discovery"
import { until } from "@gc/harness/until"
import type * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import { randomBytes } from "node:crypto"

const ports: Readonly<Record<string, number>> = { a: 5_001, b: 5_002, c: 5_003 }

/** The context of a new incarnation of a node. */
export const contextOf = (
  name: string,
  { announce, cluster = "test" }: { readonly announce?: boolean; readonly cluster?: string } = {}
) => ({
  ...nodeContext(`${name}@127.0.0.1`, [`tcp://127.0.0.1:${ports[name] ?? 5_000}`], {
    cluster,
    instance: randomBytes(16).toString("hex"),
    generation: Date.now()
  }),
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
  const peers: Array<string> = []
  const note = (lookup: Discovery.Lookup): string => {
    if (lookup._tag === "Unknown") return lookup.error.message
    peers.splice(0, peers.length, ...lookup.peers.map(Peer.format))
    return namesOf(lookup.peers)
  }
  const { exit, lookups, stop } = yield* runSource(source, context, note, interval)
  return { lookups, peers, ended: () => exit() !== undefined, stop }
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
