/**
 * Puts a cache together. `localCache.ts` has its values, and `leases.ts` explains why no node answers with an old one once a write
 * has returned. This file keeps count of the writes in progress, for which a node that leaves has to wait.
 */
import { ChannelError, NotConnected } from "@gc/core/ChannelError"
import { Cluster, type OptionInvalid } from "@gc/core/Cluster"
import { beforeLeaving } from "@gc/core/unstable/Node"
import { afterCommit } from "@gc/core/unstable/Transactions"
import * as Deferred from "effect/Deferred"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Latch from "effect/Latch"
import type * as Scope from "effect/Scope"
import type { ClusterCache, Options } from "../ClusterCache.ts"
import { CacheMetrics } from "./cacheMetrics.ts"
import { cacheNodeOf } from "./cacheNode.ts"
import { committed, inDoubt, type Invalidation, readKeys } from "./keys.ts"
import { LocalCache } from "./localCache.ts"
import { invalidKey, readLimits } from "./options.ts"

export const makeCache = Effect.fnUntraced(function* <Key extends string, A, E, R>(
  name: string,
  options: Options<Key, A, E, R>
): Effect.fn.Return<ClusterCache<Key, A, E>, ChannelError | OptionInvalid, Cluster | Scope.Scope | R> {
  const { capacity, maxAge } = yield* readLimits(name, options)
  const cluster = yield* Cluster
  const node = yield* cacheNodeOf(cluster)
  const { extension } = node
  const metrics = new CacheMetrics(extension, name)
  const { counts } = metrics
  const local = new LocalCache<A, E, R>({
    name,
    extension,
    capacity,
    maxAge: Duration.toMillis(maxAge),
    lookup: options.lookup as (key: string) => Effect.Effect<A, E, R>,
    services: yield* Effect.context<R>(),
    isTrusted: (wall) => node.isTrusted(wall),
    resumedAt: () => node.resumedAt(),
    counts
  })
  const idle = Latch.makeUnsafe(true)
  let writes = 0
  let isClosed = false

  const onTick = (): void => {
    local.recheck()
    metrics.report()
  }

  const open = Effect.sync(() => node.open({ name, forget: (invalidation) => local.forget(invalidation), onTick }))
  yield* Effect.acquireRelease(open, (close) =>
    Effect.sync(() => {
      isClosed = true
      local.stop()
      close()
      metrics.close()
    })
  )
  yield* beforeLeaving(cluster, idle.await)
  yield* node.ready

  const beginWrite = (): void => {
    writes++
    node.writes++
    idle.closeUnsafe()
  }

  const endWrite = (): void => {
    node.writes--
    if (--writes === 0) idle.openUnsafe()
  }

  const beginUnlessClosed: Effect.Effect<void, ChannelError> = Effect.suspend(() => {
    if (!isClosed && !node.hasEnded && extension.timing.isRunning()) return Effect.sync(beginWrite)
    const detail = `cannot change the cache ${name}, because it is closed or this node has left the cluster; finish your writes before you leave`
    return Effect.fail(new ChannelError({ channel: extension.channel, node: "", reason: new NotConnected({ detail }) }))
  })

  const invalidateNow = (invalidations: ReadonlyArray<Invalidation>): Effect.Effect<Effect.Effect<void>> =>
    Effect.suspend(() => {
      const startedAt = extension.now()
      const ended = Deferred.makeUnsafe<void>()
      beginWrite()
      counts.waitingWrites++
      node.invalidate(name, invalidations, () => {
        counts.waitingWrites--
        counts.writes++
        counts.waitTime += extension.now() - startedAt
        Deferred.doneUnsafe(ended, Effect.void)
        endWrite()
      })
      return Effect.succeed(Deferred.await(ended))
    })

  const forkWrite = (work: Effect.Effect<void>): void => {
    beginWrite()
    extension.fork(work).addObserver(endWrite)
  }

  const invalidate = afterCommit(invalidateNow, inDoubt, forkWrite, committed)

  /** An interruption only ends the wait for the other nodes, which still forget the keys. */
  const change = <X, E2, R2>(keys: unknown, write: Effect.Effect<X, E2, R2>): Effect.Effect<X, E2 | ChannelError, R2> =>
    Effect.uninterruptibleMask(
      Effect.fnUntraced(function* (restore) {
        const invalidations = readKeys(keys)
        if (!Array.isArray(invalidations)) return yield* Effect.die(invalidations)
        yield* beginUnlessClosed
        const exit = yield* Effect.exit(restore(write))
        const forgotten = yield* invalidate(Exit.isSuccess(exit) ? invalidations : invalidations.map(inDoubt))
        endWrite()
        if (!Exit.hasInterrupts(exit)) yield* restore(forgotten)
        return yield* exit
      })
    )

  const afterWrite = (keys: unknown): Effect.Effect<void, ChannelError> =>
    change(
      keys,
      Effect.sync(() => void (node.hasInvalidated = true))
    )

  return {
    name,
    get: (key) => (typeof key === "string" ? local.get(key) : Effect.die(invalidKey(key))),
    change,
    invalidate: afterWrite,
    invalidateAll: afterWrite({ prefix: "" })
  }
})
