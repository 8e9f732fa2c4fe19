import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { Cluster } from "../../cluster/Cluster.ts"
import { featureNodeOf } from "../../cluster/internal/extension/opening.ts"
import { failedSchedulesOn } from "./memory/failedSchedules.ts"
import { OptionInvalid } from "../../errors/ClusterError.ts"
import type { LastRun, ScheduleOptions, Store } from "../Leader.ts"
import { isolated, logFailure, untilSuccess } from "../../safeguards/internal/background.ts"
import { show } from "../../options/internal/optionValues.ts"
import { clearFailure, reportFailure } from "./failingJobs.ts"
import { appMemory, type Memory, refuseLastRun } from "./lastRun.ts"
import { checkJobName } from "./participants.ts"
import { startSchedule } from "./runSchedule.ts"
import { storedRuns } from "./storedRuns.ts"
import { yielding } from "./yielding.ts"
import { spread } from "../../safeguards/internal/foreign.ts"

/**
 * Creates the `Memory` for a schedule without `lastRun` or a store, whose progress is only kept in the nodes' metadata.
 */
const noMemory = (): Memory => {
  let succeeded: number | undefined
  return {
    source: "gc",
    keepsMark: true,
    lastRun: Effect.undefined,
    onSuccess: (due) => void (succeeded = due),
    lastSuccess: () => succeeded
  }
}

const memoryOf = <R>(
  name: string,
  lastRun: Effect.Effect<LastRun, unknown, R> | undefined,
  store: Effect.Effect<Store, never, R> | undefined
): Effect.Effect<Memory<never, R>, OptionInvalid, R | Cluster | Scope.Scope> => {
  const refuseStore = (value: unknown, expected: string): Effect.Effect<never, OptionInvalid> =>
    Effect.fail(new OptionInvalid({ key: "store", value: show(value), expected }))
  if (lastRun !== undefined) {
    if (store !== undefined) return refuseStore(store, 'either this option or "lastRun", but not both')
    if (!Effect.isEffect(lastRun)) return refuseLastRun(lastRun)
    return Effect.succeed(appMemory(untilSuccess(`lastRun failed for the schedule ${name}; calling it again`, lastRun)))
  }
  if (store === undefined) return Effect.succeed(noMemory())
  const expected = "an effect that returns an object with get and set, such as KeyValueStore.KeyValueStore"
  if (!Effect.isEffect(store)) return refuseStore(store, expected)
  return Effect.flatMap(store, (given) =>
    typeof given?.get === "function" && typeof given.set === "function"
      ? storedRuns(name, given)
      : refuseStore(given, expected)
  )
}

/**
 * Keeps this node a candidate for a schedule until the scope closes, and logs whatever fails. The last run is remembered by
 * `lastRun`, by `store`, or else only by the candidates. If an option is invalid, this fails without waiting for anything. An effect
 * can't succeed once it is interrupted, so `run` calls `onLateSuccess` if the work that it wraps is completed nevertheless.
 *
 * @category combinators
 * @since 0.2.0
 */
export const keepSchedule = <A, E, R, R2 = never>(
  name: string,
  options: ScheduleOptions & { readonly lastRun?: Effect.Effect<LastRun, unknown, R2> | undefined },
  run: (due: Date, onLateSuccess: () => void) => Effect.Effect<A, E, R>,
  store?: Effect.Effect<Store, never, R2>
): Effect.Effect<void, OptionInvalid, Cluster | Scope.Scope | R | R2> =>
  Effect.gen(function* () {
    yield* checkJobName(name)
    const { lastRun, ...given } = spread(options)
    const memory = yield* memoryOf(name, lastRun, store)
    const node = featureNodeOf(yield* Cluster)
    const perform = (due: Date, onSuccess: () => void): Effect.Effect<void, never, R> => {
      // Read the date now, because the app's function may mutate it.
      const time = due.getTime()
      const iso = due.toISOString()
      const succeed = (): void => {
        clearFailure(node, name)
        failedSchedulesOn(node).onSuccess(name)
        memory.onSuccess?.(time)
        onSuccess()
      }
      const fail = (): void => {
        const at = Math.floor(node.timing.clock.currentTimeMillisUnsafe())
        reportFailure(node, name, Infinity, at)
        // A run that fails while its node is stopping has probably lost something that it needs, which the next leader has.
        if (!node.shutdown.isStopping) failedSchedulesOn(node).onFailure(name, { at, due: time, node: node.self.name })
      }
      return logFailure(`the scheduled run of ${name} that was due at ${iso} failed`, () =>
        isolated(Effect.suspend(() => run(due, succeed))).pipe(
          Effect.scoped,
          Effect.withSpan(name, { root: true, attributes: { "gc.due": iso } }, { captureStackTrace: false }),
          Effect.onError((cause) => Effect.sync(() => Cause.hasInterruptsOnly(cause) || fail())),
          Effect.map(succeed)
        )
      )
    }
    yield* startSchedule(name, given, yield* yielding(name, memory), perform)
  })
