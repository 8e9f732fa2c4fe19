import * as Address from "@gc/core/Address"
import * as Discovery from "@gc/core/Discovery"
import * as NodeName from "@gc/core/NodeName"
import * as Peer from "@gc/core/Peer"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import { brokenAnnouncing } from "./brokenAnnouncing.ts"
import { forgetSocket, forgetTimer } from "./forgotten.ts"
import type { BrokenSource, Change } from "./registry.ts"

/** Changes the lookups of a source. */
export const changeLookups =
  (change: (lookups: Stream.Stream<Discovery.Lookup, Discovery.DiscoveryError>) => typeof lookups): Change =>
  (source) => ({ ...source, looks: (context) => change(source.looks(context)) })

const sets = (change: (found: ReadonlyArray<Peer.Peer>) => ReadonlyArray<Peer.Peer>) =>
  changeLookups(Stream.map((lookup) => (lookup._tag === "Peers" ? { ...lookup, peers: change(lookup.peers) } : lookup)))

const each =
  (change: (lookup: Discovery.Lookup) => ReadonlyArray<Discovery.Lookup>) =>
  <E>(lookups: Stream.Stream<Discovery.Lookup, E>): Stream.Stream<Discovery.Lookup, E> =>
    Stream.flatMap(lookups, (lookup) => Stream.fromIterable(change(lookup)))

const empty: Discovery.Lookup = { _tag: "Peers", source: "registry", peers: [] }

