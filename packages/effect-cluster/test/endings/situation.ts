/** Generates a situation from a seed: some nodes, the calls that they make, and what goes wrong meanwhile. */
import { createHash } from "node:crypto"
import type * as EffectCluster from "../../src/index.ts"
import type { Plan } from "./plans.ts"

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

/**
 * What goes wrong in an entity's own code, until a certain time. Its setup is slow, fails, hangs, or awaits an ordinary or a
 * persisted call to another entity. With `throws`, all its handlers do that.
 */
export interface Trouble {
  readonly kind: "slow" | "fails" | "hangs" | "asks" | "stores" | "throws"
  readonly until: number
}

export interface Situation {
  readonly seed: number
  readonly runners: number
  readonly hasClient: boolean
  readonly latency: number
  readonly databaseLatency: number
  readonly config: NonNullable<EffectCluster.Options["shardingConfig"]>
  readonly entityOptions: {
    readonly concurrency?: number
    readonly disableFatalDefects?: boolean
    readonly maxIdleTime?: number
  }
  readonly loadTime: number
  /** How long the finalizer of a desk takes. */
  readonly saveTime: number
  readonly troubles: Readonly<Record<string, Trouble>>
  readonly forksStreams: boolean
  /** Whether the nodes know when a signal stops them, as they do with `Program.run`. */
  readonly knowsSignals: boolean
  readonly singleton: "runs" | "fails"
  readonly calls: ReadonlyArray<Call>
  readonly events: ReadonlyArray<Event>
  /** Workflows with steps of their own, which the client starts at the time 0. */
  readonly plans?: ReadonlyArray<Plan>
}

/** One runner, and a client that calls it. */
export const calm: Situation = {
  seed: 0,
  runners: 1,
  hasClient: true,
  latency: 1,
  databaseLatency: 2,
  config: {},
  entityOptions: {},
  loadTime: 0,
  saveTime: 0,
  troubles: {},
  forksStreams: false,
  knowsSignals: true,
  singleton: "runs",
  calls: [],
  events: []
}

/** Returns a generator of numbers from 0 up to 1. */
const randomOf = (seed: string) => {
  let count = 0
  return () => createHash("sha256").update(`${seed} ${count++}`).digest().readUInt32BE() / 2 ** 32
}

export const diceOf = (seed: string) => {
  const random = randomOf(seed)
  const below = (limit: number) => Math.floor(random() * limit)
  const chance = (probability: number) => random() < probability
  const pick = <const A>(values: ReadonlyArray<A>) => values[below(values.length)]!
  return { below, chance, pick }
}

export const times = <A>(length: number, make: (index: number) => A) =>
  Array.from({ length }, (_, index) => make(index))

/** Generates calls and faults, for entities whose own code behaves. */
export const generateCalls = (seed: number): Situation => {
  const { below, chance, pick } = diceOf(`${seed}`)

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
    saveTime: 0,
    troubles: {},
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

/** Also varies what the entities' own code does, and how much work is waiting for them. */
export const generate = (seed: number): Situation => {
  const base = generateCalls(seed)
  const { below, chance, pick } = diceOf(`entities ${seed}`)
  if (chance(0.25)) return base
  const desks = [...new Set(base.calls.map(({ entity }) => entity))]
  const [calls, config, entityOptions] = [[...base.calls], { ...base.config }, { ...base.entityOptions }]
  if (seed % 2 === 0 && entityOptions.disableFatalDefects === false) delete entityOptions.disableFatalDefects
  // A fault excuses a wait for a while, so some situations have none.
  const events = chance(0.3) ? [] : [...base.events]
  const store = (at: number, entity: string, more?: Partial<Call>) =>
    calls.push({ at, kind: "Store", from: below(60), entity, takes: 0, ...more })

  const troubles: Record<string, Trouble> = {}
  for (const entity of times(pick([0, 1, 1, 2]), () => pick(desks))) {
    // On a full node, a setup could wait for ever for the place of the entity that it calls.
    const stores = config.maxResidentEntities === undefined ? "stores" : "slow"
    troubles[entity] = {
      kind: pick(["slow", "fails", "hangs", "asks", stores, "throws"]),
      until: pick([8_000, 25_000, 70_000])
    }
    const [at, gap] = [below(10_000), pick([0, 3, 700])]
    times(1 + below(4), (n) => store(at + n * gap, entity))
    times(2, () => store(at + below(15_000), `bystander-${below(2)}`))
  }

  const becomesIdle = chance(0.4)
  if (becomesIdle) {
    entityOptions.maxIdleTime = 1_000
    times(6, () => store(below(35_000), pick(desks), { kind: pick(["Ask", "Store"]) }))
  }

  if (chance(0.25)) {
    Object.assign(config, { entityMailboxCapacity: 4, unprocessedMessageBatchSize: pick([1, 2, 4]) })
    const [at, entity] = [below(5_000), pick([...desks, "mailer"])]
    times(30, (n) => store(at + n * 3, entity, { takes: 1_500, discard: true }))
    // The next owner finds the whole backlog at once.
    events.push({ at: at + 1_000, fault: pick(["stop", "kill"]) }, { at: at + 1_000, fault: "join" })
    times(3, () => store(at + 5_000 + below(20_000), `bystander-${below(4)}`))
  }

  const saveTime = pick(becomesIdle ? [300, 4_000] : [0, 0, 300])
  return { ...base, calls, config, entityOptions, events, saveTime, troubles }
}
