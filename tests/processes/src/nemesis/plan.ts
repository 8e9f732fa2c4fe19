/** The faults of a run. The seed decides all of them; the machine decides only how many rounds fit into the time. */
import * as Effect from "effect/Effect"
import * as Random from "effect/Random"
import { type FaultKind, faultKinds } from "./history.ts"

/** The first slots run everything on top of gc. The others run plain nodes, which make the cluster large enough for the ring. */
export const fullNodes = 8

/** The first slots are never killed, so that a leak has the whole run to show. */
export const elders = 2

/** The indexes of the slots that run on Bun: the last full node and the first plain one. */
export const bunSlots = [fullNodes - 1, fullNodes]

/** The indexes of the slots that the plain nodes have in their static list. */
export const seedSlots = [elders, elders + 1]

/** In one of this many decks, all victims run on Bun. Chance alone would spare them some kinds of fault for an hour. */
const decksPerBunDeck = 4

export interface Fault {
  readonly kind: FaultKind
  /** The indexes of all slots, the victim first. The faults of a round have different victims. */
  readonly order: ReadonlyArray<number>
  /** Chooses among the variants of the kind. */
  readonly variant: number
  /** The time until the next step, in milliseconds. */
  readonly pause: number
}

export interface Round {
  readonly faults: ReadonlyArray<Fault>
  /** The time for which all faults last together, in milliseconds. */
  readonly hold: number
  /** Whether ended processes start again while the faults last. */
  readonly restartsEarly: boolean
}

/** Makes an effect that draws the next round. The kinds come from a shuffled deck, so that each has its turn. */
export const makePlan = (seed: number, nodes: number): Effect.Effect<Round> => {
  const indexes = Array.from({ length: nodes }, (_, index) => index)
  const deck: Array<FaultKind> = []
  const onBun = bunSlots.filter((slot) => slot < nodes)
  let decks = 0
  let round = 0
  const draw = Effect.gen(function* () {
    if (deck.length === 0) {
      deck.push(...(yield* Random.shuffle(faultKinds)))
      decks++
    }
    const isBunDeck = decks % decksPerBunDeck === 2
    const kinds = deck.splice(0, yield* Random.nextIntBetween(1, isBunDeck ? onBun.length : 3))
    const faults: Array<Fault> = []
    for (const kind of kinds) {
      const slots = yield* Random.shuffle(indexes)
      const first = kind === "kill" || kind === "term" ? elders : 0
      // Most victims are full nodes, because more can go wrong there.
      const limit = (yield* Random.nextBoolean) ? fullNodes : nodes
      const victim = (isBunDeck ? onBun : slots.filter((slot) => slot >= first && slot < limit)).find((slot) =>
        faults.every(({ order }) => order[0] !== slot)
      ) as number
      faults.push({
        kind,
        order: [victim, ...slots.filter((slot) => slot !== victim)],
        variant: yield* Random.nextIntBetween(0, 59),
        pause: yield* Random.nextIntBetween(0, 2_000)
      })
    }
    // A node does not start without its database.
    const restartsEarly = (yield* Random.nextBoolean) && !kinds.includes("database") && !kinds.includes("disk")
    return { faults, hold: yield* Random.nextIntBetween(1_000, 18_000), restartsEarly }
  })
  return Effect.suspend(() => Random.withSeed(draw, `${seed} ${++round}`))
}

/** The faults that last through the recoveries, because the cluster has to heal in spite of them. */
export interface LastingFaults {
  /** The slot whose node keeps blocking its event loop during the round, for `millis` at a time. */
  readonly busy?: { readonly slot: number; readonly millis: number }
  /** Before the round, the seeds are retired, and the plain nodes of `side` are cut off for `hold` milliseconds. */
  readonly retirement?: { readonly side: ReadonlyArray<number>; readonly hold: number }
}

/** A node stays busy for this many rounds, and then none is for as many. */
const busyRounds = 4

const roundsPerRetirement = 6

/** Draws the lasting faults of a round, counted from 0. The first round has both. */
export const lastingFaultsOf = Effect.fnUntraced(function* (seed: number, nodes: number, round: number) {
  const indexes = Array.from({ length: nodes }, (_, index) => index)
  const stretch = Math.floor(round / busyRounds)
  const drawBusy = Effect.gen(function* () {
    const [slot = 0] = yield* Random.shuffle(indexes.filter((index) => !seedSlots.includes(index)))
    return { slot, millis: yield* Random.nextIntBetween(2_500, 4_000) }
  })
  const drawRetirement = Effect.gen(function* () {
    const plain = yield* Random.shuffle(indexes.slice(fullNodes))
    const side = plain.slice(0, yield* Random.nextIntBetween(1, plain.length))
    return { side, hold: yield* Random.nextIntBetween(15_000, 45_000) }
  })
  const faults: LastingFaults = {
    ...(stretch % 2 === 0 && { busy: yield* Random.withSeed(drawBusy, `${seed} busy ${stretch}`) }),
    ...(round % roundsPerRetirement === 0 && {
      retirement: yield* Random.withSeed(drawRetirement, `${seed} retirement ${round}`)
    })
  }
  return faults
})
