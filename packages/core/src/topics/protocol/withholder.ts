/**
 * The publisher's side of one peer's filters (GC/1 section 13.3). It keeps what they reject, sends that after all if the peer turns out
 * to want it, and tells the peer when they don't pay.
 *
 * Whatever a change of the filters releases is queued before that change is acknowledged. A message that can't be sent any more is
 * reported by its fingerprint, so that only a new subscription to its topic gets a gap.
 */
import { Balance } from "./balance.ts"
import { allGroups, type Budget, Filters, groupOf } from "./filters.ts"
import type { FrameQueue } from "./frameQueue.ts"
import { ageLength, encodeAge, encodeFingerprints, type FingerprintList, question } from "./frames.ts"
import { itemCost, type Limits } from "./limits.ts"
import { type Kept, Withheld } from "./withheld.ts"

/** How a `Withholder` sends to its peer. */
interface Outlet {
  readonly queue: FrameQueue
  /** Has the queue sent soon. */
  readonly hurry: () => void
  readonly now: () => number
}

/** A question and its answer are two frames, and so are the advice to withdraw a filter and the withdrawal. */
const roundTrip = 2

export class Withholder {
  readonly #outlet: Outlet
  readonly #limits: Limits
  readonly #filters: Filters
  readonly #withheld: Withheld
  readonly #balance = new Balance()
  /** The numbers of the last frame that has asked for an acknowledgement, and of the last that has had one. */
  #asked = 0
  #answered = 0
  /** The last turn with a message, and the group that was credited with saving its frame, if nothing was sent in it. */
  #turn = -1
  #credited: number | undefined

  constructor(outlet: Outlet, limits: Limits, budget: Budget) {
    this.#outlet = outlet
    this.#limits = limits
    this.#filters = new Filters(budget, limits.maxFingerprints)
    this.#withheld = new Withheld(limits)
  }

  get isEmpty(): boolean {
    return this.#withheld.isEmpty
  }

  rejects(place: number): boolean {
    return this.#filters.rejects(place)
  }

  /** Keeps a rejected message. The messages of one turn would have shared a frame, so they only save one between them. */
  keep(message: Kept, turn: number): void {
    const group = groupOf(message.place)
    const isFirst = turn !== this.#turn
    if (isFirst) this.#credited = group
    this.#turn = turn
    this.#balance.add(group, isFirst ? 1 : this.#framesFor(message))
    this.#withheld.add(message)
    if (this.#withheld.isLarge) this.#ask()
  }

  /** Notes a message that has passed the filters, so that this turn saves no frame. */
  onPassed(turn: number): void {
    if (turn === this.#turn && this.#credited !== undefined) this.#balance.add(this.#credited, -1)
    this.#turn = turn
    this.#credited = undefined
  }

  #framesFor({ record }: Kept): number {
    return Math.min(1, (record.length + itemCost) / this.#limits.frameBytes)
  }

  /** Handles the acknowledgement and the filters in a frame. */
  onFrame(read: number, lists: ReadonlyArray<FingerprintList>): void {
    this.#answered = read
    this.#withheld.onAnswer(read)
    if (lists.length > 0) this.#apply(lists)
    if (this.#withheld.isLarge) this.#ask()
  }

  #apply(lists: ReadonlyArray<FingerprintList>): void {
    for (const { fingerprints, group, kind } of lists) {
      if (kind === "only" || fingerprints === undefined) this.#filters.set(group, fingerprints)
      else this.#filters.widen(group, fingerprints)
      // A withdrawal has been paid for with its advice.
      if (fingerprints !== undefined) this.#balance.add(group, -1 / lists.length)
    }
    const groups = new Set(lists.map(({ group }) => group))
    this.#release(groups)
    const costly = [...groups].filter((group) => this.#balance.takeDeficit(group))
    for (const group of costly) this.#add(encodeFingerprints("costly", group, ""))
    if (costly.length > 0) this.#balance.addToTotal(-roundTrip)
    this.#checkTotal()
  }

  #checkTotal(): void {
    if (this.#balance.takeTotalDeficit()) this.#add(encodeFingerprints("costly", 0, undefined))
  }

  /** Sends or reports what the filters of these groups no longer reject. */
  #release(groups: ReadonlySet<number>): void {
    const { now, queue } = this.#outlet
    const wanted = this.#withheld.takeWanted(this.#filters, groups)
    // A queue that overflows would give every subscription a gap, so the oldest messages give way. Each message has two records, and may need two frames.
    const sizes = wanted.map(({ record }) => record.length + ageLength + 4 * itemCost)
    let first = 0
    while (first < sizes.length && !queue.hasRoomFor(sizes.slice(first))) first = Math.ceil((first + sizes.length) / 2)
    this.#withheld.lose(wanted.slice(0, first))
    this.#report(groups)
    const time = now()
    for (const message of wanted.slice(first)) {
      this.#add(encodeAge(time - message.at))
      this.#add(Buffer.from(message.record, "latin1"))
      this.#balance.add(groupOf(message.place), -this.#framesFor(message))
    }
  }

  #report(groups: ReadonlySet<number>): void {
    const losses = this.#withheld.takeLosses(this.#filters, groups)
    // A report causes its gap before the messages of its frame, so it can't join a frame that has some.
    if (losses.length > 0) this.#outlet.queue.begin()
    for (const { at, fingerprints, group } of losses)
      this.#add(encodeFingerprints("lost", group, fingerprints, this.#outlet.now() - at))
  }

  /** Drops the filters, because the peer may have changed them in a frame that was lost. */
  onHole(): void {
    this.#filters.clear()
    this.#release(allGroups)
  }

  /** Lets go of the messages from before this time, and asks the peer to acknowledge the rest. */
  expire(before: number): void {
    this.#withheld.expire(before)
    if (!this.isEmpty) this.#ask()
  }

  /** Reports all that is kept, because nobody will be left to send it. The messages themselves could hold up the goodbye. */
  sayGoodbye(): void {
    this.#withheld.expire(Infinity)
    this.#filters.clear()
    this.#report(allGroups)
  }

  /** Frees the memory of the filters. */
  end(): void {
    this.#filters.clear()
  }

  #ask(): void {
    if (this.#answered < this.#asked) return
    this.#asked = this.#outlet.queue.begin()
    this.#add(question)
    this.#balance.addToTotal(-roundTrip)
    this.#checkTotal()
  }

  #add(record: Uint8Array): void {
    this.#outlet.hurry()
    this.#outlet.queue.add(record)
  }
}
