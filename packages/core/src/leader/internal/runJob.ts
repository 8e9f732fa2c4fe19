import * as Clock from "effect/Clock"
import * as Context from "effect/Context"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Latch from "effect/Latch"
import * as Stream from "effect/Stream"
import type { Leader } from "../Leader.ts"
import { isolated, onFailure } from "../../safeguards/internal/background.ts"
import { restartDelays } from "../../safeguards/internal/doublingDelay.ts"
import type { FeatureNode } from "../../cluster/internal/extension/privateParts.ts"
import { reportFailure } from "./failingJobs.ts"
import type { Rest } from "./rest.ts"

type Role = Pick<Leader, "changes" | "isSelf">

/**
 * How long a job's timers are delayed once this node has lost the lead, so that the interruption reaches the job first.
 * Timers in uninterruptible code still fire afterwards.
 */
const interruptionTime = Duration.seconds(1)

/** How long the tools show a job as failing, in milliseconds. It covers the longest delay between two attempts. */
const failingFor = 2 * restartDelays.longest

/**
 * Runs a job with a clock whose timers only fire once this node is sure that it is still the leader. After a pause of
 * the process, an overdue timer would otherwise repeat work that the new leader has done.
 */
const withLeaderCheckedTimers = <A, E, R>(leader: Role, job: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.clockWith((clock) => {
    const confirm = Effect.flatMap(leader.isSelf, (leads) => (leads ? Effect.void : clock.sleep(interruptionTime)))
    const sleep = (duration: Duration.Duration) =>
      Effect.flatMap(leader.isSelf, (leads) => Effect.andThen(clock.sleep(duration), leads ? confirm : Effect.void))
    return Effect.provideService(job, Clock.Clock, Object.assign(Object.create(clock) as Clock.Clock, { sleep }))
  })

/** In the fibers of a job with this name, the job's own effect in `stops`. */
export const ownStop = (name: string): Context.Reference<Effect.Effect<void>> =>
  Context.Reference(`@gc/core/ownStop/${name}`, { defaultValue: () => Effect.void })

/** Runs the app's job, and keeps its scope and the fibers that it has forked until it is interrupted. */
export const wholeTerm = <A, E, R>(job: Effect.Effect<A, E, R>): Effect.Effect<never, E, R> =>
  Effect.scoped(isolated(Effect.andThen(job, Effect.never)))

/** The settings for stopping a job when it fails, or when its node leaves the cluster. */
interface Stopping {
  readonly name: string
  readonly node: FeatureNode
  readonly rest: Rest
  /** How long a job has for stopping, in milliseconds. */
  readonly stopTimeout: number
  /** The effects that stop the jobs of this candidate when its scope closes or its node leaves. */
  readonly stops: Set<Effect.Effect<void>>
}

/**
 * Runs a job whenever this node leads, and interrupts it when that ends. If the job fails, the node withdraws for a while. The node
 * only leaves once the job has stopped.
 */
export const runJob = <A, E, R>(
  leader: Role,
  job: Effect.Effect<A, E, R>,
  { node, name, rest, stops, stopTimeout }: Stopping
): Effect.Effect<never, never, R> => {
  const onFailed = Effect.sync(() => {
    reportFailure(node, name, failingFor)
    rest.onFailure()
  })
  const logged = onFailure(job, `the job ${name} failed, and is no longer running on this node`, () => onFailed)
  const term = Stream.fromEffect(rest.track(withLeaderCheckedTimers(leader, logged)))
  const terms = Stream.runDrain(Stream.switchMap(leader.changes, (leads) => (leads ? term : Stream.empty)))
  return Effect.scoped(
    Effect.gen(function* () {
      /** Waits up to `stopTimeout` for the job to stop, and otherwise logs a warning that names the consequence. */
      const stopped = (consequence: string): Effect.Effect<void> => {
        const text = `the job ${name} did not stop within ${stopTimeout / 1_000} s, so ${consequence}; stop the job when it is told to, and start any server outside it, because a server waits for its calls; if the job itself needs longer, raise its stopTimeout option`
        const orElse = (): Effect.Effect<void> => Effect.sync(() => void node.log("Warn", `stop ${name}`, text, {}))
        return Effect.timeoutOrElse(
          Effect.suspend(() => Effect.asVoid(Fiber.await(running))),
          { duration: stopTimeout, orElse }
        )
      }
      const leaving = Latch.makeUnsafe()
      // A node that has left doesn't wait for the same job again when the candidate's scope closes.
      const stop: Effect.Effect<void> = leaving.open.pipe(
        Effect.andThen(stopped("the next leader may start it while it is still running here")),
        Effect.map(() => void stops.delete(stop))
      )
      // This finalizer is added first so that it runs last. A leaving node then also waits for a job that is being
      // interrupted.
      yield* Effect.addFinalizer(() => Effect.sync(() => stops.delete(stop)))
      const running: Fiber.Fiber<void> = yield* Effect.forkScoped(
        Effect.raceFirst(Effect.provideService(terms, ownStop(name), stop), leaving.await)
      )
      yield* Effect.addFinalizer(() => node.shutdown.asWork(Fiber.interrupt(running)))
      // Warn if the job is slow to stop. Closing the scope waits for it without a limit, and the node stays the leader.
      yield* Effect.addFinalizer(() => Effect.sync(() => node.fork(stopped("no other node can take it over yet"))))
      stops.add(stop)
      return yield* Effect.andThen(Fiber.join(running), Effect.never)
    })
  )
}
