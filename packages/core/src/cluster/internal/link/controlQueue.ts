import { maxChannelsPerLink } from "../../../protocol/channel/sendWindow.ts"
import { frameType } from "../../../protocol/wire/frames.ts"
import { encodeLinkFrame, type LinkFrame } from "../../../protocol/wire/linkFrames.ts"

/**
 * The maximum number of unsent control frames. A peer that requests more without reading the replies loses its link. A
 * healthy peer can be owed CREDIT and DRAINED for each of its channels at the same moment.
 */
const maxControl = 4 * maxChannelsPerLink

/**
 * Once this many control frames are unsent, a new META frame replaces one at the end of the queue. Otherwise, an app
 * that changes its metadata very often could exceed `maxControl`.
 */
const manyControl = 256

/** The control frames that a link hasn't written yet. They go ahead of its messages, and their number is bounded. */
export class ControlQueue {
  readonly #onViolation: (reason: string) => void
  #frames: Array<Uint8Array> = []
  #hasMeta = false
  #isOverrun = false

  /** `onViolation` is called if the peer makes the queue grow by not reading. */
  constructor(onViolation: (reason: string) => void) {
    this.#onViolation = onViolation
  }

  get isEmpty(): boolean {
    return this.#frames.length === 0
  }

  /** Whether the first META frame has been queued. No other frame may precede it. */
  get hasMeta(): boolean {
    return this.#hasMeta
  }

  /** Queues a frame, within the limits for a peer that doesn't read. */
  push(frame: LinkFrame): void {
    if (frame._tag === "Meta") this.#hasMeta = true
    if (frame._tag === "Report" && this.#frames.some((each) => each[0] === frameType.report))
      return this.#onViolation("the observer is not reading its reports")
    this.append(frame)
    if (this.#frames.length <= maxControl || this.#isOverrun) return
    this.#isOverrun = true
    this.#onViolation("the peer is not reading the replies to its requests")
  }

  /** Queues a frame without checking the limits. Use it only for a frame that the peer can't ask for. */
  append(frame: LinkFrame): void {
    this.#frames.push(encodedFrame(frame))
  }

  /** Removes a META frame at the end of the queue, if `always` is set or many frames are waiting. */
  dropLastMeta(always: boolean): void {
    const isDropping = always || this.#frames.length >= manyControl
    if (isDropping && this.#frames.at(-1)?.[0] === frameType.meta) this.#frames.pop()
  }

  /** Removes and returns all frames. */
  take(): Array<Uint8Array> {
    const frames = this.#frames
    this.#frames = []
    return frames
  }
}

const encodedForAll = new WeakMap<LinkFrame, Uint8Array>()

/** Encodes a frame. The same META or PEERS object is sent over every link, so its bytes are cached. */
const encodedFrame = (frame: LinkFrame): Uint8Array => {
  if (frame._tag !== "Meta" && frame._tag !== "Peers" && frame._tag !== "MorePeers") return encodeLinkFrame(frame)
  return encodedForAll.getOrInsertComputed(frame, encodeLinkFrame)
}
