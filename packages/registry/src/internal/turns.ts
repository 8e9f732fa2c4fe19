/**
 * Lets the calls of one started key take turns, in the order of their arrival. Streams need no turn.
 *
 * A turn lasts until the call has ended and its handler has settled. Those differ, because a cancelled handler may go on working, and
 * the answer of a settled one may still be waiting for its schema.
 */
import type { Served } from "@gc/core/unstable/Calls"
import { soon } from "@gc/core/unstable/Features"
import type { Deadlines } from "./deadlines.ts"
import { type Accept, refuse, type Running } from "./holds.ts"
import { refusal } from "./wire.ts"

/** What the turns of all keys of a server share. */
export interface TurnRules {
  readonly concurrency: number
  readonly now: () => number
  /** Times the handlers that are still running although their calls have ended. */
  readonly abandoned: Deadlines<Turn>
  /** Whether this node has made a call itself, and has given it up. Its cancellation then takes a moment longer to arrive. */
  readonly isWithdrawn: (key: string, call: Served, id: string) => boolean
}

/** The key that owns the turns. */
interface Owner {
  readonly key: string
  /** Called when the last call, stream or handler has ended. */
  onUnused(): void
}

export class Turn implements Running {
  readonly turns: Turns
  readonly call: Served
  isRunning = false

  constructor(turns: Turns, call: Served) {
    this.turns = turns
    this.call = call
  }

  onBegin(): void {
    this.isRunning = true
  }

  onSettled(): void {
    this.isRunning = false
    if (!this.call.isOpen) this.turns.giveBack(this)
  }
}

interface Queued {
  readonly input: Uint8Array
  readonly id: string
  readonly wantsResult: boolean
}

export class Turns {
  readonly owner: Owner
  readonly #rules: TurnRules
  readonly #accept: Accept
  #taken = 0
  #streams = 0
  /** It only exists while it isn't empty. Each caller has a limited number of calls here. */
  #queue: Map<Turn, Queued> | undefined

  constructor(rules: TurnRules, owner: Owner, accept: Accept) {
    this.#rules = rules
    this.owner = owner
    this.#accept = accept
  }

  get isUsed(): boolean {
    return this.#taken > 0 || this.#streams > 0 || this.hasQueue
  }

  get hasQueue(): boolean {
    return this.#queue !== undefined
  }

  receive(call: Served, input: Uint8Array, id: string, wantsResult: boolean): void {
    const turn = call.isStream ? undefined : new Turn(this, call)
    const { onEnded } = call
    call.onEnded = () => {
      onEnded?.()
      this.#onEnded(turn)
    }
    if (turn === undefined) this.#streams++
    else if (this.#taken < this.#rules.concurrency && !this.hasQueue) this.#taken++
    else return void (this.#queue ??= new Map()).set(turn, { input: Buffer.from(input), id, wantsResult })
    this.#accept(call, input, id, wantsResult, turn)
  }

  /** The queued calls haven't run, so their callers send them to the key's next start. */
  refuseQueued(): void {
    for (const { call } of this.#queue?.keys() ?? []) refuse(call, refusal.ended)
  }

  giveBack(turn: Turn): void {
    this.#rules.abandoned.delete(turn)
    this.#taken--
    // Calls are often cancelled together. The next one must not start just before its own cancellation is read.
    if (this.hasQueue) soon(() => this.#startQueued())
    else this.#noteIfUnused()
  }

  #onEnded(turn: Turn | undefined): void {
    if (turn === undefined) this.#streams--
    else if (turn.isRunning) this.#rules.abandoned.set(turn)
    else if (!this.#dequeue(turn)) return this.giveBack(turn)
    this.#noteIfUnused()
  }

  #startQueued(): void {
    const { concurrency, isWithdrawn, now } = this.#rules
    for (const [turn, { id, input, wantsResult }] of this.#queue ?? []) {
      if (this.#taken >= concurrency) return
      const { call } = turn
      if (isWithdrawn(this.owner.key, call, id)) {
        call.cancel()
        continue
      }
      this.#dequeue(turn)
      this.#taken++
      // The tools show the time of the handler, without that in the queue.
      if (call.weight > 0) call.acceptedAt = now()
      this.#accept(call, input, id, wantsResult, turn)
    }
  }

  #dequeue(turn: Turn): boolean {
    if (this.#queue?.delete(turn) !== true) return false
    if (this.#queue.size === 0) this.#queue = undefined
    return true
  }

  #noteIfUnused(): void {
    if (!this.isUsed) this.owner.onUnused()
  }
}
