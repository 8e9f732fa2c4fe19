/** Generates a situation from a seed: some nodes, the calls that they make, and what goes wrong meanwhile. */
import { createHash } from "node:crypto"
import type * as EffectCluster from "../../src/index.ts"

/** The kinds of call. `app.ts` describes each. */
const kinds = ["Ask", "AskOdd", "Watch", "Store", "StoreOdd", "Insist", "Book", "Rows", "Redeem", "Order"] as const

export type Kind = (typeof kinds)[number]

export const isStream = (kind: Kind) => kind === "Watch" || kind === "Rows"

export const isPersisted = (kind: Kind) => kind !== "Ask" && kind !== "AskOdd" && kind !== "Watch"

/** All times are in milliseconds. */
export interface Call {
  readonly at: number
  readonly kind: Kind
  /** Chooses among the nodes that are running, of which a client-only node is the first. */
  readonly from: number
  readonly entity: string
  readonly takes: number
  /** A handler only throws the first time. With `relays` it calls another entity, and with `reads` it opens a persisted stream. */
  readonly handler?: "fails" | "throws" | "relays" | "reads" | undefined
  readonly discard?: boolean | undefined
  /** When the caller gives up. If the call has a key, the caller then tries again, and waits. */
  readonly timeout?: number | undefined
}

export const databaseFaults = ["refuse", "hang", "loseAnswers"] as const

export const faults = [
  "join",
  "stop",
  "kill",
  "powerLoss",
  "freeze",
  "cut",
  "partition",
  "stopAll",
  ...databaseFaults
] as const

export interface Event {
  readonly at: number
  readonly fault: (typeof faults)[number]
  /** Chooses among the nodes that are running. By default, it is the one that last started a handler. */
  readonly on?: number | undefined
  readonly lasts?: number | undefined
  /** Whether a fault of the database affects every node. */
  readonly isForAll?: boolean | undefined
}

export interface Situation {
  readonly seed: number
  readonly runners: number
  readonly hasClient: boolean
  readonly latency: number
  readonly databaseLatency: number
  readonly config: NonNullable<EffectCluster.Options["shardingConfig"]>
  readonly entityOptions: { readonly concurrency?: number; readonly disableFatalDefects?: boolean }
  readonly loadTime: number
  readonly forksStreams: boolean
  /** Whether the nodes know when a signal stops them, as they do with `Program.run`. */
  readonly knowsSignals: boolean
  readonly singleton: "runs" | "fails"
  readonly calls: ReadonlyArray<Call>
  readonly events: ReadonlyArray<Event>
}

/** Returns a generator of numbers from 0 up to 1. */
export const randomOf = (seed: string) => {
  let count = 0
  return () => createHash("sha256").update(`${seed} ${count++}`).digest().readUInt32BE() / 2 ** 32
}

export const generate = (seed: number): Situation => {
  const random = randomOf(`${seed}`)
  const below = (limit: number) => Math.floor(random() * limit)
  const chance = (probability: number) => random() < probability
  const pick = <const A>(values: ReadonlyArray<A>) => values[below(values.length)]!
  const times = <A>(length: number, make: (index: number) => A) => Array.from({ length }, (_, index) => make(index))

  // Faults need coincidences, which are more likely with only a few kinds of call and event.
  const ownKinds = times(1 + below(3), () => pick([...kinds, "Ask", "Book", "Order"]))
  const ownFaults = times(1 + below(3), () => pick([...faults, "join", "stop"]))
  const handlers = [undefined, undefined, pick([undefined, "fails", "throws", "relays"])] as const
  const [impatience, discards] = [pick([0, 0, 0.4]), pick([0, 0, 0.3])]
  const entities = 1 + below(6)
  const queue = (): ReadonlyArray<Call> => {
    const length = pick([1, 1, 1, 3, 10])
    const [at, gap, entity] = [below(20_000), pick([0, 3, 100]), `desk-${below(entities)}`]
    const takes = pick(length > 1 ? [0, 20, 300, 1_000] : [0, 20, 300, 1_000, 5_000, 40_000])
    return times(length, (index) => {
      const kind = pick(ownKinds)
      const discard = !isStream(kind) && chance(discards)
      const timeout = !discard && chance(impatience) ? pick([5, 100, 1_000, 4_000]) : undefined
      return { at: at + index * gap, kind, from: below(60), entity, takes, handler: pick(handlers), discard, timeout }
    })
  }
  // Chance rarely sends a fast burst to a node that is exactly full.
  const isBurst = chance(0.06)
  const calls = isBurst
    ? times(30, (n): Call => ({ at: n * 8, kind: "Store", from: 0, entity: `desk-${n % entities}`, takes: 0 }))
    : times(2 + below(7), queue).flat()
  const event = (): Event => {
    const { at, takes } = pick(calls)
    return {
      at: chance(0.8) ? at + pick([0, 0, Math.max(0, takes - 30)]) + below(pick([10, 60, 1_000])) : below(40_000),
      fault: pick(ownFaults),
      on: chance(0.7) ? undefined : below(60),
      lasts: pick([50, 500, 500, 3_000, 12_000, 45_000]),
      isForAll: chance(0.5)
    }
  }
  const situation: Situation = {
    seed,
    runners: isBurst ? 1 : 1 + below(4),
    hasClient: isBurst || chance(0.5),
    latency: pick([1, 1, 20]),
    databaseLatency: pick([0, 2, 10]),
    config: {
      ...(chance(0.1) && { maxResidentEntities: 2 + below(3) }),
      ...(isBurst && { maxResidentEntities: entities }),
      ...(chance(0.15) && { entityMailboxCapacity: 4 }),
      ...(chance(0.15) && { unprocessedMessageBatchSize: 2 }),
      // A node that lacks a type only gives up on it after this time.
      ...(ownKinds.includes("Redeem") && { entityRegistrationTimeout: 3_000 })
    },
    entityOptions: { concurrency: pick([1, 1, 4]), disableFatalDefects: chance(0.4) },
    loadTime: pick([0, 0, 100, 1_500]),
    forksStreams: chance(0.5),
    knowsSignals: chance(0.7),
    singleton: chance(0.15) ? "fails" : "runs",
    calls,
    events: times(below(6), event)
  }
  // On a full node, handlers that wait for other entities could keep all places for ever.
  if (situation.config.maxResidentEntities !== undefined || chance(0.5)) return situation
  return {
    ...situation,
    calls: calls.map((call) => (call.handler === "relays" ? { ...call, handler: "reads" } : call))
  }
}
