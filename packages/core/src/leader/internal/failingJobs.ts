/** Tells the metrics and the tools which jobs are failing on a node, and when each had its last error. */
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import type * as Fiber from "effect/Fiber"
import type { FeatureNode } from "../../cluster/internal/extension/privateParts.ts"
import { removeSeries } from "../../metrics/internal/metricNode.ts"
import { gauge } from "../../metrics/NodeMetric.ts"
import { jobsOn } from "./nodeJobs.ts"

const metric = "gc_job_failed_timestamp_seconds"

const failedAt = gauge({
  name: "gc_job_failed_timestamp_seconds",
  description:
    'The time of the last error of a job or schedule, by the attribute "name"; the series only exists for a minute after a job has failed, or until a schedule has a successful run or a leader with another appVersion; it moves to the next leader'
})

/** The maximum number of jobs that a node shows as failing. */
const maxFailing = 64

export interface Failure {
  /** The time of the error, in milliseconds since 1970. */
  readonly at: number
  /** Whether it is shown until something ends it, as the failed run of a schedule is. */
  readonly isLasting: boolean
  /** The fiber that ends the report, when its time is up or its node stops. */
  timer?: Fiber.Fiber<void>
}

const forget = (node: FeatureNode, name: string): void => {
  if (jobsOn(node).failing.delete(name)) removeSeries(node.context, (each) => each === metric, { name })
}

/** Stops showing a job as failing. */
export const clearFailure = (node: FeatureNode, name: string): void => {
  jobsOn(node).failing.get(name)?.timer?.interruptUnsafe()
  forget(node, name)
}

/** Shows a job as failing for this many milliseconds, in place of any earlier time. `at` is the time of the error. */
export const reportFailure = (
  node: FeatureNode,
  name: string,
  millis: number,
  at: number = Math.floor(node.timing.clock.currentTimeMillisUnsafe())
): void => {
  const jobs = jobsOn(node).failing
  clearFailure(node, name)
  const [oldest] = jobs.keys()
  if (oldest !== undefined && jobs.size >= maxFailing) clearFailure(node, oldest)
  const failure: Failure = { at, isLasting: millis === Infinity }
  jobs.set(name, failure)
  failedAt.set(node.context, at / 1_000, { name })
  const wait = millis === Infinity ? Effect.never : node.timing.clock.sleep(Duration.millis(millis))
  const expire = Effect.sync(() => jobs.get(name) === failure && forget(node, name))
  failure.timer = node.fork(Effect.ensuring(wait, expire))
}
