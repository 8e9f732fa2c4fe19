/**
 * Judges the numbers that each process broadcasts on a channel and with socket.io. Once a process has heard a sender, it has to hear each
 * of its later numbers once and in order.
 */
import { type BroadcastDeed, type Build, directions, type Id, media, type Medium } from "./history.ts"

interface Process {
  readonly id: Id
  readonly build: Build
  /** The processes that had ended when it was told to leave. Until then, it is `undefined`. */
  readonly outlived?: ReadonlySet<object>
}

/** What one process has broadcast on one medium. */
interface Series {
  sent: number
  /** The last number that each receiver has heard. */
  readonly heard: Map<Process, number>
}

/** The counts that have to be above 0. */
export const requiredBroadcasts: ReadonlyArray<string> = media.flatMap((medium) =>
  directions.map((direction) => `${medium}: broadcasts from ${direction}`)
)

export class Broadcasts {
  readonly #all: Record<Medium, Map<Process, Series>> = { channel: new Map(), "socket.io": new Map() }
  readonly #count: (what: string) => void

  constructor(count: (what: string) => void) {
    this.#count = count
  }

  /** The last numbers that are missing at a process which has outlived their sender, or is still running. */
  get unheard(): ReadonlyArray<string> {
    return media.flatMap((medium) =>
      [...this.#all[medium]].flatMap(([sender, { heard, sent }]) =>
        [...heard]
          .filter(([{ outlived }, n]) => n < sent && (outlived?.has(sender) ?? true))
          .map(([{ id }]) => `${medium}: ${id} never heard ${sent} of ${sender.id}`)
      )
    )
  }

  /** The senders among these processes that the others have not heard yet. */
  strangers(processes: ReadonlyArray<Process>): ReadonlyArray<string> {
    return media.flatMap((medium) =>
      processes.flatMap((sender) =>
        processes
          .filter((receiver) => receiver !== sender && !this.#seriesOf(medium, sender).heard.has(receiver))
          .map(({ id }) => `${medium}: ${id} has heard nothing of ${sender.id}`)
      )
    )
  }

  /** Returns the violation that a deed shows, if any. */
  read(self: Process, sender: Process, { is, medium, n }: BroadcastDeed): string | undefined {
    const series = this.#seriesOf(medium, sender)
    if (is === "broadcasting") {
      series.sent = n
      return undefined
    }
    const last = series.heard.get(self)
    series.heard.set(self, n)
    if (sender.build !== self.build) this.#count(`${medium}: broadcasts from ${sender.build} to ${self.build}`)
    const isRight = n <= series.sent && (last === undefined || n === last + 1)
    return isRight
      ? undefined
      : `${medium}: ${self.id} heard ${n} of ${sender.id} after ${last}, of ${series.sent} sent`
  }

  #seriesOf(medium: Medium, sender: Process): Series {
    const series = this.#all[medium].get(sender) ?? { sent: 0, heard: new Map() }
    this.#all[medium].set(sender, series)
    return series
  }
}
