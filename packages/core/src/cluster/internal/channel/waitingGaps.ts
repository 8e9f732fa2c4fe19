import type { MessageGap } from "../types/messageGap.ts"

interface PlacedGap {
  /** The number of the channel's messages that precede the gap. */
  readonly at: number
  readonly gap: MessageGap
  /** Whether the app has yet to hear of the gap at all. */
  isHeld: boolean
}

/**
 * How long a gap waits for a reader that takes no message, in milliseconds. It is then reported early, and again in its
 * place, because that reader may never go on.
 */
const maxStall = 5_000

/**
 * The places of the gaps among a channel's unread messages. An app reloads its data at a gap, so older messages have to come
 * first, or they would overwrite the result.
 */
export class WaitingGaps {
  #gaps: Array<PlacedGap> = []
  /** The reader's position at the last check, and since when it has been there. */
  #progress: { readonly position: number; readonly at: number } | undefined
  readonly #report: (gap: MessageGap) => void

  constructor(report: (gap: MessageGap) => void) {
    this.#report = report
  }

  get isEmpty(): boolean {
    return this.#gaps.length === 0
  }

  /** Adds a gap. Only the first and the last of a member are kept, so that a link that keeps breaking fills no memory. */
  add(at: number, gap: MessageGap, isHeld: boolean): void {
    const [, last] = this.#gaps.filter((placed) => placed.gap.member === gap.member)
    const since = Math.min(gap.since, last?.gap.since ?? Infinity)
    this.#gaps = this.#gaps.filter((placed) => placed !== last)
    this.#gaps.push({ at, gap: { ...gap, since }, isHeld: isHeld || last?.isHeld === true })
  }

  /** Reports the gaps that a reader has reached, once it has finished this many messages. */
  pass(position: number): void {
    while ((this.#gaps[0]?.at ?? Infinity) <= position) this.#report((this.#gaps.shift() as PlacedGap).gap)
  }

  /** Reports the held gaps now. They keep their places. */
  release(): void {
    for (const placed of this.#gaps.filter(({ isHeld }) => isHeld)) {
      placed.isHeld = false
      this.#report(placed.gap)
    }
  }

  /** Releases the held gaps if the reader has stalled. Call it regularly. */
  check(position: number, now: number): void {
    if (this.isEmpty) this.#progress = undefined
    else if (this.#progress?.position !== position) this.#progress = { position, at: now }
    else if (now - this.#progress.at >= maxStall) this.release()
  }
}
