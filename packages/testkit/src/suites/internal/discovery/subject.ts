import * as Address from "@gc/core/Address"
import { Discovery, type DiscoveryContext, type Lookup, RefreshInterval, type Source } from "@gc/core/Discovery"
import type { DiscoveryError } from "@gc/core/Discovery"
import * as NodeName from "@gc/core/NodeName"
import * as Peer from "@gc/core/Peer"
import { assert } from "@effect/vitest"
import * as Context from "effect/Context"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import type * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Option from "effect/Option"
import * as Redacted from "effect/Redacted"
import type * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import type { DiscoveryCapabilities, DiscoveryWorld } from "../../DiscoveryCapabilities.ts"
import { openSockets, openWork, type Section, tick, until, within } from "../check.ts"

/** The source under test, with everything that checks need. */
export interface Subject {
  readonly source: Source
  /** Builds the layer again, and returns its source. */
  readonly rebuilt: Effect.Effect<Source, unknown, Scope.Scope>
  /** The number of merged sources, 1 if it is not merged. */
  readonly parts: number
  readonly world: DiscoveryWorld
  readonly capabilities: DiscoveryCapabilities
  readonly patience: Duration.Duration
  /** Runs an effect, and fails if it takes longer than the `patience` in the capabilities. */
  readonly soon: <A, E, R>(what: string, effect: Effect.Effect<A, E, R>, seen?: () => string) => Effect.Effect<A, E, R>
}

export type DiscoverySection = Section<Subject, DiscoveryCapabilities>

/** Builds the layer for the duration of a check. */
export const makeSubject = Effect.fnUntraced(function* (world: DiscoveryWorld, capabilities: DiscoveryCapabilities) {
  const patience = Duration.fromInputUnsafe(capabilities.patience ?? Duration.seconds(5))
  const soon: Subject["soon"] = (what, effect, seen) => within(patience, what, effect, seen)
  const rebuilt = Effect.map(soon("building the layer", Layer.build(world.layer)), (context) =>
    Context.get(context, Discovery)
  )
  for (const [capability, effect] of [
    ["changes", "set"],
    ["fails", "fail"],
    ["hangs", "hang"],
    ["announces", "announced"],
    ["lease", "open"]
  ] as const) {
    if (!capabilities[capability]) continue
    assert.isDefined(world[effect], `the capability "${capability}" requires "${effect}" in the fixture`)
  }
  const source = yield* rebuilt
  const subject: Subject = { source, rebuilt, parts: source.sources?.length ?? 1, world, capabilities, patience, soon }
  return subject
})

const hex = (text: string) => Array.from(text, (character) => character.charCodeAt(0).toString(16)).join("")

/** The context of a node. By default, nodes with different names belong to different clusters. */
export const contextOf = (
  name: string,
  addresses: ReadonlyArray<Address.Address> = [],
  cluster = `suite-${name}`
): DiscoveryContext => ({
  self: {
    cluster,
    name: NodeName.make(`${name}@127.0.0.1`),
    instance: hex(name).padEnd(32, "0").slice(0, 32),
    generation: 1_700_000_000_000,
    addresses: addresses.length > 0 ? addresses : [Address.make("tcp", "127.0.0.1", 4999)]
  },
  key: (purpose) => Option.some(fakeKey(purpose)),
  keys: (purpose) => [{ label: "k0", key: fakeKey(purpose) }]
})

const fakeKey = (purpose: string) =>
  Redacted.make(Uint8Array.from({ length: 32 }, (_, index) => purpose.charCodeAt(index % purpose.length)))

/** The context of a node that must not be announced. */
export const unannounced = (name: string): DiscoveryContext => ({ ...contextOf(name), announce: false })

/**
 * A lookup, together with all peers that are known after it. `set` is the union of the latest
 * successful lookups of all merged sources, and is `undefined` until each of them has had one. It
 * leaves out the node itself, which a source may or may not list.
 */
export type KnownLookup = Lookup & { readonly set: ReadonlyArray<Peer.Peer> | undefined }

/** A running source, with its lookups so far. */
export interface Run {
  readonly lookups: ReadonlyArray<KnownLookup>
  readonly exit: () => Exit.Exit<void, DiscoveryError> | undefined
  /** Interrupts the stream, and waits for its finalizers. */
  readonly stop: Effect.Effect<void>
}

const isOwn = ({ address, name }: Peer.Peer, { announce, self }: DiscoveryContext): boolean =>
  announce !== false &&
  (name ?? self.name) === self.name &&
  (address === undefined || self.addresses.map(Address.format).includes(Address.format(address)))

