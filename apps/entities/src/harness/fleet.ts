/** The runners of a shop, and the operations on them. None outlives its scope. */
import { Conditions } from "@gc/harness/Conditions"
import { folder } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { randomBytes } from "node:crypto"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { now } from "gc-processes/clock"
import { peerOf } from "gc-processes/harness/fleet"
import { HarnessError, type Slot } from "gc-processes/harness/slots"
import { readJournal } from "../journal/journal.ts"
import { type Fate, type Overlap, overlapsIn } from "../journal/overlaps.ts"
import type { Calls, Shop } from "../messages.ts"
import { RunnerProcess } from "./runnerProcess.ts"

/** The time that each process has to leave, in milliseconds. */
const leaveTimeout = 20_000

/** The default timeout in milliseconds. It is generous, since no measurement depends on it. */
const defaultTimeout = 90_000

/** The time without a moved cart after which the shop has settled, in milliseconds. Sharding requests missing shards every second. */
const settleMillis = 1_500

interface Stop {
  readonly from: number
  to: number
}

export class Fleet {
  readonly slots: ReadonlyArray<Slot>
  readonly shop: Shop
  /** All processes that became runners, in the order in which they joined. */
  readonly joined: Array<RunnerProcess> = []
  readonly problems: Array<string> = []
  readonly #journal: string
  readonly #cookie = `hex:${randomBytes(32).toString("hex")}`
  readonly #conditions = new Conditions()
  readonly #running = new Set<RunnerProcess>()
  readonly #ends = new Map<string, number>()
  readonly #stops = new Map<string, Array<Stop>>()

  constructor(slots: ReadonlyArray<Slot>, shop: Shop, journal: string) {
    this.slots = slots
    this.shop = shop
    this.#journal = journal
  }

  /** The current runners, in the order of the slots. */
  get live(): ReadonlyArray<RunnerProcess> {
    return this.slots.flatMap(({ name }) => this.joined.findLast((each) => each.name === name && !each.isEnding) ?? [])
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
    return Effect.gen({ self: this }, function* () {
      const spawned = slots.map((slot) => this.#spawn(slot))
      yield* this.expect("processes to load", () => spawned.every(({ ready }) => ready))
      return spawned
    })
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
      cookie: this.#cookie,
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

  /** Sends SIGKILL, and returns the time. */
  kill(victim: RunnerProcess): number {
    const at = this.#signal(victim, "SIGKILL")
    this.#ends.set(victim.incarnation, at)
    return at
  }

  /** Sends SIGTERM, at which the runner hands over its carts, and returns the time. */
  terminate(victim: RunnerProcess): number {
    return this.#signal(victim, "SIGTERM")
  }

  /** Sends SIGSTOP, and returns the time. */
  freeze(victim: RunnerProcess): number {
    const from = this.#signal(victim, "SIGSTOP")
    const stops = this.#stops.get(victim.incarnation) ?? []
    this.#stops.set(victim.incarnation, [...stops, { from, to: Infinity }])
    return from
  }

  /** Sends SIGCONT, and returns the time. */
  thaw(victim: RunnerProcess): number {
    const at = this.#signal(victim, "SIGCONT")
    const stop = this.#stops.get(victim.incarnation)?.at(-1)
    if (stop !== undefined) stop.to = at
    return at
  }

  /** The stops and ends of all incarnations so far. */
  get fates(): ReadonlyMap<string, Fate> {
    return new Map(
      this.joined.map(
        ({ incarnation }) =>
          [incarnation, { end: this.#ends.get(incarnation), stops: this.#stops.get(incarnation) }] as const
      )
    )
  }

  /** The times in which a cart has run twice so far. */
  get overlaps(): ReadonlyArray<Overlap> {
    return overlapsIn(readJournal(this.#journal), this.fates)
  }

  /** Waits until a condition holds. Fails after the timeout, and when a process fails. */
  expect(what: string, holds: () => boolean, timeout = defaultTimeout): Effect.Effect<void, HarnessError> {
    return Effect.promise(() =>
      this.#conditions.within(timeout, () => (this.problems.length > 0 || holds() ? true : undefined))
    ).pipe(
      Effect.flatMap((held) => {
        if (this.problems.length > 0) return Effect.fail(new HarnessError({ what: this.problems.join("; ") }))
        return held === true
          ? Effect.void
          : Effect.fail(new HarnessError({ what: `timed out after ${timeout / 1_000} s waiting for ${what}` }))
      })
    )
  }

  /** Lets all runners leave, kills those that do not, and returns their names. */
  readonly close: Effect.Effect<ReadonlyArray<string>> = Effect.promise(async () => {
    const running = [...this.#running]
    const left = await Promise.all(running.map((member) => member.leave(leaveTimeout)))
    return running.flatMap(({ name }, index) => (left[index] === true ? [] : name))
  })

  #spawn(slot: Slot): RunnerProcess {
    const spawned: RunnerProcess = new RunnerProcess(slot.prefix, {
      onChange: () => this.#conditions.recheck(),
      onFailure: (problem) => {
        this.problems.push(problem)
        this.#conditions.recheck()
      }
    })
    this.#running.add(spawned)
    void spawned.ended.then(() => {
      this.#running.delete(spawned)
      if (!this.#ends.has(spawned.incarnation)) this.#ends.set(spawned.incarnation, now())
    })
    return spawned
  }

  #signal(victim: RunnerProcess, signal: NodeJS.Signals): number {
    const at = now()
    victim.signal(signal)
    return at
  }
}

/** Makes a fleet that ends when the scope closes. */
export const makeFleet = Effect.fnUntraced(function* (slots: ReadonlyArray<Slot>, shop: Shop) {
  const journal = join(yield* folder, "journal")
  writeFileSync(journal, "")
  return yield* Effect.acquireRelease(
    Effect.sync(() => new Fleet(slots, shop, journal)),
    ({ close }) => close
  )
})
