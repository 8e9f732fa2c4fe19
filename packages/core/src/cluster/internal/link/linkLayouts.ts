import { noLayout } from "../../../protocol/channel/layouts.ts"
import { maxChannelsPerLink } from "../../../protocol/channel/sendWindow.ts"
import { encodeLinkFrame } from "../../../protocol/wire/linkFrames.ts"
import type { OutboundFrame } from "../../../transport/Transport.ts"

/**
 * Tracks which binary layout each end of a link can decode on each typed channel. Messages are only sent in the compact
 * format if the receiver has announced the sender's layout, and as JSON otherwise (GC/1 section 4.6).
 */
export class LinkLayouts {
  /** The number of the binary layout that the peer can decode, by channel name. */
  readonly #received = new Map<string, number>()
  /** The channels for which this node has announced a layout to the peer. */
  readonly #announced = new Set<string>()
  /** The layout numbers that still have to be announced, by channel name. */
  readonly #unsent = new Map<string, number>()

  /** Whether the peer has announced that it can decode the compact format with this layout number on a channel. */
  reads(channel: string, layout: number): boolean {
    return this.#received.get(channel) === layout
  }

  /** Records a LAYOUT frame from the peer. Returns `false` if the peer has announced layouts for too many channels. */
  onLayout(channel: string, layout: number): boolean {
    if (layout === noLayout) this.#received.delete(channel)
    else this.#received.set(channel, layout)
    return this.#received.size <= maxChannelsPerLink
  }

  /**
   * Queues a LAYOUT frame that tells the peer what this node can decode on a channel. Does nothing beyond
   * `maxChannelsPerLink` channels.
   */
  announce(channel: string, layout: number): void {
    const isNew = !this.#announced.has(channel)
    if (isNew && (layout === noLayout || this.#announced.size >= maxChannelsPerLink)) return
    this.#announced.add(channel)
    this.#unsent.set(channel, layout)
  }

  /** Whether there are frames to send. */
  get ready(): boolean {
    return this.#unsent.size > 0
  }

  /** Adds the LAYOUT frames to a batch. */
  fill(batch: Array<OutboundFrame>): void {
    for (const [channel, layout] of this.#unsent) {
      batch.push(encodeLinkFrame({ _tag: "Layout", layout, name: channel }))
      if (layout === noLayout) this.#announced.delete(channel)
    }
    this.#unsent.clear()
  }
}