export const run = Effect.fnUntraced(function* (
  subject: Subject,
  context: DiscoveryContext,
  interval = Duration.millis(50),
  source: Source = subject.source
) {
  const lookups: Array<KnownLookup> = []
  const good = new Map<string, ReadonlyArray<Peer.Peer>>()
  const listed = formatPeerSet(subject.capabilities.peers)
  const isWanted = (peer: Peer.Peer): boolean => listed.includes(Peer.format(peer)) || !isOwn(peer, context)
  const collecting = Stream.runForEach(source.looks(context), (lookup) =>
    Effect.sync(() => {
      if (lookup._tag === "Peers") good.set(lookup.source, lookup.peers.filter(isWanted))
      lookups.push({ ...lookup, set: good.size < subject.parts ? undefined : [...good.values()].flat() })
    })
  )
  const fiber = yield* Effect.forkScoped(Effect.provideService(collecting, RefreshInterval, interval))
  const started: Run = {
    lookups,
    exit: () => fiber.pollUnsafe(),
    stop: subject.soon("the end of an interrupted source", Fiber.interrupt(fiber))
  }
  return started
})

/** Interrupts runs at different moments: before they start, during a lookup, and after it. */
export const interruptAtAnyMoment = Effect.fnUntraced(function* (subject: Subject) {
  for (let round = 0; round < 24; round++) {
    const running = yield* run(subject, contextOf("a"))
    for (let yields = 0; yields < round % 4; yields++) yield* Effect.yieldNow
    for (let ticks = 0; ticks < round % 6; ticks++) yield* tick
    if (round % 8 === 7) yield* Effect.sleep("20 millis")
    yield* running.stop
  }
})

/** Counts the open resources, to compare them later. */
export const openNow = (subject: Subject) =>
  subject.soon(
    "counting open resources",
    Effect.sync(() => ({ sockets: openSockets(), work: openWork() }))
  )

/** Waits until no more resources are open than before. */
export const awaitClosed = Effect.fnUntraced(function* (
  subject: Subject,
  before: { readonly sockets: number; readonly work: number }
) {
  yield* subject.soon(
    `closing all sockets except ${before.sockets}`,
    until(() => openSockets() <= before.sockets)
  )
  yield* subject.soon(
    `ending all timers and processes except ${before.work}`,
    until(() => openWork() <= before.work)
  )
})

/** Waits for about three lookups at the interval of the suite. */
export const aWhile: Effect.Effect<void> = Effect.sleep("200 millis")

const formatPeerSet = (peers: ReadonlyArray<Peer.Peer>): ReadonlyArray<string> =>
  [...new Set(peers.map(Peer.format))].toSorted()

/** Whether exactly these peers are known after a lookup, ignoring duplicates. */
export const isSet = (lookup: KnownLookup | undefined, peers: ReadonlyArray<Peer.Peer>): boolean =>
  lookup?._tag === "Peers" &&
  lookup.set !== undefined &&
  formatPeerSet(lookup.set).join("\n") === formatPeerSet(peers).join("\n")

/**
 * Whether the peers known after a lookup equal one of the given lists. Merged sources change one at
 * a time, so for them a mixture of those lists is accepted too.
 */
export const isOneOf = (
  subject: Subject,
  lookup: KnownLookup,
  sets: ReadonlyArray<ReadonlyArray<Peer.Peer>>
): boolean => {
  if (lookup.set === undefined || lookup._tag === "Unknown") return lookup._tag === "Unknown" || subject.parts > 1
  if (subject.parts === 1) return sets.some((peers) => isSet(lookup, peers))
  const known = formatPeerSet(lookup.set)
  const all = sets.map(formatPeerSet)
  return (
    known.every((key) => all.some((keys) => keys.includes(key))) &&
    all.every((keys) => keys.every((key) => known.includes(key) || !all.every((others) => others.includes(key))))
  )
}

const describeLast = ({ exit, lookups }: Run): string => {
  const last = lookups.at(-1)
  const ended = exit() === undefined ? "" : ", and the stream has ended"
  if (last === undefined) return `there has been no lookup${ended}`
  if (last._tag === "Unknown") return `the last lookup failed with "${last.error.message}"${ended}`
  return `the last lookup found ${last.peers.map(Peer.format).join(", ") || "no peers"}${ended}`
}

/** Why a source that announces must not end with an infinite interval. */
export const mustStayOpen = "the stream must stay open, because ending it withdraws the node; append Stream.never"

/** Waits for a lookup that meets the condition, beginning with the lookup at index `from`. */
export const awaitLookup = (
  subject: Subject,
  running: Run,
  what: string,
  condition: (lookup: KnownLookup) => boolean,
  from = 0
): Effect.Effect<KnownLookup> =>
  Effect.map(
    subject.soon(
      what,
      until(() => {
        const exit = running.exit()
        assert.isFalse(exit?._tag === "Failure", `the source must not fail: ${String(exit)}`)
        return running.lookups.slice(from).some(condition)
      }),
      () => describeLast(running)
    ),
    () => running.lookups.slice(from).find(condition)!
  )

/** Waits for a lookup after which exactly these peers are known. */
export const awaitSet = (subject: Subject, running: Run, peers: ReadonlyArray<Peer.Peer>, from = 0) =>
  awaitLookup(
    subject,
    running,
    `a lookup that finds ${peers.map(Peer.format).join(", ") || "no peers"}`,
    (lookup) => isSet(lookup, peers),
    from
  )
