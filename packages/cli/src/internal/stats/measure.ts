import type { Member } from "@gc/core/Member"
import type { Activity, Observer } from "@gc/core/Observer"
import type { Peer } from "@gc/core/Peer"
import { type Figures, History } from "@gc/ui/unstable/Rates"
import * as Cause from "effect/Cause"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Semaphore from "effect/Semaphore"
import * as Stream from "effect/Stream"
import { type ExtensionFigure, extensionFigures } from "./extensions.ts"

/** Reports come 2 seconds apart, so three of them cover 4 seconds. */
const reportsPerNode = 3

/** The maximum number of nodes that are being dialled at a time. */
const maxDials = 8

/** The milliseconds that a node has for its reports. */
const reportTimeout = 10_000

/** The milliseconds that one dial may take. Once the whole measurement has lasted this long, no further dial starts. */
const dialTimeout = 30_000

/** A handshake takes several turns of the event loop, so a node that keeps blocking it for seconds can't finish one. */
const tooSlow = "it did not respond in time; its event loop may be blocked, or a firewall may be dropping the packets"

const tooLate = "it did not report in time"

const notAsked = "there was no time left to ask it, because other nodes did not respond"

export interface Measured {
  readonly members: ReadonlyArray<Member>
  readonly figures: Figures
  readonly extensions: ReadonlyArray<ExtensionFigure>
  /** Why the figures leave out a member, by its name. */
  readonly reasons: ReadonlyMap<string, string>
}

/**
 * Collects activity reports from all members at once. `reached` maps a member's name to an address that has already
 * worked.
 */
export const measure = Effect.fnUntraced(function* (
  observer: Pick<Observer, "observe">,
  members: ReadonlyArray<Member>,
  reached: ReadonlyMap<string, Peer>
): Effect.fn.Return<Measured> {
  // All reports count as current, however long the slowest node takes.
  const history = new History()
  const now = 0
  const latest = new Map<string, Activity>()
  const startedAt = yield* Clock.currentTimeMillis
  const dials = yield* Semaphore.make(maxDials)
  const open = Effect.fnUntraced(function* (peer: Peer) {
    const pull = yield* Stream.toPull(observer.observe(peer, { hearing: true, activity: true }))
    return Stream.concat(Stream.fromArray(yield* pull), Stream.fromPull(Effect.succeed(pull)))
  })
  const peersOf = ({ addresses, name }: Member): ReadonlyArray<Peer> => {
    const known = reached.get(name)
    const advertised = addresses.length > 0 ? addresses.map((address) => ({ name, address })) : [{ name }]
    return known === undefined ? advertised : [known, ...advertised]
  }

  /** Collects one member's reports. Returns the reason to print if the member turns out to have sent too few. */
  const watch = (member: Member): Effect.Effect<string> =>
    Effect.gen(function* () {
      const dial = Effect.gen(function* () {
        if ((yield* Clock.currentTimeMillis) - startedAt >= dialTimeout) return undefined
        return yield* Effect.timeout(Effect.firstSuccessOf(peersOf(member).map(open)), dialTimeout)
      })
      const events = yield* dials.withPermit(dial)
      if (events === undefined) return notAsked
      yield* events.pipe(
        Stream.filter((event) => event._tag === "Activity"),
        Stream.take(reportsPerNode),
        Stream.runForEach((event) =>
          Effect.map(Clock.currentTimeMillis, (time) => {
            latest.set(member.name, event)
            history.add(member, event, now, time - member.generation)
          })
        ),
        Effect.timeoutOption(reportTimeout)
      )
      return tooLate
    }).pipe(
      Effect.scoped,
      Effect.catch((error) =>
        Effect.succeed(
          Cause.isDone(error) || Cause.isTimeoutError(error) || error.detail.startsWith("no response")
            ? tooSlow
            : error.detail
        )
      )
    )

  const all = yield* Effect.forEach(members, watch, { concurrency: "unbounded" })
  const waited = (yield* Clock.currentTimeMillis) - startedAt
  const reasons = new Map<string, string>()
  const overdue = new Map<string, number>()
  for (const [index, { name, period }] of history.figuresOf(members, now).nodes.entries()) {
    if (period !== undefined) continue
    const reason = all[index] ?? ""
    reasons.set(name, reason)
    if (reason === tooLate || reason === tooSlow) overdue.set(name, waited)
  }
  return {
    members,
    figures: history.figuresOf(members, now, overdue),
    extensions: extensionFigures(latest),
    reasons
  }
})
