import * as Effect from "effect/Effect"
import type { Message } from "../../Channel.ts"
import type { Exchange } from "../../protocol/topics/exchange.ts"
import { limits } from "../../protocol/topics/limits.ts"
import type { Mailbox, NodeHandle } from "../nodeHandle.ts"

/**
 * Passes the frames of one name to its exchange, and lets the event loop turn whenever the exchange pauses. The frames that follow
 * stay in the mailbox meanwhile, so the credit of the channel bounds them, and their publishers slow down.
 */
export class Receiving {
  readonly #handle: NodeHandle
  readonly #exchange: Exchange
  readonly #mailbox: Mailbox
  readonly #receive: (from: string, frame: Uint8Array) => void
  /** A frame of this node to itself that waits for its turn. */
  #own: Uint8Array | undefined
  /** Resumes the sender of that frame, who sends no other before. */
  #onOwnHandled: (() => void) | undefined
  #isAwaitingTurn = false
  /** Whether listeners are running. What they cause to arrive has to wait until they have returned. */
  #isReading = false

  constructor(
    handle: NodeHandle,
    exchange: Exchange,
    mailbox: Mailbox,
    receive: (from: string, frame: Uint8Array) => void
  ) {
    this.#handle = handle
    this.#exchange = exchange
    this.#mailbox = mailbox
    this.#receive = receive
  }

  /** Handles the waiting frames, until the exchange pauses. With `isNewTurn`, a paused exchange continues first. */
  read(isNewTurn = false): void {
    if (this.#isReading) return
    this.#isReading = true
    try {
      if (isNewTurn) this.#exchange.onTurn()
      while (!this.#exchange.isPaused && this.#readNext());
    } finally {
      this.#isReading = false
    }
    // Most names have little to repeat, and need no turn in which to start counting again.
    if (this.#isAwaitingTurn || this.#exchange.repeatedBytes < limits.turnBytes / 8) return
    this.#isAwaitingTurn = true
    this.#handle.fork(Effect.map(Effect.yieldNow, this.#onTurn))
  }

  /** Handles a frame of this node to itself. */
  fromSelf(frame: Uint8Array): Effect.Effect<void> {
    return Effect.callback((resume) => {
      this.#own = frame
      this.#onOwnHandled = () => resume(Effect.void)
      this.read()
    })
  }

  /** Delivers everything that has arrived, however long that takes. */
  finish(): void {
    while (this.#exchange.isPaused && !this.#isReading) this.read(true)
  }

  readonly #onTurn = (): void => {
    this.#isAwaitingTurn = false
    this.read(true)
  }

  /** Returns `false` if there was nothing to do. */
  #readNext(): boolean {
    const own = this.#own
    const onHandled = this.#onOwnHandled
    if (onHandled === undefined) return this.#mailbox.next(this.#onFrame) === true
    this.#own = undefined
    if (own !== undefined) this.#receive(this.#handle.self.name, own)
    else {
      this.#onOwnHandled = undefined
      onHandled()
    }
    return true
  }

  readonly #onFrame = ({ from, message }: Message<Uint8Array>): true => {
    this.#receive(from, message)
    return true
  }
}
