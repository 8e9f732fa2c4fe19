/** Faults of a runner, the network or the database, and their effects on the callers of carts. */
import { now } from "@gc/harness/clock"
import { HarnessError, type Slot } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import { DatabaseSync } from "node:sqlite"
import type { RunnerFleet } from "../harness/fleet.ts"
import type { RunnerProcess } from "../harness/runnerProcess.ts"
import { isFromResume, type Overlap } from "../journal/overlaps.ts"
import type { Database } from "../messages.ts"
import type { Site } from "./site.ts"

/** The time for which the database is stopped, in milliseconds. */
const outageMillis = 10_000

export interface Fault {
  readonly about: string
  /**
   * Injects the fault, and waits until other runners answer for all carts of the victim, or until all carts answer again. Returns this
   * time in milliseconds, or `undefined` if no cart has to move.
   */
  readonly inject: (site: Site) => Effect.Effect<number | undefined, HarnessError>
  /** Ends a lasting fault. */
  readonly heal?: (site: Site) => Effect.Effect<void, HarnessError>
}

/** The effects of a fault on callers, with times in milliseconds. `--measure --json` prints them. */
export interface Impact {
  /** The result of `inject`. */
  readonly recovered?: number
  /** The time of the slowest call, from the fault until the carts have settled. */
  readonly slowest: number
  /** The errors of calls that failed. */
  readonly failures: ReadonlyArray<string>
  /** The times in which a cart ran twice, except right after a stopped process continued. */
  readonly overlaps: ReadonlyArray<Overlap>
  /** The time for which a continued process ran carts that others had taken over. */
  readonly waking?: number
}

/** The carts that have run twice since `from`. */
const doublesSince = (from: number, { fates, overlaps }: RunnerFleet): Pick<Impact, "overlaps" | "waking"> => {
  const all = overlaps.filter(({ to }) => to > from)
  const resumed = all.filter((overlap) => isFromResume(overlap, fates))
  return {
    overlaps: all.filter((overlap) => !resumed.includes(overlap)),
    ...(resumed.length > 0 && { waking: Math.max(...resumed.map(({ to }) => to)) - (resumed[0]?.from ?? 0) })
  }
}

/** Injects a fault, and measures its effects. Then ends the fault, and waits until the carts have settled, unless it `isLast`. */
export const runFault = Effect.fnUntraced(function* (site: Site, { inject, heal }: Fault, isLast = false) {
  const { fleet } = site
  const from = now()
  yield* fleet.calls
  const recovered = yield* inject(site)
  if (!isLast) {
    if (heal !== undefined) yield* heal(site)
    yield* fleet.settled
  }
  const { failures, slowest } = yield* fleet.calls
  const impact = { slowest, failures, ...doublesSince(from, fleet) }
  return (recovered === undefined ? impact : { recovered, ...impact }) satisfies Impact as Impact
})

/** The runner that gets the faults: the last one. The first one is the measured caller. */
const victimOf = ({ fleet }: Site): RunnerProcess => fleet.live.at(-1) as RunnerProcess

const slotOf = (site: Site): Slot => {
  const { name } = victimOf(site)
  return site.fleet.slots.find((slot) => slot.name === name) as Slot
}

/** Does something to the victim, and waits until other runners answer for its carts. */
const takeover =
  (act: (site: Site, victim: RunnerProcess) => Effect.Effect<number, HarnessError>): Fault["inject"] =>
  (site) =>
    Effect.suspend(() => {
      const victim = victimOf(site)
      const carts = site.fleet.cartsOf(victim)
      return Effect.flatMap(act(site, victim), (at) =>
        Effect.map(site.fleet.answeredElsewhere(carts, victim), (done) => done - at)
      )
    })

const networkOf = ({ network }: Site) =>
  network === undefined
    ? Effect.fail(new HarnessError({ what: "cutting off a runner needs network namespaces" }))
    : Effect.succeed(network)

const kill: Fault = {
  about: "kill -9",
  inject: takeover(({ fleet }, victim) => fleet.kill(victim))
}

const term: Fault = {
  about: "SIGTERM",
  inject: takeover(({ fleet }, victim) => fleet.terminate(victim))
}

const join: Fault = {
  about: "a runner joins",
  inject: ({ fleet }) =>
    Effect.gen(function* () {
      const names = new Set(fleet.live.map(({ name }) => name))
      const slots = fleet.slots.filter(({ name }) => !names.has(name))
      const prepared = yield* fleet.prepare(slots)
      // Excludes the time to load the processes.
      yield* fleet.calls
      for (const [index, slot] of slots.entries()) fleet.join(prepared[index] as RunnerProcess, slot)
      return undefined
    })
}

/** Runs an effect while no runner is writing to the SQLite file. One that is suspended during a write would block all others. */
const betweenWrites = <A>(database: Database, effect: Effect.Effect<A>): Effect.Effect<A> =>
  "file" in database
    ? Effect.acquireUseRelease(
        Effect.sync(() => new DatabaseSync(database.file, { timeout: 60_000 })),
        (sqlite) =>
          Effect.andThen(
            Effect.sync(() => sqlite.exec("BEGIN IMMEDIATE")),
            effect
          ),
        (sqlite) => Effect.sync(() => sqlite.close())
      )
    : effect

const freeze: Fault = {
  about: "SIGSTOP, and SIGCONT after others have taken over its carts",
  inject: takeover(({ fleet }, victim) => betweenWrites(fleet.shop.database, fleet.freeze(victim))),
  heal: (site) => Effect.suspend(() => Effect.asVoid(site.fleet.thaw(victimOf(site))))
}

const cut: Fault = {
  about: "cut off from the other runners, but not from the database",
  inject: takeover((site) =>
    Effect.gen(function* () {
      const { cut: cutOff } = yield* networkOf(site)
      const at = now()
      yield* cutOff(slotOf(site))
      return at
    })
  ),
  heal: (site) => Effect.flatMap(networkOf(site), ({ heal }) => heal(slotOf(site)))
}

const outage: Fault = {
  about: `the database is stopped for ${outageMillis / 1_000} s`,
  inject: ({ fleet, server }) =>
    Effect.gen(function* () {
      if (server === undefined) return yield* new HarnessError({ what: "a SQLite file cannot be stopped" })
      yield* server.kill
      yield* Effect.sleep(outageMillis)
      yield* server.start
      const back = now()
      yield* fleet.round
      return now() - back
    })
}

export const faults = { kill, term, join, freeze, cut, outage } as const

export type FaultName = keyof typeof faults
