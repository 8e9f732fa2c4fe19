import type * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import * as Queue from "effect/Queue"
import * as Stream from "effect/Stream"
import type { FeatureNode } from "../../cluster/internal/extension/privateParts.ts"
import { gauge } from "../../metrics/NodeMetric.ts"
import type { Role } from "../protocol/election.ts"

const leading = gauge({
  name: "gc_job_leader",
  description:
    'Whether this node is the leader of a job, by the attribute "name": 1 if it is, and 0 on other candidates'
})

/** Holds the role of a candidate, and tells the app and the metrics about it. */
export class Leadership {
  readonly #setGauge: () => void
  readonly #isPaused: () => boolean
  readonly #listeners = new Set<Queue.Enqueue<boolean, Cause.Done>>()
  /** Opens at the next `announce`, and is then replaced by a new latch. */
  #announced = Latch.makeUnsafe()
  #isOver = false
  #role: Role = "settling"

  /** `isPaused` returns whether the role is in doubt, because the process has been paused. */
  constructor(name: string, node: FeatureNode, isPaused: () => boolean) {
    this.#isPaused = () => !this.#isOver && isPaused()
    this.#setGauge = () => leading.set(node.context, Number(this.leads), { name })
    this.#setGauge()
  }

  get leads(): boolean {
    return this.#role === "leader"
  }

  /** Whether the role depends on answers or links that are still missing. */
  isWaiting(): boolean {
    return this.#isPaused() || this.#role === "waiting"
  }

  readonly isSelf: Effect.Effect<boolean> = Effect.suspend(() =>
    this.#role === "settling" || this.isWaiting()
      ? Effect.andThen(this.#announced.await, this.isSelf)
      : Effect.succeed(this.leads)
  )

  readonly isSelfUnsafe = (): boolean => this.leads && !this.#isPaused()

  readonly changes: Stream.Stream<boolean> = Stream.callback<boolean>((queue) =>
    Effect.acquireRelease(
      Effect.sync(() => {
        Queue.offerUnsafe(queue, this.leads)
        if (this.#isOver) Queue.endUnsafe(queue)
        this.#listeners.add(queue)
      }),
      () => Effect.sync(() => this.#listeners.delete(queue))
    )
  )

  announce(role: Role): void {
    const led = this.leads
    this.#role = role
    if (this.leads !== led) {
      this.#setGauge()
      for (const listener of this.#listeners) Queue.offerUnsafe(listener, this.leads)
    }
    const waiting = this.#announced
    this.#announced = Latch.makeUnsafe()
    waiting.openUnsafe()
  }

  end(): void {
    this.#isOver = true
    this.announce("follower")
    for (const listener of this.#listeners) Queue.endUnsafe(listener)
  }
}
