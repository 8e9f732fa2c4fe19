/** Servers in virtual time that a supervisor restarts, and work that can end their process. */
import type { Cluster } from "@gc/core/Cluster"
import { closable } from "@gc/harness/closable"
import { TestNodes } from "@gc/testkit"
import * as ClusterWorkflowEngine from "effect/cluster/ClusterWorkflowEngine"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import * as Layer from "effect/Layer"
import { SqlClient } from "effect/sql/SqlClient"
import * as TestClock from "effect/testing/TestClock"
import type { WorkflowEngine } from "effect/workflow/WorkflowEngine"
import * as EffectCluster from "../../src/index.ts"
import { makeDatabase } from "../endings/database.ts"

/** How many milliseconds the supervisor needs to replace a process. */
const restartDelay = 2_000

const options = { shardingConfig: { shardsPerGroup: 8, refreshAssignmentsInterval: 250 } }

/** `crash` ends the process that runs it. */
export type App = (
  crash: Effect.Effect<never>,
  host: string
) => Layer.Layer<never, never, Cluster | EffectCluster.Provided | SqlClient | WorkflowEngine>

interface Server {
  readonly node: TestNodes.TestNode
  /** Closed once the process has died, so that it can't reach the database. */
  readonly awake: Latch.Latch
  /** Closes the app's layers without a signal. */
  readonly close: Effect.Effect<void>
}

/** How a crash ends its process: at once, or with an uncaught exception or a rejection, which the app handles by stopping cleanly. */
export type Ending = "dies" | "stops" | "rejects"

/** A rejection for which the app has a listener. */
export const rejection = Effect.sync(() => {
  // vitest leaves a rejection alone if there is another listener.
  process.once("unhandledRejection", () => {})
  process.emit("unhandledRejection", new Error("a bug"), Promise.resolve())
})

export const supervised = Effect.fnUntraced(function* (count: number, app: App, ending: Ending = "dies") {
  yield* TestClock.setTime(Date.UTC(2030, 0))
  const clock = yield* Clock.Clock
  const now = () => clock.currentTimeMillisUnsafe()
  const hosts = Array.from({ length: count }, (_, index) => `web-${index + 1}`)
  const { clientOf } = yield* makeDatabase(2)
  const { network, nodes, run, start } = yield* TestNodes.make(["client", ...hosts])
  const connect = (awake: Effect.Effect<void>) => clientOf({ refuse: 0, hang: 0, loseAnswers: 0 }, awake)
  const servers = new Map<string, Server>()
  /** When each dead server is replaced. */
  const restarts = new Map<string, number>()
  /** The servers that are about to stop after an uncaught exception. */
  const stopping = new Map<string, Server>()
  /** The deaths that the work has caused, with the number of servers that were left. */
  const crashes: Array<{ readonly host: string; readonly at: number; readonly left: number }> = []
  let isOver = false

  const kill = (host: string) =>
    Effect.suspend(() => {
      const server = servers.get(host)
      if (server === undefined) return Effect.void
      servers.delete(host)
      restarts.set(host, now() + restartDelay)
      return Effect.andThen(server.awake.close, server.node.kill)
    })

  /** Lets a server get a signal, on which it doesn't get as far as leaving. */
  const signal = (host: string) =>
    Effect.sync(() => servers.get(host)?.node.cluster.unstableInternals().shutdown.begin())

  /** Makes a server stop after an uncaught exception. The other servers see that exception too, because they share this process. */
  const throwUncaught = (host: string, server: Server) =>
    Effect.suspend(() => {
      servers.delete(host)
      stopping.set(host, server)
      if (ending === "rejects") return rejection
      return Effect.sync(() => process.emit("uncaughtExceptionMonitor", new Error("a bug"), "uncaughtException"))
    })

  const launch = Effect.fnUntraced(function* (host: string, node: TestNodes.TestNode) {
    const awake = Latch.makeUnsafe(true)
    // The finalizers of a dead process run when the test ends.
    yield* Effect.addFinalizer(() => Effect.suspend(() => ((isOver = true), awake.open)))
    const crash: Effect.Effect<never> = Effect.suspend(() => {
      if (isOver || servers.get(host) !== server) return Effect.never
      crashes.push({ host, at: now(), left: servers.size - 1 })
      const end = ending === "dies" ? kill(host) : throwUncaught(host, server)
      return Effect.andThen(Effect.forkDetach(end, { startImmediately: true }), Effect.never)
    })
    const { close, layer } = closable(
      app(crash, host).pipe(
        Layer.provide(ClusterWorkflowEngine.layer),
        Layer.provide(EffectCluster.layer(options)),
        Layer.provide(Layer.effect(SqlClient, connect(awake.await)))
      )
    )
    const server: Server = { node, awake, close }
    servers.set(host, server)
    yield* node.build(layer)
  })

  const replace = (host: string) => Effect.flatMap(start(host), (node) => launch(host, node))

  /** Lets time pass, and restarts the servers that die. */
  const pass = Effect.fnUntraced(function* (seconds: number) {
    for (const until = now() + seconds * 1_000; now() < until;) {
      yield* TestClock.adjust(250)
      for (const [host, { close, node }] of stopping) {
        stopping.delete(host)
        yield* run(close)
        yield* node.stop
        restarts.set(host, now() + restartDelay)
      }
      for (const [host, at] of restarts) if (at <= now() && restarts.delete(host)) yield* replace(host)
    }
  })

  /** Stops all servers cleanly, and only then starts their successors. */
  const redeploy = Effect.gen(function* () {
    for (const { node } of servers.values()) yield* node.stop
    for (const host of hosts) yield* replace(host)
  })

  /** Stops a server cleanly, and starts its successor, which takes `startTime` seconds. */
  const deploy = Effect.fnUntraced(function* (host: string, startTime = 0) {
    const server = servers.get(host)
    if (server === undefined) return
    servers.delete(host)
    yield* server.node.stop
    yield* pass(startTime)
    yield* replace(host)
  })

  for (const host of hosts) yield* launch(host, nodes[host]!)
  const sql = yield* connect(Effect.void)
  const client = yield* nodes.client!.build(
    ClusterWorkflowEngine.layer.pipe(
      Layer.provideMerge(EffectCluster.layerClientOnly(options)),
      Layer.provide(Layer.succeed(SqlClient, sql))
    )
  )
  yield* pass(4)
  return {
    client,
    crashes,
    deploy,
    hosts,
    kill,
    killClient: nodes.client!.kill,
    network,
    now,
    pass,
    redeploy,
    run,
    signal,
    sql
  }
})
