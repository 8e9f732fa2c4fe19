/**
 * Connects the values on one node to the cluster. The node publishes the keys that it changes, and forgets those that the others
 * publish. Whenever it can't know which keys have changed, it forgets them all, which is why messages that arrive at most once
 * are enough.
 */
import { ChannelError, NotConnected } from "@gc/core/ChannelError"
import { Cluster, type OptionInvalid } from "@gc/core/Cluster"
import type { ClusterEvent } from "@gc/core/ClusterEvent"
import * as Topics from "@gc/core/Topics"
import { beforeLeaving } from "@gc/core/unstable/Node"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Latch from "effect/Latch"
import * as Schema from "effect/Schema"
import type * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import type { ClusterCache, Options } from "../ClusterCache.ts"
import { type Invalidation, makeLocalCache } from "./localCache.ts"
import { readLimits, refuseKey } from "./options.ts"

/** The set of topics that all caches share, so that a cache can have the same name as a set of the app. */
const topicsName = "gc.cache"

/** An invalidation, with a random ID of the cache that has sent it. A node's name wouldn't do, as it can open a name twice. */
const Message = Schema.Struct({ key: Schema.NullOr(Schema.String), isInDoubt: Schema.Boolean, sender: Schema.String })

const all: Invalidation = { key: null, isInDoubt: false }
const allInDoubt: Invalidation = { key: null, isInDoubt: true }

/**
 * A member that has gone may not have published its last write. One that joins may replace a writer that stopped while this node
 * couldn't hear it.
 */
const afterEvent: Partial<Record<ClusterEvent["_tag"], Invalidation>> = { Up: all, Down: allInDoubt, Left: allInDoubt }

export const makeCache = Effect.fnUntraced(function* <Key extends string, A, E, R>(
  name: string,
  options: Options<Key, A, E, R>
): Effect.fn.Return<ClusterCache<Key, A, E>, ChannelError | OptionInvalid, Cluster | Scope.Scope | R> {
  const { capacity, maxAge } = yield* readLimits(name, options)
  const cluster = yield* Cluster
  const topics = yield* Topics.make(topicsName, Message)
  const local = yield* makeLocalCache(name, options.lookup, capacity, maxAge)
  const sender = crypto.randomUUID()
  const idle = Latch.makeUnsafe(true)
  let changes = 0
  let isClosed = false

  const close = Effect.suspend(() => {
    isClosed = true
    return local.stop
  })

  /** Applies the invalidations that a stream causes, until the scope closes or the node has left. */
  const follow = <X>(events: Stream.Stream<X>, invalidationOf: (event: X) => Invalidation | undefined) => {
    const apply = (event: X): Effect.Effect<void> => {
      const invalidation = invalidationOf(event)
      return invalidation === undefined ? Effect.void : local.forget(invalidation)
    }
    return Effect.forkScoped(Effect.ensuring(Stream.runForEach(events, apply), close), { startImmediately: true })
  }

  yield* follow(yield* topics.subscribe(name), (event) => {
    if (event._tag === "Gap") return allInDoubt
    return event.message.sender === sender ? undefined : event.message
  })
  yield* follow(cluster.events, ({ _tag }) => afterEvent[_tag])
  yield* beforeLeaving(cluster, Effect.andThen(local.stop, idle.await))

  const publish = (invalidation: Invalidation): Effect.Effect<void, ChannelError> =>
    Effect.catchReason(topics.publish(name, { ...invalidation, sender }), "ChannelError", "MessageTooLarge", () =>
      topics.publish(name, { ...invalidation, key: null, sender })
    )

  const forgetEverywhere = (invalidation: Invalidation): Effect.Effect<void, ChannelError> =>
    Effect.uninterruptible(Effect.andThen(local.forget(invalidation), publish(invalidation)))

  const expectOpen: Effect.Effect<void, ChannelError> = Effect.suspend(() => {
    if (!isClosed) return Effect.void
    const detail = `cannot change the cache ${name}, because it is closed or this node has left the cluster; finish your writes before you leave`
    return Effect.fail(new ChannelError({ channel: topicsName, node: "", reason: new NotConnected({ detail }) }))
  })

  const beginChange = Effect.map(expectOpen, () => {
    changes++
    idle.closeUnsafe()
  })

  // The write is over, so an error would only make its caller believe that it had failed.
  const warnUnpublished = Effect.logWarning(
    `the other nodes may serve an old value of the cache ${name} until its maxAge, because this node left the cluster during a change; finish your writes before you leave, or raise drainTimeout`
  )

  const endChange = (key: Key, exit: Exit.Exit<unknown, unknown>): Effect.Effect<void> =>
    forgetEverywhere({ key, isInDoubt: Exit.isFailure(exit) }).pipe(
      Effect.catch(() => warnUnpublished),
      Effect.ensuring(Effect.suspend(() => (--changes === 0 ? idle.open : Effect.void)))
    )

  return {
    name,
    get: (key) => (typeof key === "string" ? local.get(key) : refuseKey(key)),
    change: (key, write) =>
      typeof key === "string"
        ? Effect.acquireUseRelease(
            beginChange,
            () => write,
            (_, exit) => endChange(key, exit)
          )
        : refuseKey(key),
    invalidate: (key) =>
      typeof key === "string"
        ? Effect.andThen(expectOpen, forgetEverywhere({ key, isInDoubt: false }))
        : refuseKey(key),
    invalidateAll: Effect.andThen(expectOpen, forgetEverywhere(all))
  }
})
