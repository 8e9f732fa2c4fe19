import * as Discovery from "@gc/core/Discovery"
import * as Address from "@gc/core/Address"
import type { LocalNode } from "@gc/core/LocalNode"
import type { Peer } from "@gc/core/Peer"
import type { DiscoveryCapabilities } from "@gc/testkit/suites"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Stream from "effect/Stream"

/** The state of the registry, which broken sources can change. */
export interface Registry {
  /** The listed peers, or a fault. */
  peers: ReadonlyArray<Peer> | "down" | "silent"
  readonly announced: Set<Entry>
}

/** A node's entry in the registry. Broken sources may add one without `self`. */
interface Entry {
  readonly self?: LocalNode
}

export type Change = (source: Discovery.Source, registry: Registry) => Discovery.Source

/** A deliberate bug in a discovery, and the names of the checks that must catch it. */
export interface BrokenSource {
  readonly name: string
  readonly change: Change
  readonly caughtBy: ReadonlyArray<string>
}

const othersIn = ({ announced }: Registry, { cluster, instance }: LocalNode): ReadonlyArray<Peer> =>
  [...announced].flatMap(({ self }) =>
    self === undefined || self.cluster !== cluster || self.instance === instance
      ? []
      : self.addresses.filter(Address.isDialable).map((address): Peer => ({ name: self.name, address }))
  )

/** A service registry. The source polls it, and announces its node there. */
export const registryWorld = (initial: ReadonlyArray<Peer>, change: Change = (source) => source) =>
  Effect.sync((): DiscoveryCapabilities.DiscoveryWorld => {
    const registry: Registry = { peers: initial, announced: new Set() }
    const lookup = (self: LocalNode) =>
      Effect.suspend((): Effect.Effect<ReadonlyArray<Peer>, Error> => {
        if (registry.peers === "down") return Effect.fail(new Error("the registry is down"))
        if (registry.peers === "silent") return Effect.never
        return Effect.succeed([...registry.peers, ...othersIn(registry, self)])
      })
    const polled = Discovery.poll({ name: "registry", lookup, timeout: "300 millis" })
    const announce = (self: LocalNode) =>
      Effect.acquireRelease(
        Effect.sync(() => {
          const entry = { self }
          registry.announced.add(entry)
          return entry
        }),
        (entry) => Effect.sync(() => registry.announced.delete(entry))
      )
    const source = Discovery.make({
      name: "registry",
      looks: (context) => {
        const lookups = polled.looks(context)
        // With an infinite interval, the lookups end, but the node stays announced.
        return context.announce === false
          ? lookups
          : Stream.unwrap(Effect.as(announce(context.self), Stream.concat(lookups, Stream.never)))
      }
    })
    return {
      layer: Layer.succeed(Discovery.Discovery, change(source, registry)),
      set: (peers) => Effect.sync(() => void (registry.peers = peers)),
      fail: Effect.sync(() => void (registry.peers = "down")),
      hang: Effect.sync(() => void (registry.peers = "silent")),
      announced: Effect.sync(() => registry.announced.size)
    }
  })
