/** The runners of a shop, and the operations on them. None outlives its scope. */
import { now } from "@gc/harness/clock"
import { defaultTimeout, Fleet } from "@gc/harness/Fleet"
import { HarnessError, peerOf, type Slot } from "@gc/harness/slots"
import { folder } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { readJournal } from "../journal/journal.ts"
import { type Fate, type Overlap, overlapsIn } from "../journal/overlaps.ts"
import type { Calls, Shop } from "../messages.ts"
import { RunnerProcess } from "./runnerProcess.ts"

/** The time that each process has to leave, in milliseconds. */
const leaveTimeout = 20_000

/** The time without a moved cart after which the shop has settled, in milliseconds. Sharding requests missing shards every second. */
const settleMillis = 1_500

export class RunnerFleet extends Fleet<RunnerProcess> {
  readonly shop: Shop
  readonly #journal: string

  constructor(slots: ReadonlyArray<Slot>, shop: Shop, journal: string) {
    super(slots, leaveTimeout)
    this.shop = shop
    this.#journal = journal
  }

  /** The runner whose calls are measured. It gets no faults. */
  get customer(): RunnerProcess {
    return this.joined[0] as RunnerProcess
  }

  /** The carts whose last answer to the customer came from this runner. */
  cartsOf({ incarnation }: RunnerProcess): ReadonlyArray<string> {
    return [...this.customer.holders].flatMap(([cart, { by }]) => (by === incarnation ? cart : []))
  }

  /** Starts processes and waits until they have loaded their modules, so that no measurement includes that. */
  prepare(slots: ReadonlyArray<Slot>): Effect.Effect<ReadonlyArray<RunnerProcess>, HarnessError> {
    return this.load(slots, ({ prefix }, watcher) => new RunnerProcess(prefix, watcher))
  }

  /** Makes a prepared process the runner of a slot, and returns the time. */
  join(member: RunnerProcess, slot: Slot): number {
    const isFirst = this.joined.length === 0
    this.joined.push(member)
    const at = now()
    member.join({
      ...this.shop,
      name: slot.name,
      host: slot.host,
      port: slot.port,
      peers: this.slots.filter((each) => each !== slot).map(peerOf),
      cookie: this.cookie,
      journal: this.#journal,
      every: this.shop.callEvery[isFirst ? 0 : 1]
    })
    return at
  }

  /** Starts the runners of all slots, and waits until the shop has settled. */
  readonly open: Effect.Effect<void, HarnessError> = Effect.gen({ self: this }, function* () {
    for (const [index, member] of (yield* this.prepare(this.slots)).entries())
      this.join(member, this.slots[index] as Slot)
    yield* this.settled
  })

  /** The time of the last answer to the customer from a new runner of a cart. */
  get movedAt(): number {
    return Math.max(0, ...[...this.customer.holders.values()].map(({ at }) => at))
  }

  /** Waits until all carts answer the customer, from exactly the live runners, and no cart moves any more. */
  readonly settled: Effect.Effect<void, HarnessError> = Effect.suspend(() => {
    const isShared = () => {
      const { holders } = this.customer
      const live = this.live.map(({ incarnation }) => incarnation)
      const answering = new Set([...holders.values()].map(({ by }) => by))
      return (
        holders.size === this.shop.carts &&
        answering.size === live.length &&
        live.every((incarnation) => answering.has(incarnation))
      )
    }
    const wait: Effect.Effect<void, HarnessError> = Effect.gen({ self: this }, function* () {
      yield* this.expect("all runners to share the carts", isShared)
      const left = this.movedAt + settleMillis - now()
      if (left <= 0) return
      yield* Effect.sleep(left)
      yield* wait
    })
    return wait
  })

  /** Waits until other runners answer for these carts, and returns the time of the last one. */
  answeredElsewhere(carts: ReadonlyArray<string>, { incarnation }: RunnerProcess): Effect.Effect<number, HarnessError> {
    const holders = () => carts.map((cart) => this.customer.holders.get(cart))
    return Effect.map(
      this.expect("answers from other runners", () =>
        holders().every((holder) => holder !== undefined && holder.by !== incarnation)
      ),
      () => Math.max(...holders().map((holder) => holder?.at ?? 0))
    )
  }

  /** The calls of the customer since the last query. */
  readonly calls: Effect.Effect<Calls, HarnessError> = Effect.flatMap(
    Effect.promise(() => this.customer.ask({ order: "calls" })),
    (calls) =>
      calls === undefined ? Effect.fail(new HarnessError({ what: "the customer has ended" })) : Effect.succeed(calls)
  )

  /** Waits until all carts have answered a new call of the customer. */
  readonly round: Effect.Effect<void, HarnessError> = Effect.flatMap(
    Effect.promise(() => this.customer.ask({ order: "round" }, defaultTimeout)),
    (answer) =>
      answer === undefined ? Effect.fail(new HarnessError({ what: "some carts did not answer" })) : Effect.void
  )

  /** The stops and ends of all incarnations so far. */
  get fates(): ReadonlyMap<string, Fate> {
    return new Map(this.joined.map(({ endedAt, incarnation, stops }) => [incarnation, { end: endedAt, stops }]))
  }

  /** Returns everything that helps to explain why a cart has run twice: its journal, and the logs and ends of all runners. */
  historyOf(cart: string): string {
    const entries = readJournal(this.#journal).filter((entry) => entry.cart === cart)
    return [
      ...entries.map(({ at, incarnation, what }) => `${Math.round(at)} ${incarnation}: ${what} of ${cart}`),
      ...this.joined.flatMap(({ endedAt, incarnation, logs }) =>
        endedAt === undefined ? logs : [...logs, `${Math.round(endedAt)} ${incarnation}: the process has ended`]
      )
    ]
      .toSorted((one, other) => parseInt(one) - parseInt(other))
      .join("\n")
  }

  /** The times in which a cart has run twice so far. */
  get overlaps(): ReadonlyArray<Overlap> {
    return overlapsIn(readJournal(this.#journal), this.fates)
  }
}

/** Makes a fleet that ends when the scope closes. */
export const makeFleet = Effect.fnUntraced(function* (slots: ReadonlyArray<Slot>, shop: Shop) {
  const journal = join(yield* folder, "journal")
  writeFileSync(journal, "")
  return yield* Effect.acquireRelease(
    Effect.sync(() => new RunnerFleet(slots, shop, journal)),
    ({ close }) => close
  )
})
