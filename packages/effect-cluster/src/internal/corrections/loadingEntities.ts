/**
 * Effect releases a shard without waiting for the entities that are still in their setup. Such an entity can then save what it has loaded
 * over the newer state of the next owner. This interrupts those setups, and keeps the lock until their finalizers have run.
 *
 * A setup that can't be interrupted may be waiting for another entity of its shard, so that wait has a limit.
 */
import { printable } from "@gc/core/unstable/Safeguards"
import type { EntityAddress } from "effect/cluster/EntityAddress"
import type { ShardId } from "effect/cluster/ShardId"
import * as Effect from "effect/Effect"
import * as Equal from "effect/Equal"
import * as Fiber from "effect/Fiber"
import * as Latch from "effect/Latch"
import * as Option from "effect/Option"
import * as Scope from "effect/Scope"
import { type Correction, withSetups } from "./correction.ts"

/** How long a setup may hold up the other entities of its shard. */
const maxWait = "30 seconds"

/** How often a node looks for setups whose shard it has lost. Without its database, it releases nothing, and its locks just expire. */
const checkInterval = "1 second"

interface Start {
  readonly address: EntityAddress
  /** The fiber that runs the setup, and repeats it after a failure. */
  readonly fiber: Fiber.Fiber<unknown, unknown>
  /** Opens once the setup's finalizers have run. */
  readonly closed: Latch.Latch
}

const overlapWarning = ({ entityId, entityType }: EntityAddress): string =>
  `moving ${entityType} ${JSON.stringify(entityId)}, although its setup hasn't stopped after ${maxWait} and may overwrite newer ` +
  "state; give its uninterruptible parts and its finalizers a timeout"

export const loadingEntities: Correction = ({ config, context, scope, withSharding }) => {
  if (Option.isNone(config.runnerAddress)) return {}
  /** The entities whose setup hasn't succeeded while this node owned their shard, by the scope of their handlers. */
  const starts = new Map<Scope.Scope, Start>()

  const interrupt = (isLeaving: (shardId: ShardId) => boolean): Array<Start> => {
    const leaving = [...starts.values()].filter(({ address }) => isLeaving(address.shardId))
    for (const { fiber } of leaving) fiber.interruptUnsafe()
    return leaving
  }
  const interruptLost = Effect.suspend(() =>
    starts.size === 0
      ? Effect.succeed([])
      : withSharding(({ hasShardId }) => Effect.sync(() => interrupt((shardId) => !hasShardId(shardId))))
  )
  Fiber.runIn(Effect.runForkWith(context)(Effect.forever(Effect.delay(interruptLost, checkInterval))), scope)

  const waitFor = ({ address, closed }: Start): Effect.Effect<void> =>
    Effect.timeoutOrElse(Effect.interruptible(closed.await), {
      duration: maxWait,
      orElse: () => Effect.setContext(Effect.logWarning(printable(overlapWarning(address))), context)
    })
  const waitForAll = (leaving: Effect.Effect<Array<Start>>): Effect.Effect<void> =>
    Effect.flatMap(leaving, (all) => Effect.forEach(all, waitFor, { concurrency: "unbounded", discard: true }))

  return {
    sharding: (base) => ({
      registerEntity: withSetups(base, (setup, address, handlers) =>
        Effect.withFiber((fiber) => {
          const watched = Effect.tap(setup, () =>
            Effect.sync(() => base.hasShardId(address.shardId) && starts.delete(handlers))
          )
          if (starts.has(handlers)) return watched
          const closed = Latch.makeUnsafe()
          starts.set(handlers, { address, fiber, closed })
          const end = Effect.andThen(
            Effect.sync(() => starts.delete(handlers)),
            closed.open
          )
          return Effect.andThen(Scope.addFinalizer(handlers, end), watched)
        })
      )
    }),
    runnerStorage: (base) => ({
      release: (address, shardId, ...rest) =>
        Effect.andThen(
          waitForAll(Effect.sync(() => interrupt(Equal.equals(shardId)))),
          base.release(address, shardId, ...rest)
        ),
      releaseAll: (...given) => Effect.andThen(waitForAll(interruptLost), base.releaseAll(...given))
    })
  }
}