/** Sources with one fault each. Every check of the suite must notice at least one of them. */
export const brokenSources: ReadonlyArray<BrokenSource> = [
  {
    name: "finds only the first peer",
    change: sets((found) => found.slice(0, 1)),
    caughtBy: ["emits the complete set first, with the name of the source"]
  },
  {
    name: "omits the source of its peers",
    change: sets((found) => found.map((peer) => ({ ...peer, source: undefined }))),
    caughtBy: ["emits the complete set first, with the name of the source"]
  },
  {
    name: "gives its peers a wrong name",
    change: sets((found) => found.map((peer) => ({ ...peer, name: NodeName.make("another@127.0.0.1") }))),
    caughtBy: ["emits the complete set first, with the name of the source"]
  },
  {
    name: "emits peers one by one",
    change: changeLookups(
      each((lookup) =>
        lookup._tag === "Peers"
          ? lookup.peers.map((_, index) => ({ ...lookup, peers: lookup.peers.slice(0, index + 1) }))
          : [lookup]
      )
    ),
    caughtBy: [
      "emits the complete set first, with the name of the source",
      "emits the complete new set after a change, and no other set"
    ]
  },
  {
    name: "emits an undialable address",
    change: sets((found) => [...found, Peer.fromAddress(Address.make("tcp", "0.0.0.0", 0))]),
    caughtBy: ["gives every peer a dialable address or a name"]
  },
  {
    name: "fails if it finds this node",
    change: (source) => ({
      ...source,
      looks: (context) =>
        context.self.addresses.some((address) => address.port === 1)
          ? Stream.die("found this node")
          : source.looks(context)
    }),
    caughtBy: ["finds the other nodes if the list includes this one"]
  },
  {
    name: "runs only once",
    change: (source) => {
      let ran = false
      return {
        ...source,
        looks: (context) =>
          Stream.suspend(() => {
            if (ran) return Stream.never
            ran = true
            return source.looks(context)
          })
      }
    },
    caughtBy: [
      "stops at once when it is interrupted, and can run again",
      "can run for two nodes at once, which end separately",
      "emits a change to every node that runs it"
    ]
  },
  {
    name: "cannot be interrupted",
    change: changeLookups((lookups) => Stream.onExit(lookups, () => Effect.never)),
    caughtBy: ["stops at once when it is interrupted, and can run again"]
  },
  {
    name: "ends after the first lookup",
    change: changeLookups(Stream.take(1)),
    caughtBy: ["does not end", "looks again after the interval"]
  },
  {
    name: "emits only new peers",
    change: changeLookups((lookups) => {
      let before: ReadonlyArray<string> = []
      return Stream.map(lookups, (lookup) => {
        if (lookup._tag === "Unknown") return lookup
        const fresh = lookup.peers.filter((peer) => !before.includes(Peer.format(peer)))
        before = lookup.peers.map(Peer.format)
        return { ...lookup, peers: fresh }
      })
    }),
    caughtBy: ["emits the complete new set after a change, and no other set"]
  },
  {
    name: "keeps peers that are gone",
    change: changeLookups((lookups) => {
      const known = new Map<string, Peer.Peer>()
      return Stream.map(lookups, (lookup) => {
        if (lookup._tag === "Unknown") return lookup
        for (const peer of lookup.peers) known.set(Peer.format(peer), peer)
        return { ...lookup, peers: [...known.values()] }
      })
    }),
    caughtBy: [
      "emits the complete new set after a change, and no other set",
      "emits an empty set if there are no peers"
    ]
  },
  {
    name: "omits empty sets",
    change: changeLookups(each((lookup) => (lookup._tag === "Unknown" || lookup.peers.length > 0 ? [lookup] : []))),
    caughtBy: ["emits an empty set if there are no peers"]
  },
  {
    name: "omits lookups with duplicates",
    change: changeLookups(
      each((lookup) =>
        lookup._tag === "Unknown" || new Set(lookup.peers.map(Peer.format)).size === lookup.peers.length ? [lookup] : []
      )
    ),
    caughtBy: ["accepts a peer that is listed twice"]
  },
  {
    name: "emits an empty set for a failure",
    change: changeLookups(each((lookup) => (lookup._tag === "Unknown" ? [empty, lookup] : [lookup]))),
    caughtBy: [
      "emits a failed look, never an empty set instead, and continues",
      "emits a failed first look, and finds its peers later"
    ]
  },
  {
    name: "fails with a failed lookup",
    change: changeLookups(
      Stream.mapEffect((lookup) => (lookup._tag === "Unknown" ? Effect.fail(lookup.error) : Effect.succeed(lookup)))
    ),
    caughtBy: ["emits a failed look, never an empty set instead, and continues"]
  },
  {
    name: "omits failed lookups",
    change: changeLookups(each((lookup) => (lookup._tag === "Peers" ? [lookup] : []))),
    caughtBy: ["emits a failed look, never an empty set instead, and continues"]
  },
  {
    name: "blames another source",
    change: changeLookups(
      Stream.map((lookup) =>
        lookup._tag === "Peers"
          ? lookup
          : { ...lookup, error: new Discovery.DiscoveryError({ source: "dns", reason: lookup.error.reason }) }
      )
    ),
    caughtBy: ["names the source in the error of a failed look"]
  },
  {
    name: "forgets a socket",
    change: changeLookups((lookups) => Stream.unwrap(Effect.as(forgetSocket, lookups))),
    caughtBy: [
      "can be interrupted at any moment, and leaves nothing open",
      "can be interrupted while it waits for a reply, and leaves nothing open"
    ]
  },
  {
    name: "forgets a timer",
    change: changeLookups((lookups) => Stream.unwrap(Effect.as(forgetTimer, lookups))),
    caughtBy: ["can be interrupted at any moment, and leaves nothing open"]
  },
  {
    name: "emits the old set after a failure",
    change: changeLookups((lookups) => {
      let known: Discovery.Lookup = empty
      return each((lookup) => (lookup._tag === "Unknown" ? [lookup, known] : [(known = lookup)]))(lookups)
    }),
    caughtBy: ["emits a failed look, never an empty set instead, and continues"]
  },
  {
    name: "emits the last lookup of an earlier run",
    change: (source) => {
      let last: Discovery.Lookup | undefined
      return {
        ...source,
        looks: (context) =>
          Stream.suspend(() => {
            const lookups = Stream.tap(source.looks(context), (lookup) => Effect.sync(() => (last = lookup)))
            return last === undefined ? lookups : Stream.concat(Stream.succeed(last), lookups)
          })
      }
    },
    caughtBy: ["emits no old set when it runs again"]
  },
  {
    name: "emits only the first change",
    change: changeLookups(Stream.take(2)),
    caughtBy: ["ends with the last of many changes"]
  },
  {
    name: "fails if it starts without a network",
    change: changeLookups((lookups) =>
      lookups.pipe(
        Stream.mapAccum(
          () => false,
          (known, lookup) => [known || lookup._tag === "Peers", [{ lookup, known }]] as const
        ),
        Stream.mapEffect(({ known, lookup }) =>
          lookup._tag === "Unknown" && !known ? Effect.fail(lookup.error) : Effect.succeed(lookup)
        )
      )
    ),
    caughtBy: [
      "can be created without a network, and finds its peers later",
      "emits a failed first look, and finds its peers later"
    ]
  },
  {
    name: "emits an empty set for a timeout",
    change: changeLookups(
      Stream.map((lookup) => (lookup._tag === "Unknown" && lookup.error.reason._tag === "LookTimeout" ? empty : lookup))
    ),
    caughtBy: ["emits a failed look, not an empty set, after a timeout"]
  },
  {
    name: "has no timeout",
    change: changeLookups(
      Stream.mapEffect((lookup) =>
        lookup._tag === "Unknown" && lookup.error.reason._tag === "LookTimeout" ? Effect.never : Effect.succeed(lookup)
      )
    ),
    caughtBy: ["emits a failed look, not an empty set, after a timeout"]
  },
  {
    name: "ignores the interval",
    change: changeLookups(each((lookup) => [lookup, lookup])),
    caughtBy: ["does not look again earlier", "looks once with an infinite interval, and ends unless it announces"]
  },
  {
    name: "ends with an infinite interval",
    change: changeLookups((lookups) =>
      Stream.unwrap(
        Effect.map(Discovery.RefreshInterval, (every) => (Duration.isFinite(every) ? lookups : Stream.take(lookups, 1)))
      )
    ),
    caughtBy: [
      "looks once with an infinite interval, and ends unless it announces",
      "keeps a node announced with an infinite interval"
    ]
  },
  ...brokenAnnouncing
]
