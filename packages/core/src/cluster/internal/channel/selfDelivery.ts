/**
 * The messages that a node sends to itself. They follow the rules of a link: they keep their order, and their senders wait
 * while a channel's unread messages exceed the initial credit.
 *
 * A waiting sender only resumes in a later microtask. Credit returns while a reader is taking its messages, and a message
 * that was delivered at that moment would overtake them.
 */
import * as Effect from "effect/Effect"
import { initialWindow } from "../../../protocol/channel/sendWindow.ts"
import { soon } from "../../../safeguards/internal/soon.ts"
import type { CreditSource } from "../link/incomingChannels.ts"

/** Puts messages into the mailbox of their channel, and wakes its readers. */
type Deliver = (origin: CreditSource) => void

interface Waiting {
  readonly cost: number
  readonly deliver: Deliver
  readonly resume: (result: Effect.Effect<void>) => void
}

/** Up to this many channels keep their window while it is idle, which saves making one for each message. */
const keptWindows = 16

/** The flow control of one channel, which all of its senders on this node share. */
class Window implements CreditSource {
  /** The cost of the unread messages, in bytes of credit. */
  #held = 0
  waiting: Set<Waiting> | undefined
  readonly #onIdle: () => void

  constructor(onIdle: () => void) {
    this.#onIdle = onIdle
  }

  get hasRoom(): boolean {
    return this.#held < initialWindow && this.waiting === undefined
  }

  get isHeldUp(): boolean {
    return !this.hasRoom
  }

  deliver(cost: number, deliver: Deliver): void {
    this.#held += cost
    deliver(this)
  }

  release(cost: number): void {
    this.#held -= cost
    if (this.waiting !== undefined) soon(() => this.#resumeSenders())
    else if (this.#held === 0) this.#onIdle()
  }

  #resumeSenders(): void {
    const { waiting } = this
    if (waiting === undefined) return
    const served: Array<Waiting> = []
    for (const each of waiting) {
      if (this.#held >= initialWindow) break
      waiting.delete(each)
      served.push(each)
      this.deliver(each.cost, each.deliver)
    }
    if (waiting.size === 0) this.waiting = undefined
    if (this.hasRoom) this.release(0)
    // A sender continues synchronously. If it joined the queue while that is being served, it would never yield.
    for (const { resume } of served) resume(Effect.void)
  }
}

export class SelfDelivery {
  readonly #windows = new Map<string, Window>()

  /** Delivers messages now if there is room, and otherwise returns an effect that waits for it. */
  send(channel: string, cost: number, deliver: Deliver): Effect.Effect<void> {
    if (cost === 0) return Effect.void
    const window = this.#windowOf(channel)
    if (!window.hasRoom) return this.#wait(channel, cost, deliver)
    window.deliver(cost, deliver)
    return Effect.void
  }

  #wait(channel: string, cost: number, deliver: Deliver): Effect.Effect<void> {
    return Effect.callback<void>((resume) => {
      // The fiber may have yielded since its check.
      const window = this.#windows.get(channel)
      if (window?.hasRoom !== false) return resume(this.send(channel, cost, deliver))
      const sender = { cost, deliver, resume }
      const waiting = (window.waiting ??= new Set()).add(sender)
      return Effect.sync(() => void waiting.delete(sender))
    })
  }

  #windowOf(channel: string): Window {
    const known = this.#windows.get(channel)
    if (known !== undefined) return known
    const window = new Window(() => void (this.#windows.size > keptWindows && this.#windows.delete(channel)))
    this.#windows.set(channel, window)
    return window
  }
}
