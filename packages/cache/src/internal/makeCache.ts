/**
 * Puts a cache together. `localCache.ts` has its values, and `leases.ts` explains why no node answers with an old one once a write
 * has returned. This file keeps count of the writes in progress, for which a node that leaves has to wait.
 */
import { ChannelError, NotConnected } from "@gc/core/ChannelError"
import { Cluster, type OptionInvalid } from "@gc/core/Cluster"
import { cacheChannel } from "@gc/core/unstable/Features"
import { beforeLeaving } from "@gc/core/unstable/Node"
import { afterCommit, type Invalidate } from "@gc/core/unstable/Transactions"
import * as Deferred from "effect/Deferred"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Latch from "effect/Latch"
import type * as Scope from "effect/Scope"
import type { ClusterCache, Options } from "../ClusterCache.ts"
import { CacheMetrics } from "./cacheMetrics.ts"
import { cacheNodeOf } from "./cacheNode.ts"
import { inDoubt, type Invalidation, readKeys } from "./keys.ts"
import { LocalCache } from "./localCache.ts"
import { invalidKey, readLimits } from "./options.ts"

export const makeCache = Effect.fnUntraced(function* <Key extends string, A, E, R>(
  name: string,
  options: Options<Key, A, E, R>
): Effect.fn.Return<ClusterCache<Key, A, E>, ChannelError | OptionInvalid, Cluster | Scope.Scope | R> {
  const { capacity, maxAge } = yield* readLimits(name, options)
  const cluster = yield* Cluster
  const handle = cluster.unstableHandle()
  const node = yield* cacheNodeOf(cluster)
  const metrics = new CacheMetrics(handle, name)
  const { counts } = metrics
  const local = new LocalCache<A, E, R>({
    name,
    handle,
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

  const open = Effect.sync(() =>
    node.open({ name, forget: (invalidation) => local.forget(invalidation), onTick: () => metrics.report() })
  )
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
    idle.closeUnsafe()
  }

  const endWrite = (): void => {
    if (--writes === 0) idle.openUnsafe()
  }

  const beginUnlessClosed: Effect.Effect<void, ChannelError> = Effect.suspend(() => {
    if (!isClosed && handle.isRunning()) return Effect.sync(beginWrite)
    const detail = `cannot change the cache ${name}, because it is closed or this node has left the cluster; finish your writes before you leave`
    return Effect.fail(new ChannelError({ channel: cacheChannel, node: "", reason: new NotConnected({ detail }) }))
  })

  // The write is over, so an error would only make its caller believe that it had failed.
  const warnUntold = Effect.logWarning(
    `the other nodes may serve an old value of the cache ${name} until its maxAge, because this node left the cluster during a change; finish your writes before you leave, or raise drainTimeout`
  )

  const invalidateNow: Invalidate<Invalidation> = (invalidations) =>
    Effect.suspend(() => {
      const startedAt = handle.now()
      const ended = Deferred.makeUnsafe<void>()
      const hasLeft = !handle.isRunning()
      beginWrite()
      node.invalidate(name, invalidations, () => {
        counts.writes++
        counts.waitTime += handle.now() - startedAt
        Deferred.doneUnsafe(ended, hasLeft || handle.isRunning() ? Effect.void : warnUntold)
        endWrite()
      })
      return Effect.as(hasLeft ? warnUntold : Effect.void, Deferred.await(ended))
    })

  const invalidate = afterCommit(invalidateNow, inDoubt, (work) => {
    beginWrite()
    handle.fork(work).addObserver(endWrite)
  })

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

  return {
    name,
    get: (key) => (typeof key === "string" ? local.get(key) : Effect.die(invalidKey(key))),
    change,
    invalidate: (keys) => change(keys, Effect.void),
    invalidateAll: change({ prefix: "" }, Effect.void)
  }
})
