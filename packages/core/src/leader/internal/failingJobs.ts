/** Tells the metrics and the tools which jobs are failing on a node, and when each had its last error. */
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import type * as Fiber from "effect/Fiber"
import type { NodeHandle } from "../../cluster/internal/nodeHandle.ts"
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
  /** The fiber that ends the report, when its time is up or its node stops. */
  timer?: Fiber.Fiber<void>
}

const forget = (handle: NodeHandle, name: string): void => {
  handle.setFailing(name, 0)
  if (jobsOn(handle).failing.delete(name)) removeSeries(handle.context, (each) => each === metric, { name })
}

/** Stops showing a job as failing. */
export const clearFailure = (handle: NodeHandle, name: string): void => {
  jobsOn(handle).failing.get(name)?.timer?.interruptUnsafe()
  forget(handle, name)
}

/** Shows a job as failing for this many milliseconds, in place of any earlier time. `at` is the time of the error. */
export const reportFailure = (
  handle: NodeHandle,
  name: string,
  millis: number,
  at: number = Math.floor(handle.clock.currentTimeMillisUnsafe())
): void => {
  const jobs = jobsOn(handle).failing
  handle.counters.jobFailures = () => Array.from(jobs, ([job, { at }]) => ({ name: job, at }))
  clearFailure(handle, name)
  const [oldest] = jobs.keys()
  if (oldest !== undefined && jobs.size >= maxFailing) clearFailure(handle, oldest)
  const failure: Failure = { at }
  jobs.set(name, failure)
  handle.setFailing(name, millis)
  failedAt.set(handle.context, at / 1_000, { name })
  const wait = millis === Infinity ? Effect.never : handle.clock.sleep(Duration.millis(millis))
  const expire = Effect.sync(() => jobs.get(name) === failure && forget(handle, name))
  failure.timer = handle.fork(Effect.ensuring(wait, expire))
}
