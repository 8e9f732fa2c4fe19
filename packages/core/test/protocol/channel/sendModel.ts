import { type DataFrames, frameCost, type Outgoing, SendWindow } from "../../../src/protocol/channel/sendWindow.ts"

/** A piece of a message, and the messages that are complete with it. */
export interface Chunk {
  readonly bytes: Uint8Array
  readonly more: boolean
  readonly completes: Outgoing | undefined
}

/** The credit that messages cost if each takes one frame. */
export const costOf = (messages: ReadonlyArray<Uint8Array>): number =>
  messages.reduce((cost, { length }) => cost + length + frameCost, 0)

export const outgoingOf = (...messages: ReadonlyArray<Uint8Array>): Outgoing => ({ messages, cost: costOf(messages) })

export const outgoing = (...sizes: ReadonlyArray<number>): Outgoing =>
  outgoingOf(...sizes.map((size) => new Uint8Array(size)))

/** A window from which tests take one frame at a time. */
export class Sender extends SendWindow<Outgoing> {
  readonly #completed: Array<Outgoing>

  constructor() {
    const completed: Array<Outgoing> = []
    super(7, (sent) => completed.push(sent))
    this.#completed = completed
  }

  next(): Chunk | undefined {
    const frames: Array<DataFrames | Uint8Array> = []
    if (this.fill(frames, 1) === 0) return undefined
    const [frame] = frames
    if (frames.length !== 1 || frame === undefined || frame instanceof Uint8Array || frame.length !== 2) {
      throw new Error("more than one frame")
    }
    return { bytes: frame[1], more: frame[0][3] === 1, completes: this.#completed.shift() }
  }
}
