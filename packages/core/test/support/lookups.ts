import { nodeContext } from "@gc/harness/discovery"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import type * as Fiber from "effect/Fiber"
import * as Random from "effect/Random"
import type * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import * as Address from "../../src/nodes/Address.ts"
import * as Discovery from "../../src/discovery/Discovery.ts"
import * as NodeName from "../../src/nodes/NodeName.ts"
import * as Peer from "../../src/nodes/Peer.ts"

/** The context of a source for the node `a@rosa`, which has no cookie. */
export const context = nodeContext("a@rosa", ["tcp://10.0.0.1:4370"], { instance: "00112233445566778899aabbccddeeff" })

/** Creates a peer from a name or an address. */
export const peer = (text: string): Peer.Peer =>
  text.includes("://") ? Peer.fromAddress(Address.parseUnsafe(text)) : Peer.fromName(NodeName.make(text))

/** A lookup that found these peers. */
export const found = (...texts: ReadonlyArray<string>): Discovery.Lookup => Discovery.peers(texts.map(peer))

export const lookupFailed = (source: string): Discovery.DiscoveryError =>
  new Discovery.DiscoveryError({ source, reason: new Discovery.LookupFailed({ detail: "no answer" }) })

/** A result after a delay in milliseconds: a set, a failed lookup, a broken source, a defect, or none at all. */
export type Step = readonly [
  after: number,
  says: ReadonlyArray<string> | "failed" | "breaks" | "dies" | "interrupts itself" | "waits"
]

const act = (source: string, says: Step[1]): Effect.Effect<Discovery.Lookup, Discovery.DiscoveryError> => {
  if (typeof says !== "string") return Effect.succeed(found(...says))
  if (says === "failed") return Effect.succeed(Discovery.unknown(lookupFailed(source)))
  if (says === "breaks") return Effect.fail(lookupFailed(source))
  if (says === "dies") return Effect.die(new Error("a bug"))
  return says === "waits" ? Effect.never : Effect.interrupt
}

/** A source that plays one script per run, and repeats the last one. It ends with its script. */
export const scripted = (name: string, ...scripts: ReadonlyArray<ReadonlyArray<Step>>): Discovery.Source => {
  let runs = 0
  return Discovery.make({
    name,
    looks: () =>
      Stream.fromIterable(scripts[Math.min(runs++, scripts.length - 1)] ?? []).pipe(
        Stream.mapEffect(([after, says]) => Effect.delay(act(name, says), after))
      )
  })
}

/** Formats a lookup: `b@rosa c@rosa` for a set, `!` and the message for a failure. */
const says = (lookup: Discovery.Lookup): string =>
  lookup._tag === "Peers" ? lookup.peers.map(Peer.format).join(" ") || "nobody" : `! ${lookup.error.message}`

/** The lookups of a source so far. */
export interface Record {
  readonly lookups: Array<Discovery.Lookup>
  /** `time source: lookup` for each, and `time end` or the failure at the end. Times are in milliseconds since the start. */
  readonly lines: Array<string>
  readonly fiber: Fiber.Fiber<unknown>
}

/**
 * Runs a source in the background, without jitter, and returns after its first synchronous results.
 *
 * The fiber starts with a sleep, because the test clock waits until each fiber that it wakes sleeps again.
 */
export const record = Effect.fnUntraced(function* (
  source: Discovery.Source,
  inContext: Discovery.DiscoveryContext = context
): Effect.fn.Return<Record, never, Scope.Scope> {
  const lookups: Array<Discovery.Lookup> = []
  const lines: Array<string> = []
  const start = (yield* Clock.currentTimeMillis) + 1
  const note = (what: string): Effect.Effect<void> =>
    Effect.map(Clock.currentTimeMillis, (now) => {
      lines.push(`${now - start} ${what}`)
    })
  const fiber = yield* Stream.runForEach(source.looks(inContext), (lookup) => {
    lookups.push(lookup)
    return note(`${lookup.source}: ${says(lookup)}`)
  }).pipe(
    Effect.andThen(note("end")),
    Effect.catch((error) => note(`broke: ${error.message}`)),
    withSteadyJitter,
    Effect.delay(1),
    Effect.forkScoped({ startImmediately: true })
  )
  yield* TestClock.adjust(1)
  return { lookups, lines, fiber }
})

/** Sets every jitter to its mean, so that delays are those of the schedule. */
const withSteadyJitter = Effect.provideService(Random.Random, {
  nextIntUnsafe: () => 0,
  nextDoubleUnsafe: () => 0.5
})

/** All lookups of a source that ends. */
export const collect = (
  source: Discovery.Source
): Effect.Effect<ReadonlyArray<Discovery.Lookup>, Discovery.DiscoveryError> => Stream.runCollect(source.looks(context))

/** The last good set of each source, by its name, from lookups in order. */
export const setsOf = (lookups: ReadonlyArray<Discovery.Lookup>): ReadonlyMap<string, ReadonlyArray<string>> =>
  new Map(
    lookups.flatMap((lookup) => (lookup._tag === "Peers" ? [[lookup.source, lookup.peers.map(Peer.format)]] : []))
  )

/** Everybody whom some source vouches for, in no order. */
export const unionOf = (lookups: ReadonlyArray<Discovery.Lookup>): ReadonlySet<string> =>
  new Set([...setsOf(lookups).values()].flat())
