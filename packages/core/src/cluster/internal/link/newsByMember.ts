import { isArrayNonEmpty, type NonEmptyReadonlyArray } from "effect/Array"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import type * as Pull from "effect/Pull"
import * as Stream from "effect/Stream"
import type { NodeName } from "../../../nodes/NodeName.ts"

/**
 * A subscriber and its unread updates. It keeps one per member, so its memory is bounded by the size of the cluster.
 */
class Subscriber<A> {
  readonly unread = new Map<string, A>()
  readonly arrived = Latch.makeUnsafe()
  ended = false

  readonly pull: Pull.Pull<NonEmptyReadonlyArray<A>> = Effect.suspend(() => {
    this.arrived.closeUnsafe()
    const news = [...this.unread.values()]
    this.unread.clear()
    if (isArrayNonEmpty(news)) return Effect.succeed(news)
    return this.ended ? Cause.done() : Effect.flatMap(this.arrived.await, () => this.pull)
  })
}

/** Publishes updates about members. If a subscriber hasn't read a member's previous update yet, the two are merged. */
export class NewsByMember<A> {
  readonly #merge: (unread: A, latest: A) => A
  readonly #subscribers = new Set<Subscriber<A>>()
  #ended = false

  constructor(merge: (unread: A, latest: A) => A) {
    this.#merge = merge
  }

  publish(member: NodeName, news: A): void {
    for (const { arrived, unread } of this.#subscribers) {
      const before = unread.get(member)
      unread.set(member, before === undefined ? news : this.#merge(before, news))
      arrived.openUnsafe()
    }
  }

  /** Ends all subscriptions, each after its remaining updates have been read. */
  end(): void {
    this.#ended = true
    for (const subscriber of this.#subscribers) {
      subscriber.ended = true
      subscriber.arrived.openUnsafe()
    }
  }

  readonly stream: Stream.Stream<A> = Stream.suspend(() => (this.#ended ? Stream.empty : this.#subscription))

  readonly #subscription = Stream.fromPull(
    Effect.map(
      Effect.acquireRelease(
        Effect.sync(() => {
          const subscriber = new Subscriber<A>()
          this.#subscribers.add(subscriber)
          return subscriber
        }),
        (subscriber) => Effect.sync(() => this.#subscribers.delete(subscriber))
      ),
      (subscriber) => subscriber.pull
    )
  ).pipe(Stream.scoped)
}
