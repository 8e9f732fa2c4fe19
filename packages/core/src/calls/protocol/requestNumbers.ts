import { isLater } from "./frames.ts"

/** The maximum number of gaps in the request numbers that are remembered. Requests in older gaps count as received. */
const maxGaps = 64

/** The gaps are forgotten after this many requests, long before their numbers are used again. */
const gapLifetime = 2 ** 20

/** The numbers of the requests that a server has received from one caller. They rise by one, so a gap is a request that was lost. */
export class RequestNumbers {
  /** The highest number that was received or skipped. */
  last: number
  /** The ranges of request numbers that never arrived. `from` is exclusive, and `to` is inclusive. */
  readonly #gaps: Array<{ readonly from: number; readonly to: number }> = []
  #requestsSinceGap = 0

  /**
   * `first` is the number in the first frame from this caller. It can have any value, because the caller may have
   * called an earlier run of this server.
   */
  constructor(first: number) {
    this.last = (first - gapLifetime) >>> 0
  }

  /**
   * Records that a request has arrived. Returns `false` if it is late, in which case it must not run, because its
   * caller may have sent it again.
   */
  receive(number: number): boolean {
    if (!isLater(number, this.last)) return false
    this.skipTo((number - 1) >>> 0)
    this.last = number
    if (this.#gaps.length > 0 && ++this.#requestsSinceGap > gapLifetime) this.#gaps.length = 0
    return true
  }

  /** Records all requests up to this number that haven't arrived as lost, so that they never run. */
  skipTo(number: number): void {
    if (!isLater(number, this.last)) return
    if (this.#gaps.length === 0) this.#requestsSinceGap = 0
    if (this.#gaps.push({ from: this.last, to: number }) > maxGaps) this.#gaps.shift()
    this.last = number
  }

  /** Whether a request has certainly not run, and never will. */
  isSkipped(number: number): boolean {
    return this.#gaps.some(({ from, to }) => isLater(number, from) && !isLater(number, to))
  }
}
