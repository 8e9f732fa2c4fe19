import { counter, gauge, type NodeMetric } from "@gc/core/NodeMetric"
import type * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import type { Request } from "./codec.ts"

const queries = counter({
  name: "gc_epmd_requests_total",
  description: "Requests to epmds, by request",
  values: { request: ["names", "port", "register"] }
})
const registrations = counter({
  name: "gc_epmd_registration_events_total",
  description: "Registrations with the epmd of this host, by result",
  values: { result: ["registered", "taken", "failed", "lost"] }
})
const registered = gauge({
  name: "gc_epmd_node_registered",
  description: "1 while the node is registered"
})
const listed = gauge({
  name: "gc_epmd_listed_names",
  description: "Names in the last listing of an epmd, by host and kind"
})
export const daemons = gauge({
  name: "gc_epmd_daemons_running",
  description: "Daemons in this process"
})
export const daemonNames = gauge({
  name: "gc_epmd_daemon_registered_names",
  description: "Names registered with the daemon"
})
export const daemonRequests = counter({
  name: "gc_epmd_daemon_responses_total",
  description: "Requests to which the daemon responded, by request",
  values: { request: ["Alive2", "PortPlease2", "Names", "Dump", "Kill", "Stop"] satisfies Array<Request["_tag"]> }
})
export const daemonDropped = counter({
  name: "gc_epmd_daemon_dropped_connections_total",
  description: "Connections that the daemon closed without a response, by reason",
  values: { reason: ["malformed", "idle", "full"] }
})

const inContext = (update: (context: Context.Context<never>) => void): Effect.Effect<void> =>
  Effect.map(Effect.context<never>(), update)

const start = (context: Context.Context<never>, ...metrics: ReadonlyArray<NodeMetric>): void => {
  for (const metric of metrics) metric.start(context)
}

/** Counts a request of the client. */
export const countQuery = (request: string): Effect.Effect<void> =>
  inContext((context) => {
    start(context, queries)
    queries.add(context, 1, { request })
  })

/** Counts the result of a registration. */
export const countRegistration = (result: string): Effect.Effect<void> =>
  inContext((context) => {
    start(context, registrations, registered)
    registrations.add(context, 1, { result })
  })

/** Counts a registration that begins (1) or ends (-1). */
export const addRegistered = (amount: 1 | -1): Effect.Effect<void> =>
  inContext((context) => registered.add(context, amount))

/** Sets the number of names of one kind in the listing of a host. */
export const setListed = (host: string, kind: string, count: number): Effect.Effect<void> =>
  inContext((context) => listed.set(context, count, { host, kind }))

/** Counts a daemon that has started, and creates its series. */
export const startDaemon = (context: Context.Context<never>): void => {
  start(context, daemonNames, daemonRequests, daemonDropped)
  daemons.add(context, 1)
}
