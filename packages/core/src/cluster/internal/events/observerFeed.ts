import { encodeLinkFrame } from "../../../protocol/wire/linkFrames.ts"
import type { MemberEvent } from "../../../protocol/node/base/inputsAndOutputs.ts"
import { encodeObservation, type Observation } from "../../../protocol/node/membership/observation.ts"
import type { OutboundFrame } from "../../../transport/Transport.ts"
import type { EventHub, Subscriber } from "./eventHub.ts"

/** The size at which a batch of frames for the transport is full, in bytes. */
const batchBytes = 64 * 1024

const frameOf = (observation: Observation): Uint8Array =>
  encodeLinkFrame({ _tag: "Event", body: encodeObservation(observation) })

/**
 * The EVENT frames for an observer: the present members, `Synced`, and then every change. Frames are encoded when they are sent; until then
 * an observer needs no more memory than any subscriber.
 */
export class ObserverFeed {
  readonly #subscriber: Subscriber
  readonly #unsubscribe: () => void
  #events: ReadonlyArray<MemberEvent>
  #next = 0
  #synced = false

  constructor(hub: EventHub, onEvents: () => void) {
    this.#subscriber = hub.subscribe()
    this.#subscriber.follow(onEvents)
    this.#unsubscribe = () => hub.unsubscribe(this.#subscriber)
    this.#events = this.#subscriber.take()
  }

  /** Whether there are frames to send. */
  get ready(): boolean {
    return this.#next < this.#events.length || !this.#synced || this.#subscriber.ready
  }

  /** Adds frames to a batch. */
  fill(batch: Array<OutboundFrame>): void {
    let bytes = 0
    while (bytes < batchBytes) {
      const observation = this.#observation()
      if (observation === undefined) return
      const frame = frameOf(observation)
      bytes += frame.length
      batch.push(frame)
    }
  }

  #observation(): Observation | undefined {
    const event = this.#events[this.#next]
    if (event !== undefined) {
      this.#next++
      return event
    }
    if (!this.#synced) {
      this.#synced = true
      return { _tag: "Synced" }
    }
    this.#events = this.#subscriber.take()
    this.#next = 1
    return this.#events[0]
  }

  /** Ends the subscription. */
  close(): void {
    this.#unsubscribe()
  }
}
