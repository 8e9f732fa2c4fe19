import { frameCost } from "../../../protocol/channel/sendWindow.ts"
import type { Message } from "../types/channel.ts"
import type { CreditSource } from "../link/incomingChannels.ts"

/** Consecutive unread messages from one sender, and the total credit to release for them. */
export interface Run {
  readonly origin: CreditSource
  cost: number
}

/** Messages that a reader uses without copying them, and the credit to release when it has finished. */
export interface Lent {
  readonly messages: ReadonlyArray<Message<Uint8Array>>
  readonly runs: ReadonlyArray<Run>
}

/** Credit is released once this many bytes have been read, even if more messages from the same sender follow. */
const minRelease = 64 * 1024

/** Borrowed messages that are read one by one. The memory of each can be reused once it is read. */
export class LentQueue {
  readonly #messages: ReadonlyArray<Message<Uint8Array>>
  readonly #runs: ReadonlyArray<Run>
  #at = 0
  #run = 0
  /** The total cost of the messages that have been read, but whose credit hasn't been released yet. */
  #read = 0

  constructor({ messages, runs }: Lent) {
    this.#messages = messages
    this.#runs = runs
  }

  /** Passes the next message to `read`, which must not keep its bytes. The queue must not be empty. */
  next<A>(read: (message: Message<Uint8Array>) => A): A {
    const message = this.#messages[this.#at++] as Message<Uint8Array>
    const run = this.#runs[this.#run] as Run
    const cost = message.message.length + frameCost
    this.#read += cost
    run.cost -= cost
    try {
      return read(message)
    } finally {
      // If `read` has closed the channel, `drop` has already released the credit.
      if (this.#read > 0 && (run.cost === 0 || this.#read >= minRelease)) this.#release(run)
    }
  }

  /** The number of unread messages. */
  get count(): number {
    return this.#messages.length - this.#at
  }

  /** The credit of the unread messages. */
  get runs(): ReadonlyArray<Run> {
    return this.#runs.slice(this.#run)
  }

  /** Drops the unread messages. */
  drop(): void {
    for (const run of this.runs) {
      this.#read += run.cost
      run.cost = 0
      this.#release(run)
    }
  }

  #release({ cost, origin }: Run): void {
    const read = this.#read
    this.#read = 0
    if (cost === 0) this.#run++
    origin.release(read, true)
  }
}
