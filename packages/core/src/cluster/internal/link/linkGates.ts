import { maxChannelsPerLink } from "../../../protocol/channel/sendWindow.ts"
import { allChannels, type FrameOf, type GateState, type LinkFrame } from "../../../protocol/wire/linkFrames.ts"

/**
 * The gates of a link, with which a reader that is about to stop holds back its senders (GC/1 section 4.7). Each end sets
 * the gates of its own channels, and obeys those of its peer.
 */
export class LinkGates {
  readonly #send: (frame: LinkFrame) => void
  /** This node's gates that aren't open, each with the number of its last GATE frame. */
  readonly #own = new Map<string, { readonly state: GateState; readonly seq: number; isAnswered: boolean }>()
  #seq = 0
  /** The peer's gates that aren't open. */
  readonly #peers = new Map<string, GateState>()
  /** The numbers of the peer's GATE frames that haven't been answered, by channel. */
  readonly #owed = new Map<string, number>()
  readonly #waiting = new Set<() => void>()

  constructor(send: (frame: LinkFrame) => void) {
    this.#send = send
  }

  /** Tells the peer the state of a gate, unless it knows that already, or too many are set. */
  announce(channel: string, state: GateState): void {
    const before = this.#own.get(channel)?.state ?? "open"
    if (before === state || (before === "open" && this.#own.size >= maxChannelsPerLink)) return
    const seq = ++this.#seq
    if (state === "open") this.#own.delete(channel)
    else this.#own.set(channel, { state, seq, isAnswered: false })
    this.#send({ _tag: "Gate", seq, state, name: channel })
  }

  /** Whether everything that the peer had accepted for this gate has arrived. */
  isAnswered(channel: string): boolean {
    return this.#own.get(channel)?.isAnswered === true
  }

  onAnswer(seq: number): void {
    for (const gate of this.#own.values()) gate.isAnswered ||= gate.seq === seq
  }

  /** Whether the app may send on a channel to the peer. */
  stateOf(channel: string): GateState {
    if (this.#peers.size === 0) return "open"
    const ofAll = this.#peers.get(allChannels)
    return ofAll === "closed" ? ofAll : (this.#peers.get(channel) ?? ofAll ?? "open")
  }

  /** Handles a GATE frame. Returns `false` if the peer has set too many gates. */
  onGate({ name, seq, state }: FrameOf<"Gate">): boolean {
    if (state === "open") {
      this.#peers.delete(name)
      this.#owed.delete(name)
    } else {
      this.#peers.set(name, state)
      this.#owed.set(name, seq)
    }
    return this.#peers.size <= maxChannelsPerLink
  }

  /** Makes all senders wait, because the peer's next frame is LEAVE. */
  pauseAll(): void {
    if (!this.#peers.has(allChannels)) this.#peers.set(allChannels, "paused")
  }

  get owesAnswers(): boolean {
    return this.#owed.size > 0
  }

  /** Answers the gates whose messages have all been written. `unsent` lists the app's channels that still have some. */
  answer(unsent: ReadonlyArray<string>): void {
    for (const [channel, seq] of this.#owed) {
      if (channel === allChannels ? unsent.length > 0 : unsent.includes(channel)) continue
      this.#owed.delete(channel)
      this.#send({ _tag: "GateAck", seq })
    }
  }

  /** Calls `retry` at the next `wake`. Returns a function that cancels this. */
  wait(retry: () => void): () => void {
    this.#waiting.add(retry)
    return () => void this.#waiting.delete(retry)
  }

  /** Lets the waiting senders try again in their order, because a gate has changed or the link has been replaced. */
  wake(): void {
    for (const retry of Array.from(this.#waiting)) if (this.#waiting.delete(retry)) retry()
  }
}
