import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import type { Registry, RegistryOptions } from "./registryTypes.ts"
import type { DiscoveryContext, Lookup } from "./service.ts"
import { LookupFailed } from "../../errors/DiscoveryError.ts"
import { monotonicMillis } from "../../os/internal/localMachine.ts"
import type { LocalNode } from "../../nodes/LocalNode.ts"
import type { Peer } from "../../nodes/Peer.ts"
import { printable } from "../../safeguards/internal/printable.ts"
import { kindOf } from "../../options/internal/optionValues.ts"
import { type Announcer, makeAnnouncer } from "./announcer.ts"
import { pollLookups } from "./poll.ts"
import { maxEntries, peersByInstance } from "./registryEntries.ts"
import { RegistryReports } from "./registryReports.ts"

type Nodes = ReadonlyMap<string, ReadonlyArray<Peer>>

/** The default and the limits of a lease. A shorter lease could expire while a busy server responds. */
export const leases = { default: "15 seconds", minimum: "1 second", maximum: "1 day" } as const

export const defaultTimeout = "5 seconds"

const millisOf = (duration: Duration.Input): number => Duration.toMillis(Duration.fromInputUnsafe(duration))

/** Returns an effect that reads this cluster's entries from the registry. It logs each invalid entry once. */
const makeEntryReader = (registry: Registry<unknown>, { cluster, instance: own }: LocalNode, place: string) => {
  let foreign: ReadonlySet<string> = new Set()
  return Effect.gen(function* () {
    const entries: unknown = yield* registry.list(cluster, maxEntries + 1)
    if (!Array.isArray(entries)) {
      return yield* new LookupFailed({ detail: `list() returned ${kindOf(entries)}: expected an array of entries` })
    }
    // Fail instead of truncating the list, because the nodes that were cut off would look as if they had been removed.
    if (entries.length > maxEntries) {
      const detail =
        `${place} contains more than ${maxEntries} entries for the cluster ${cluster}; check whether another ` +
        "program is writing them"
      return yield* new LookupFailed({ detail })
    }
    const nodes = peersByInstance(entries)
    const isListed = nodes.delete(own)
    const ignored = [...nodes].filter(([, peers]) => peers.length === 0).map(([instance]) => instance)
    const [first, ...others] = ignored.filter((instance) => !foreign.has(instance))
    foreign = new Set(ignored)
    for (const instance of ignored) nodes.delete(instance)
    if (first !== undefined) {
      const instances = `${printable(first)}${others.length > 0 ? ` and ${others.length} others` : ""}`
      yield* Effect.logWarning(
        `ignored entries in ${place} that do not describe a gc node: ${instances}; an entry needs an instance, a list of ` +
          'addresses such as ["tls://10.0.0.7:4370"], and either a valid node name or none'
      )
    }
    return { isListed, nodes }
  })
}

/**
 * Creates the effect that looks up peers in a registry. If the registry seems to have lost entries, for example in a
 * restart, the missing nodes may still be running, so they stay in the result for one more lease.
 */
const makeLookup = (read: ReturnType<typeof makeEntryReader>, announcer: Announcer | undefined, lease: number) => {
  let known: Nodes = new Map()
  /**
   * For each node that is missing from the registry but still reported, how long it has been missing, in milliseconds.
   */
  let missingFor: ReadonlyMap<string, number> = new Map()
  let lookedUpAt = -Infinity
  let lostAt = -Infinity
  let hasFailed = false
  return Effect.gen(function* () {
    const { isListed, nodes } = yield* Effect.onError(read, () => Effect.sync(() => (hasFailed = true)))
    const now = yield* monotonicMillis
    const wasListed = announcer?.wasListed() === true
    announcer?.onLookup(isListed)
    lostAt = hasFailed || (wasListed && !isListed) ? now : Math.max(lostAt, announcer?.lostAt() ?? lostAt)
    // Each missing node has its own timer, because the registry may keep losing entries. The timers stop while our own
    // announcements fail, since the others' probably do too. A gap between lookups counts as at most a third of a
    // lease.
    const elapsed = wasListed && announcer.isFailing() ? 0 : Math.min(now - lookedUpAt, lease / 3)
    const kept = new Map<string, number>()
    for (const [instance, peers] of now - lostAt < lease ? known : []) {
      const time = (missingFor.get(instance) ?? -elapsed) + elapsed
      if (nodes.has(instance) || time >= lease || kept.size >= maxEntries) continue
      nodes.set(instance, peers)
      kept.set(instance, time)
    }
    known = nodes
    missingFor = kept
    lookedUpAt = now
    hasFailed = false
    return [...nodes.values()].flat()
  })
}

/**
 * Removes the name from the entries of other processes with the name of this node, which it would take for itself. It
 * then dials their addresses, and the handshake shows whether two running nodes have the same name.
 */
const withNamesakes = (peers: ReadonlyArray<Peer>, self: LocalNode): ReadonlyArray<Peer> =>
  peers.map((peer) => (peer.name === self.name && peer.address !== undefined ? { address: peer.address } : peer))

/** Keeps this node listed in a registry while the stream runs, and looks up the other nodes. */
export const registryLookups = (
  options: RegistryOptions<unknown>,
  context: DiscoveryContext,
  refreshInterval: Effect.Effect<Duration.Duration>
): Stream.Stream<Lookup> => {
  const { interval, name, place = name } = options
  const { announce, self } = context
  const wanted = millisOf(options.lease ?? leases.default)
  const lease = Math.min(Math.max(wanted, millisOf(leases.minimum)), millisOf(leases.maximum))
  const timeout = millisOf(options.timeout ?? defaultTimeout)
  const annotated = Effect.annotateLogs({ cluster: self.cluster, node: self.name })
  return Effect.gen(function* () {
    const registry = yield* options.open(context)
    // Announce this node before the first lookup, so that of two nodes that start together, the later one finds the
    // other.
    const announcer =
      announce === false ? undefined : yield* makeAnnouncer(registry, self, { name, place, lease, timeout })
    const found = makeLookup(makeEntryReader(registry, self, place), announcer, lease)
    const lookup = annotated(announcer === undefined ? found : Effect.map(found, (peers) => withNamesakes(peers, self)))
    const refresh = millisOf(interval ?? (yield* refreshInterval))
    const { onLease } = yield* RegistryReports
    // It takes another lookup to see that an entry has expired, and the intervals vary.
    onLease(name, lease + (Number.isFinite(refresh) ? 2 * refresh : 0))
    const lookups = pollLookups({ name, lookup: () => lookup, interval, timeout }, context, refreshInterval)
    // With an infinite interval, the lookups end, but the node has to stay listed.
    return announcer === undefined ? lookups : Stream.concat(lookups, Stream.never)
  }).pipe(annotated, Stream.unwrap)
}
