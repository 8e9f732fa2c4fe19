/**
 * Passes ordinary calls with `discard` on to the next owner of their entity. Their callers have moved on, so nobody else would.
 *
 * It sends them through the `Sharding` without shards, which keeps working while the node's own is shutting down. The calls to one
 * entity go one at a time, and so keep their order. A node that stops waits for them for up to `drainTimeout`.
 */
import { Cluster } from "@gc/core/Cluster"
import * as AppValues from "@gc/core/unstable/AppValues"
import type { Sharding } from "effect/cluster/Sharding"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as FiberSet from "effect/FiberSet"
import type * as Scope from "effect/Scope"
import { makeWarning } from "../checks/warning.ts"
import { isAnnounced } from "../runners/announcement.ts"

/** Sends one call with `discard`. */
type Send = (sharding: Sharding["Service"]) => Effect.Effect<unknown, unknown>

/** Queues a call to an entity. It doesn't wait, because the caller may be what keeps that entity's shard from moving. */
export type HandOver = (
  entity: { readonly entityType: string; readonly entityId: string },
  send: Send
) => Effect.Effect<void>

export const makeHandOver = (
  clientOnly: Effect.Effect<Sharding["Service"]>
): Effect.Effect<HandOver, never, Cluster | Scope.Scope> =>
  Effect.gen(function* () {
    const cluster = yield* Cluster
    const fibers = yield* FiberSet.make<void, never>()
    const fork = yield* FiberSet.runtime(fibers)()
    /** The calls to each entity that its next owner hasn't accepted yet. */
    const queues = new Map<string, { readonly entityType: string; readonly calls: Array<Send> }>()
    const warn = makeWarning()
    let isClosed = false

    const warnOfLoss = (entityType: string, reason: string): Effect.Effect<void> =>
      warn(
        `calls to ${entityType} that were sent with "discard" are lost, because ${reason}; ` +
          "annotate them with ClusterSchema.Persisted if they have to arrive"
      )
    const tooLate = "this node has stopped before another one could take them"

    const sendAll = Effect.fnUntraced(function* (key: string, entityType: string, calls: Array<Send>) {
      const sharding = yield* clientOnly
      for (let send = calls.shift(); send !== undefined; send = calls.shift()) {
        yield* Effect.catchCause(send(sharding), (cause) =>
          warnOfLoss(
            entityType,
            `their entity has moved, and its next owner failed with ${AppValues.textOf(Cause.squash(cause))}`
          )
        )
      }
      queues.delete(key)
    })

    const hasOtherRunner = Effect.map(cluster.members, (members) =>
      members.some((member) => member.name !== cluster.self.name && isAnnounced(member))
    )

    yield* Effect.addFinalizer(
      Effect.fnUntraced(function* () {
        if (queues.size > 0 && (yield* hasOtherRunner)) {
          const sent = Effect.interruptible(FiberSet.awaitEmpty(fibers))
          yield* Effect.timeoutOption(sent, cluster.unstableInternals().shutdown.drainTimeout)
        }
        isClosed = true
        const types = new Set(Array.from(queues.values(), ({ entityType }) => entityType))
        if (types.size > 0) yield* warnOfLoss([...types].join(", "), tooLate)
      })
    )

    return ({ entityId, entityType }, send) =>
      Effect.suspend(() => {
        if (isClosed) return warnOfLoss(entityType, tooLate)
        const key = JSON.stringify([entityType, entityId])
        const queue = queues.get(key) ?? { entityType, calls: [] }
        queue.calls.push(send)
        if (queues.has(key)) return Effect.void
        queues.set(key, queue)
        fork(sendAll(key, entityType, queue.calls))
        return Effect.void
      })
  })
