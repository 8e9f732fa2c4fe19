/**
 * Reads the frames of an extension whose callbacks may be slow.
 *
 * Frames have to wait during the node's breaks, or a backlog would get the node declared down. Everything else that the extension
 * hears then waits behind them, so that it still gets a member's last frames before its `Left`.
 */
import type { NodeName } from "../../../nodes/NodeName.ts"
import type { Message } from "../types/channel.ts"
import type { Reading } from "./privateParts.ts"

/** If more actions than this are waiting, the frames before them are read without a break. */
const maxWaiting = 10_000

export class OrderedReading {
  readonly #reading: Reading
  readonly #onFrame: (from: NodeName, frame: Uint8Array) => void
  /** Each action runs once that number of frames has been read. */
  readonly #waiting: Array<{ readonly after: number; readonly action: () => void }> = []
  #state: "unstarted" | "idle" | "reading" | "stopped" = "unstarted"

  constructor(reading: Reading, onFrame: (from: NodeName, frame: Uint8Array) => void) {
    this.#reading = reading
    this.#onFrame = onFrame
  }

  /** Runs an action after the frames that have arrived. Before the start, it goes ahead of them. */
  inOrder(action: () => void): void {
    this.#waiting.push({ after: this.#state === "unstarted" ? 0 : this.#reading.mailbox.arrived, action })
    this.#read()
  }

  /** `catchUp` passes on the member events that came before a frame. */
  start(catchUp: () => void): void {
    if (this.#state !== "unstarted") return
    this.#state = "idle"
    this.#reading.mailbox.listener = () => {
      catchUp()
      this.#read()
    }
    this.#read()
  }

  stop(): void {
    this.#state = "stopped"
  }

  readonly #read = (): void => {
    if (this.#state !== "idle") return
    this.#state = "reading"
    while (this.#state === "reading" && this.#readNext());
    if (this.#state === "reading") this.#state = "idle"
  }

  /** Returns whether there may be more to do now. */
  #readNext(): boolean {
    const { breaks, mailbox } = this.#reading
    const [first] = this.#waiting
    if (first !== undefined && first.after <= mailbox.arrived - mailbox.backlog) {
      this.#waiting.shift()
      first.action()
      return true
    }
    if (mailbox.hasBacklog && this.#waiting.length <= maxWaiting && breaks.isDue()) {
      breaks.after(this.#read)
      return false
    }
    return mailbox.next(this.#pass) === true
  }

  readonly #pass = ({ from, message }: Message<Uint8Array>): true => {
    this.#onFrame(from, message)
    return true
  }
}
