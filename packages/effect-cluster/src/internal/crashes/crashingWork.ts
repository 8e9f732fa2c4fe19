/**
 * Keeps a persisted message, an activity, an entity's setup or a singleton that ends its process from ending one runner after another.
 *
 * The runners count the processes that die in a row during such work, and keep it in quarantine before the next attempt, as the candidates
 * of a job do. The times, and the rules that tell deploys from crashes, are those of core's `leader/internal/crashes/protocol`.
 * Nothing is dropped, because a kill looks just like a crash.
 *
 * Healthy work writes nothing, so the first death is inferred. A node that takes shards over just after a runner has gone down suspects
 * their singletons, the entities whose messages that runner had claimed, and the first setups that are asked for (`suspects.ts`).
 * Before a suspect starts, its row in `deathTable.ts` names this runner. Whoever finds the row of a runner that has gone counts one more
 * death. A move keeps the count and the quarantine, but adds nothing, and a runner takes its name off the rows when it is told to stop.
 * A runner that gives up its shards just after an uncaught error leaves a notice of its own death instead.
 *
 * The count belongs to the entity, and the quarantine comes before its setup. That covers the setup itself and every kind of handler, keeps the
 * row out of a handler's transaction, and adds nothing to a call. The count is cleared when the entity's oldest claimed message has been
 * answered, or without such a message when its setup has ended. Work that doesn't end is cleared after `healthyAfter`.
 *
 * An ordinary call has a caller who can be told, so `lostCalls.ts` ends it instead.
 */
import { monotonicMillis } from "@gc/core/unstable/Machine"
import * as Quarantine from "@gc/core/unstable/Quarantine"
import { EntityId } from "effect/cluster/EntityId"
import * as ShardId from "effect/cluster/ShardId"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Option from "effect/Option"
import * as Predicate from "effect/Predicate"
import * as Scope from "effect/Scope"
import { innermost } from "../checks/innermost.ts"
import { makeWarning } from "../checks/warning.ts"
import { type Correction, type Incoming, withRespond, withSetups } from "../corrections/correction.ts"
import { formatRunnerAddress } from "../runners/runnerAddress.ts"
import { deleteRow, isReleased, releaseRow, saveNotice, saveRow, withoutQuarantine } from "./deathTable.ts"
import { makeSuspects, type Suspect } from "./suspects.ts"

/** Milliseconds between two checks whether a quarantine can end early. */
const checkInterval = 250

/** How long a statement may delay the start of work, and how long it may delay its end, for which a stopping node waits. */
const timeouts = { start: "4 seconds", end: "1 second" } as const

/** Interrupts the current fiber. Effect would repeat a setup that only fails with an interruption. */
const giveUp: Effect.Effect<never> = Effect.withFiber((fiber) => {
  fiber.interruptUnsafe()
  return Effect.never
})

const failureWarning = (error: unknown): string =>
  `work that crashes its process may not be quarantined, because this node couldn't use the table cluster_deaths (${innermost(error)})`

