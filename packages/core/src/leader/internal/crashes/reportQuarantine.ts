/** Tells the log, the metrics and the tools about work that waits, because it may have ended processes. */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { Service } from "../../../cluster/Cluster.ts"
import type { FeatureNode } from "../../../cluster/internal/extension/privateParts.ts"
import { featureNodeOf } from "../../../cluster/internal/extension/opening.ts"
import { removeSeries } from "../../../metrics/internal/metricNode.ts"
import { gauge } from "../../../metrics/NodeMetric.ts"
import type { PausedWork } from "../jobReports.ts"
import { jobsOn } from "../nodeJobs.ts"

const metric = "gc_work_paused_until_timestamp_seconds"

const pausedUntil = gauge({
  name: "gc_work_paused_until_timestamp_seconds",
  description:
    'When work that waits because processes went down during it is tried again, by the attributes "kind" and "name"; the series only exists during the quarantine'
})

/** The most quarantines that a node shows at once. One crash can hold back all the messages that were in progress beside the culprit. */
const maxShown = 64

/** The most characters of a name that are shown. */
const maxNameLength = 128

const log = (node: FeatureNode, { deaths, kind, name, until }: PausedWork): void => {
  const seconds = Math.ceil((until - node.timing.clock.currentTimeMillisUnsafe()) / 1_000)
  const text =
    deaths === 1
      ? `the ${kind} ${name} waits for up to ${seconds} s or until another node can take it over, because a process went down while running it`
      : `the ${kind} ${name} is quarantined for ${seconds} s, because ${deaths} processes in a row went down while running it; look for the cause at the end of their logs`
  const key = `quarantined ${kind} ${deaths} ${name.replaceAll(" ", "_")}`
  node.log(deaths === 1 ? "Warn" : "Error", key, text, {})
}

/** Logs that a deploy has ended a quarantine. */
export const logEarlyAttempt = (cluster: Service, given: string): void => {
  const name = given.slice(0, maxNameLength)
  const text = `the quarantine of ${name} ends early, because all servers have been replaced since the last one went down`
  featureNodeOf(cluster).log("Info", `released ${name.replaceAll(" ", "_")}`, text, {})
}

/** Sets the series for a kind and name to the end of its longest quarantine, or removes it if there is none. */
const measure = (node: FeatureNode, { kind, name }: PausedWork): void => {
  const same = [...jobsOn(node).paused].filter((each) => each.kind === kind && each.name === name)
  if (same.length === 0) removeSeries(node.context, (each) => each === metric, { kind, name })
  else pausedUntil.set(node.context, Math.max(...same.map(({ until }) => until)) / 1_000, { kind, name })
}

/** Logs that work is quarantined, and shows it in the node's metrics and to its observers until the scope closes. */
export const reportQuarantine = (cluster: Service, given: PausedWork): Effect.Effect<void, never, Scope.Scope> =>
  Effect.suspend(() => {
    const node = featureNodeOf(cluster)
    const { deaths, kind, name, until } = given
    const work: PausedWork = { kind, name: name.slice(0, maxNameLength), deaths, until: Math.ceil(until) }
    const shown = jobsOn(node).paused
    log(node, work)
    if (shown.size >= maxShown) return Effect.void
    shown.add(work)
    measure(node, work)
    return Effect.addFinalizer(() =>
      Effect.sync(() => {
        shown.delete(work)
        measure(node, work)
      })
    )
  })
