/**
 * What a schedule does while its node is stopping, so that a deploy neither repeats nor delays a run.
 *
 * From the first sign of a stop, the leader starts no run if it has a **successor**, which is a candidate that isn't stopping. It steps
 * down instead, as soon as no run is in progress. Without a successor it carries on, because an app may keep running for minutes
 * after its signal. When the node leaves, or the app closes the schedule, the run in progress gets what is left of `drainTimeout`,
 * as the handler of a call does. Only then is it interrupted. Both waits together take at most `maxExtraTime` more than the longer
 * of `drainTimeout` and `stopTimeout`.
 */
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import type { Service } from "../../cluster/Cluster.ts"
import type { FeatureNode } from "../../cluster/internal/extension/privateParts.ts"
import { featureNodeOf } from "../../cluster/internal/extension/opening.ts"
import { jobPrefix } from "../protocol/jobMetadata.ts"
import { rivalsIn } from "./participants.ts"

/** How often a stopping leader looks for a successor, in milliseconds. */
export const successorInterval = 100

/** How many milliseconds a run may add to the time for leaving. That fits into the margin of the recommended grace period. */
const maxExtraTime = 3_000

export class StoppingSchedule {
  readonly #cluster: Service
  readonly #node: FeatureNode
  readonly #key: string
  readonly #minMembers: number
  readonly #stopTimeout: Duration.Duration | undefined
  /** It is closed while a run is in progress. */
  readonly #idle = Latch.makeUnsafe(true)
  #isFinishing = false
  /** Whether the run has had its time. Both leaving and closing the schedule call `finish`. */
  #hasWaited = false

  constructor(cluster: Service, name: string, minMembers: number, stopTimeout: Duration.Duration | undefined) {
    this.#cluster = cluster
    this.#node = featureNodeOf(cluster)
    this.#key = jobPrefix + name
    this.#minMembers = minMembers
    this.#stopTimeout = stopTimeout
  }

  /** Whether the schedule is only waiting for its last run. */
  get isFinishing(): boolean {
    return this.#isFinishing
  }

  /** How long a leaving node waits for a run that it has interrupted, in milliseconds. */
  get timeAfterInterruption(): number {
    const { drainTimeout } = this.#node.shutdown
    const stopTimeout = this.#stopTimeout === undefined ? drainTimeout : Duration.toMillis(this.#stopTimeout)
    return Math.min(stopTimeout, Math.abs(stopTimeout - drainTimeout) + maxExtraTime)
  }

  /** Whether this node is stopping, and another one could take the schedule over. */
  readonly hasSuccessor: Effect.Effect<boolean> = Effect.suspend(() => {
    if (!this.#node.shutdown.isStopping) return Effect.succeed(false)
    return Effect.map(this.#cluster.members, (members) => {
      const staying = members.filter(({ state }) => state === "alive")
      return rivalsIn(staying, this.#key).length > 0 && rivalsIn(members, this.#key).length + 1 >= this.#minMembers
    })
  })

  /** Waits until `hasSuccessor` holds. */
  readonly awaitSuccessor: Effect.Effect<void> = Effect.gen({ self: this }, function* () {
    const {
      shutdown,
      timing: { clock }
    } = this.#node
    const stopping = Latch.makeUnsafe()
    yield* Effect.acquireUseRelease(
      Effect.sync(() => shutdown.onStopping(() => void stopping.openUnsafe())),
      () => stopping.await,
      (cancel) => Effect.sync(cancel)
    )
    while (!(yield* this.hasSuccessor)) yield* clock.sleep(Duration.millis(successorInterval))
  })

  /** Does a run for which `finish` waits. If that has begun, it waits to be interrupted instead. */
  track<A, R>(run: Effect.Effect<A, never, R>): Effect.Effect<A, never, R> {
    return Effect.acquireUseRelease(
      Effect.sync(() => {
        if (this.#isFinishing) return Effect.never
        this.#idle.closeUnsafe()
        return run
      }),
      (work) => work,
      () => this.#idle.open
    )
  }

  /** If the node is stopping, gives the run in progress time to end. A `stopTimeout` that is shorter also limits this wait. */
  readonly finish: Effect.Effect<void> = Effect.suspend(() => {
    const { shutdown } = this.#node
    if (!shutdown.isStopping) return Effect.void
    this.#isFinishing = true
    if (Latch.isOpen(this.#idle) || this.#hasWaited) return Effect.void
    const wait = shutdown.waitFor(Effect.timeoutOption(this.#idle.await, this.#stopTimeout ?? Duration.infinity))
    return Effect.map(wait, () => void (this.#hasWaited = true))
  })
}