export const crashingWork: Correction = (node) => {
  const { cluster, config, context, crashedAt, down, sql, withSharding } = node
  if (Option.isNone(config.runnerAddress)) return {}
  const self = formatRunnerAddress(config.runnerAddress.value)
  const internals = cluster.unstableInternals()
  const suspects = makeSuspects(node)
  const warn = makeWarning()
  /** The shards that this node has locked, but not examined yet. */
  const locked = new Set<string>()

  /** Runs statements whose failure must not stop any work. */
  const tolerate = (statements: Effect.Effect<unknown, unknown>, at: keyof typeof timeouts): Effect.Effect<void> =>
    Effect.interruptible(statements).pipe(
      Effect.timeout(timeouts[at]),
      Effect.catch((error) => warn(failureWarning(error))),
      Effect.withTracerEnabled(false),
      Effect.setContext(context),
      Effect.asVoid
    )

  /** Like `crashedAt`, for the loss of a shard. That is only a move unless this runner is shutting down. */
  const crashedBeforeLoss = Effect.suspend(() =>
    crashedAt() === undefined
      ? Effect.undefined
      : withSharding(({ isShutdown }) => Effect.map(isShutdown, (isOver) => crashedAt(!isOver)))
  )

  let notice: { readonly at: number; readonly save: Effect.Effect<void> } | undefined
  /** Leaves one notice after an uncaught error. Every release waits for it, because the next owner only looks once. */
  const confess = Effect.gen(function* () {
    const at = yield* crashedBeforeLoss
    if (at === undefined) return
    if (notice?.at !== at) notice = { at, save: yield* Effect.cached(tolerate(saveNotice(sql, self, at), "end")) }
    yield* notice.save
  })

  const isOwner = ({ shardId }: Suspect): Effect.Effect<boolean> =>
    withSharding(({ hasShardId }) => Effect.succeed(hasShardId(shardId)))

  /** Returns when the work may start. `diedAt` is the time of its last death, which is never in the future. */
  const waitsUntil = Effect.fnUntraced(function* (suspect: Suspect, diedAt: number, now: number) {
    const { isGuess, name, row, shardId } = suspect
    let until = Math.min(diedAt, row.diedAt) + Quarantine.quarantineOf(row.id, row.deaths)
    const earlyAt = until > now ? yield* down.earlyAttemptAt(shardId.group, diedAt) : Infinity
    until = Math.min(until, earlyAt)
    const lastUntil = Quarantine.lastWaitsUntil({ count: row.deaths, at: diedAt }, down.backAt())
    const mayWait = lastUntil > Math.max(until, now) && !isGuess
    // The quarantine stays while this runner waits for another, because that one may bring the fix.
    if (mayWait && (yield* down.isLastIn(shardId.group))) return lastUntil
    if (earlyAt <= now) {
      Quarantine.logEarlyAttempt(cluster, name)
      suspect.row = withoutQuarantine(row, now)
      yield* tolerate(saveRow(sql, { ...suspect.row, runner: null }), "start")
    }
    return until
  })

  /** Waits until the quarantine is over. If the shard moves first, it interrupts the work, whose callers then go to the next owner. */
  const quarantine = Effect.fnUntraced(function* (suspect: Suspect) {
    const { kind, name } = suspect
    const beganAt = yield* Clock.currentTimeMillis
    const offset = beganAt - (yield* monotonicMillis)
    const diedAt = Math.min(suspect.row.diedAt, beganAt)
    const remaining = Effect.gen(function* () {
      const now = (yield* monotonicMillis) + offset
      return (yield* waitsUntil(suspect, diedAt, now)) - now
    })
    let left = yield* remaining
    if (left <= 0) return
    if (suspect.phase === "found") yield* tolerate(saveRow(sql, { ...suspect.row, runner: null }), "start")
    suspect.phase = "waiting"
    yield* Quarantine.reportQuarantine(cluster, { kind, name, deaths: suspect.row.deaths, until: beganAt + left })
    for (left = yield* remaining; left > 0; left = yield* remaining) {
      yield* Effect.sleep(Math.min(Math.ceil(left), checkInterval))
      if (!(yield* isOwner(suspect))) return yield* giveUp
    }
  }, Effect.scoped)

  /** Waits for the quarantine, and then records the work as running until it is cleared or `scope` closes. Returns an effect that clears it. */
  const admit = Effect.fnUntraced(function* (suspect: Suspect, scope: Scope.Scope) {
    yield* quarantine(suspect)
    const { cleared, row } = suspect
    const end = Effect.gen(function* () {
      suspect.phase = "waiting"
      const isHere = yield* isOwner(suspect)
      // The row keeps naming this runner, so the next owner counts its death.
      if ((isHere ? crashedAt() : yield* crashedBeforeLoss) !== undefined && !cleared.isOpen()) return
      // Work that ends for any reason but a move has left its process alive.
      if (isHere) cleared.openUnsafe()
      yield* tolerate((cleared.isOpen() ? deleteRow : releaseRow)(sql, row, self), "end")
    })
    const attempt = Scope.forkUnsafe(scope)
    suspect.phase = "running"
    yield* Scope.addFinalizer(attempt, end)
    const deaths = Quarantine.countAtStake(
      row.deaths,
      suspects.isVeteran(row),
      isReleased(row, yield* Clock.currentTimeMillis)
    )
    yield* tolerate(saveRow(sql, { ...row, deaths, runner: self }), "start")
    const cancel = internals.shutdown.onStopping(() => {
      if (crashedAt() === undefined) internals.shutdown.recordStop(tolerate(releaseRow(sql, row, self), "start"))
    })
    yield* Scope.addFinalizer(attempt, Effect.sync(cancel))
    return Effect.uninterruptible(Effect.andThen(cleared.open, Scope.close(attempt, Exit.void)))
  })

  /** Admits work that goes on after its start. */
  const admitLasting = Effect.fnUntraced(function* (suspect: Suspect, scope: Scope.Scope) {
    const clear = yield* admit(suspect, scope)
    yield* Effect.forkIn(
      Effect.andThen(Effect.timeoutOption(suspect.cleared.await, Quarantine.healthyAfter), clear),
      scope
    )
  })

  /** Lets the answer to a claimed message clear its entity. */
  const watched = (message: Incoming): Incoming => {
    if (message._tag !== "IncomingRequest") return message
    const { address, requestId } = message.envelope
    const suspect = suspects.claimedBy(address)
    if (suspect === undefined) return message
    const isActivity = requestId === suspect.claimed?.activity
    if (!isActivity && requestId !== suspect.claimed?.request) return message
    return withRespond(message, (answer) => {
      const { reply } = answer
      if (reply._tag === "Chunk") return message.respond(answer)
      // The engine suspends an activity without running it, until its workflow has been played up to that step.
      const isPostponed = isActivity && Exit.isSuccess(reply.exit) && Predicate.isTagged(reply.exit.value, "Suspended")
      return isPostponed ? message.respond(answer) : Effect.tap(message.respond(answer), suspect.cleared.open)
    })
  }
  const allWatched = (messages: Array<Incoming>): Array<Incoming> =>
    suspects.isActive() ? messages.map(watched) : messages

  return {
    runnerStorage: (base) => ({
      register: (...given) => Effect.andThen(Effect.ignore(suspects.beforeRegistration), base.register(...given)),
      acquire: (...given) =>
        Effect.map(base.acquire(...given), (shards) => {
          for (const shard of shards) locked.add(ShardId.toString(shard))
          return shards
        }),
      release: (...given) => Effect.andThen(confess, base.release(...given)),
      releaseAll: (...given) => Effect.andThen(confess, base.releaseAll(...given))
    }),
    storage: (base) => ({
      // Effect resets the claims of the shards that it has locked, before it starts anything on them.
      resetShards: Effect.fnUntraced(function* (shardIds, ...rest) {
        const all = [...shardIds]
        const fresh = all.map(ShardId.toString).filter((shard) => locked.delete(shard))
        if (fresh.length > 0) yield* tolerate(suspects.takeOver(fresh), "start")
        yield* base.resetShards(all, ...rest)
      }),
      unregisterShardReplyHandlers: (shardId, ...rest) =>
        Effect.suspend(() => {
          suspects.forget(ShardId.toString(shardId))
          return base.unregisterShardReplyHandlers(shardId, ...rest)
        }),
      unprocessedMessages: (...given) => Effect.map(base.unprocessedMessages(...given), allWatched),
      unprocessedMessagesById: (...given) => Effect.map(base.unprocessedMessagesById(...given), allWatched)
    }),
    sharding: (base) => ({
      registerEntity: withSetups(base, (setup, address, scope) => {
        if (!suspects.isActive()) return setup
        return Effect.flatMap(Clock.currentTimeMillis, (now) => {
          const suspect = suspects.entity(address, now)
          if (suspect === undefined || suspect.phase === "running") return setup
          if (suspect.claimed !== undefined) return Effect.andThen(admitLasting(suspect, scope), setup)
          return Effect.flatMap(admit(suspect, scope), (clear) =>
            Effect.flatMap(Effect.exit(setup), (exit) => Effect.andThen(clear, exit))
          )
        })
      }),
      registerSingleton: (name, run, options) => {
        const shardId = base.getShardId(EntityId.make(name), options?.shardGroup ?? "default")
        const guarded = Effect.flatMap(Effect.scope, (scope) => {
          const suspect = suspects.singleton(shardId, name)
          return suspect === undefined ? run : Effect.andThen(admitLasting(suspect, scope), run)
        })
        return base.registerSingleton(name, guarded, options)
      }
    })
  }
}
