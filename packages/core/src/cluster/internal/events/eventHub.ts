import { isReadonlyArrayNonEmpty, type NonEmptyReadonlyArray } from "effect/Array"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import type * as Pull from "effect/Pull"
import * as Stream from "effect/Stream"
import { type Ending, EventView } from "../../../protocol/node/membership/eventView.ts"
import type { MemberEvent, MemberView } from "../../../protocol/node/base/inputsAndOutputs.ts"

/**
 * The maximum number of unread events per subscriber. Beyond that, it only gets the events that bring it up to date.
 */
export const maxLag = 1_024

/** Provides the current members, from which a new or lagging subscriber is brought up to date. */
export interface MembershipSource {
  readonly live: () => ReadonlyArray<MemberView>
  readonly ending: (name: string, instance: string) => Ending | undefined
  readonly lagged: () => void
}

/** A subscriber that reads events at its own pace, without delaying others. At most 1,024 events wait for it. */
export class Subscriber {
  readonly #membership: MembershipSource
  readonly #view = new EventView()
  #buffer: Array<MemberEvent> = []
  #isBehind = true
  readonly #hasEvents = Latch.makeUnsafe()
  #follower: (() => void) | undefined
  ended = false

  constructor(membership: MembershipSource) {
    this.#membership = membership
  }

  push(event: MemberEvent): void {
    if (!this.#isBehind) {
      this.#buffer.push(event)
      if (this.#buffer.length > maxLag) {
        this.#isBehind = true
        this.#buffer = []
        this.#membership.lagged()
      }
    }
  }

  notifyFollower(): void {
    this.#follower?.()
  }

  wakeReader(): void {
    this.#hasEvents.openUnsafe()
  }

  /** Sets the callback for new events. */
  follow(follower: () => void): void {
    this.#follower = follower
  }

  /** Whether there may be events to read. */
  get ready(): boolean {
    return this.#buffer.length > 0 || this.#isBehind
  }

  readonly pull: Pull.Pull<NonEmptyReadonlyArray<MemberEvent>> = Effect.suspend(() => {
    this.#hasEvents.closeUnsafe()
    const events = this.take()
    if (isReadonlyArrayNonEmpty(events)) return Effect.succeed(events)
    if (this.ended) return Cause.done()
    return Effect.flatMap(this.#hasEvents.await, () => this.pull)
  })

  /** Removes and returns the published events, or the difference to the present state if the subscriber is too far behind. */
  take(): ReadonlyArray<MemberEvent> {
    if (this.#isBehind) {
      this.#isBehind = false
      return this.#view.catchUp(this.#membership.live(), this.#membership.ending)
    }
    const events = this.#buffer.filter((event) => this.#view.accepts(event))
    this.#buffer = []
    for (const event of events) this.#view.apply(event)
    return events
  }
}

/** Publishes the present members to each subscriber, and then every change, without gaps or repeats. */
export class EventHub {
  readonly #subscribers = new Set<Subscriber>()
  readonly #membership: MembershipSource
  #ended = false

  constructor(membership: MembershipSource) {
    this.#membership = membership
  }

  get ended(): boolean {
    return this.#ended
  }

  /**
   * Queues an event for all subscribers. Publish all events of one protocol step before you call `notify`. Otherwise, a
   * subscriber that catches up in between would see the state after the step, and then get its events again.
   */
  publish(event: MemberEvent): void {
    for (const subscriber of this.#subscribers) subscriber.push(event)
  }

  /**
   * Wakes the subscribers. Internal ones, such as calls and presence, go first, because the app may use those features
   * as soon as it sees an event.
   */
  notify(): void {
    for (const subscriber of this.#subscribers) subscriber.notifyFollower()
    for (const subscriber of this.#subscribers) subscriber.wakeReader()
  }

  /** Ends every subscription once its events are read. */
  end(): void {
    this.#ended = true
    for (const subscriber of this.#subscribers) subscriber.ended = true
    this.notify()
  }

  subscribe(): Subscriber {
    const subscriber = new Subscriber(this.#membership)
    this.#subscribers.add(subscriber)
    return subscriber
  }

  unsubscribe(subscriber: Subscriber): void {
    this.#subscribers.delete(subscriber)
  }

  readonly #subscription = Stream.fromPull(
    Effect.map(
      Effect.acquireRelease(
        Effect.sync(() => this.subscribe()),
        (subscriber) => Effect.sync(() => this.unsubscribe(subscriber))
      ),
      (subscriber) => subscriber.pull
    )
  ).pipe(Stream.scoped)

  readonly events: Stream.Stream<MemberEvent> = Stream.suspend(() => (this.#ended ? Stream.empty : this.#subscription))
}
