/** The holder's side of a registry: the keys that this node holds, and the calls that are running on them. */
import { PresenceError } from "@gc/core/Presence"
import type { Served } from "@gc/core/unstable/Calls"
import type { OpenPresence } from "@gc/core/unstable/Features"
import * as Effect from "effect/Effect"
import { type Head, refusal } from "./wire.ts"

/** Why a hold has ended: by its owner, by a newer hold, or because its registry has closed or its node is leaving. */
export type HoldEnd = "released" | "replaced" | "closed"

/** Runs a call. The handlers have to start in the order of these calls. `input` is only valid until it returns. */
export type Accept = (call: Served, input: Uint8Array, id: string, wantsResult: boolean) => void

/** The latest call of one caller that has started on a hold. */
interface Started {
  readonly node: string
  readonly session: string
  number: number
}

const none: ReadonlyArray<Started> = []

export class Hold {
  /** Why the hold has ended, once it has. */
  endedBy: HoldEnd | undefined
  readonly #accept: Accept
  readonly #onEnd: (why: HoldEnd) => void
  /** A node has many holds with few callers each, and an array needs less memory than a map. */
  #started: ReadonlyArray<Started> = none
  #running: Set<Served> | undefined
  /** It is set while the hold refuses new calls, and ends after those that are running. */
  #retiring: { readonly why: HoldEnd; readonly waiters: Array<() => void> } | undefined

  constructor(accept: Accept, onEnd: (why: HoldEnd) => void) {
    this.#accept = accept
    this.#onEnd = onEnd
  }

  /** Ends the hold, and cancels its calls. */
  end(why: HoldEnd): void {
    if (this.endedBy !== undefined) return
    this.endedBy = why
    this.#onEnd(why)
    for (const call of this.#running ?? []) call.stop("stopped")
    for (const resume of this.#retiring?.waiters ?? []) resume()
  }

  /** Refuses new calls from now on, and ends the hold after the others. The returned effect waits for that. */
  retire(why: HoldEnd): Effect.Effect<void> {
    const { waiters } = (this.#retiring ??= { why, waiters: [] })
    this.#endIfRetired()
    if (this.endedBy !== undefined) return Effect.void
    return Effect.callback((resume) => {
      if (this.endedBy === undefined) waiters.push(() => resume(Effect.void))
      else resume(Effect.void)
    })
  }

  receive(call: Served, [, session, number, after, wantsResult]: Head, input: Uint8Array, isGone: IsGone): void {
    if (this.#retiring !== undefined) return refuse(call, refusal.ended)
    const started = this.#startedOf(call.from, session, isGone)
    if (started.number < after) return refuse(call, refusal.early)
    started.number = Math.max(started.number, number)
    const running = (this.#running ??= new Set()).add(call)
    call.onEnded = () => {
      if (running.delete(call) && running.size === 0) this.#running = undefined
      this.#endIfRetired()
    }
    this.#accept(call, input, `${session}-${number}`, wantsResult === true)
  }

  #startedOf(node: string, session: string, isGone: IsGone): Started {
    for (const known of this.#started) if (known.session === session && known.node === node) return known
    const started = { node, session, number: 0 }
    this.#started = this.#started.filter((other) => other.node !== node && !isGone(other.node)).concat(started)
    return started
  }

  #endIfRetired(): void {
    if (this.#retiring !== undefined && this.#running === undefined) this.end(this.#retiring.why)
  }
}

type IsGone = (node: string) => boolean

const refuse = (call: Served, why: number): void => {
  call.outcome = "uncounted"
  call.answer(why, "")
}

export class Holds {
  readonly #holds = new Map<string, Hold>()
  readonly #publications: OpenPresence<number>["publications"]
  readonly #isGone: IsGone
  #isClosed = false

  constructor(publications: OpenPresence<number>["publications"], isGone: IsGone) {
    this.#publications = publications
    this.#isGone = isGone
  }

  /** Holds a valid key. Returns `undefined` if there is no room for it. */
  add(key: string, rank: number, accept: Accept, onEnd: (why: HoldEnd) => void): Hold | undefined {
    const entry = this.#isClosed ? undefined : this.#publications.begin(undefined, key, rank)
    // A connection can arrive while its node is leaving. It has to move on like the others, which is no error.
    if (entry === undefined || entry instanceof PresenceError) {
      const late = new Hold(accept, onEnd)
      late.end("closed")
      return late
    }
    if (this.#publications.refusalOf(entry) !== undefined) {
      this.#publications.end(entry)
      return undefined
    }
    const hold: Hold = new Hold(accept, (why) => {
      if (this.#holds.get(key) === hold) this.#holds.delete(key)
      this.#publications.end(entry)
      onEnd(why)
    })
    const older = this.#holds.get(key)
    this.#holds.set(key, hold)
    older?.end("replaced")
    return hold
  }

  get(key: string): Hold | undefined {
    return this.#holds.get(key)
  }

  receive(call: Served, head: Head, input: Uint8Array): void {
    const hold = this.#holds.get(head[0])
    if (hold === undefined) refuse(call, refusal.ended)
    else hold.receive(call, head, input, this.#isGone)
  }

  /** Ends each hold as soon as its calls have finished. The returned effect waits for all of them. */
  retire(): Effect.Effect<void> {
    this.#isClosed = true
    return Effect.all(
      Array.from(this.#holds.values(), (hold) => hold.retire("closed")),
      { discard: true }
    )
  }

  close(): void {
    this.#isClosed = true
    for (const hold of this.#holds.values()) hold.end("closed")
  }
}
