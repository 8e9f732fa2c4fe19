/** A cluster in virtual time, made with the test tools of either API. */
import { closable } from "@gc/harness/closable"
import { testCluster } from "@gc/node/testing"
import { TestNodes } from "@gc/testkit"
import * as Context from "effect/Context"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as ManagedRuntime from "effect/ManagedRuntime"
import * as Metric from "effect/Metric"
import * as Scope from "effect/Scope"
import * as TestClock from "effect/testing/TestClock"
import { onTestFinished } from "vitest"
import { makeLog } from "./logs.ts"
import type { Api, Code } from "./situations.ts"

/** What has become of a step that runs in the background. */
interface Started {
  outcome: unknown
}

export interface Net<Host extends string> {
  /** The warnings and errors of all nodes. */
  readonly logs: ReadonlyArray<string>
  /** Runs a step on a node, and lets time pass until it is done. */
  readonly on: <A>(host: Host, code: Code<A>) => Promise<A>
  /** Starts a step without waiting for it. Its outcome is `"pending"` until it has a result or an error. */
  readonly start: (host: Host, code: Code<unknown>) => Promise<Started>
  readonly advance: (seconds: number) => Promise<void>
  /** Lets the promises of an app wait in virtual time. */
  readonly sleep: (seconds: number) => Promise<void>
  /** Shuts a node down without a signal, and returns how many whole seconds that has taken. */
  readonly stop: (host: Host) => Promise<number>
  readonly kill: (host: Host) => Promise<void>
  readonly freeze: (host: Host) => Promise<void>
  readonly resume: (host: Host) => Promise<void>
  /** Resets the connection between two hosts. */
  readonly cut: (a: Host, b: Host) => Promise<void>
  /** Drops all packets between two hosts. */
  readonly partition: (a: Host, b: Host) => Promise<void>
}

type Driver<Host extends string> = Omit<Net<Host>, "start">

const startedAt = Date.UTC(2026, 0, 1)

const withNode = async <Host extends string>(hosts: ReadonlyArray<Host>): Promise<Driver<Host>> => {
  const { lines, log } = makeLog()
  const net = await testCluster(hosts, { log, now: startedAt })
  onTestFinished(() => net.close())
  return {
    logs: lines,
    on: (host, { node }) => net.run((async () => node(net.nodes[host]))()),
    advance: (seconds) => net.advance(seconds * 1_000),
    sleep: (seconds) => net.advance(seconds * 1_000),
    stop: async (host) => {
      const since = net.now.getTime()
      await net.nodes[host].leave()
      return Math.round((net.now.getTime() - since) / 1_000)
    },
    kill: async (host) => net.kill(host),
    freeze: async (host) => net.freeze(host),
    resume: async (host) => net.resume(host),
    cut: async (a, b) => net.cut(a, b),
    partition: async (a, b) => net.partition([a], [b])
  }
}

const Result = Context.Service<unknown>("Result")

const withEffect = async <Host extends string>(hosts: ReadonlyArray<Host>): Promise<Driver<Host>> => {
  const { layer, lines } = makeLog()
  const metrics = Layer.succeed(Metric.MetricRegistry, new Map())
  const runtime = ManagedRuntime.make(Layer.mergeAll(TestClock.layer(), layer, metrics))
  onTestFinished(() => runtime.dispose())
  const perform = runtime.runPromise
  const making = Effect.andThen(TestClock.setTime(startedAt), TestNodes.make(hosts))
  const scope = Scope.makeUnsafe()
  onTestFinished(() => perform(Scope.close(scope, Exit.void)))
  const { network, nodes, run } = await perform(Scope.provide(making, scope))
  await perform(TestClock.adjust("1 second"))
  /** What closes the layers of each host, with the latest first. */
  const closings = new Map<Host, Array<Effect.Effect<void>>>()
  const stop = (host: Host) => Effect.andThen(run(Effect.all(closings.get(host) ?? [])), nodes[host].stop)
  return {
    logs: lines,
    on: async <A>(host: Host, { effect }: Code<A>) => {
      const { close, layer } = closable(Layer.effect(Result, effect))
      closings.getOrInsert(host, []).unshift(close)
      return Context.get(await perform(nodes[host].build(layer)), Result) as A
    },
    advance: (seconds) => perform(TestClock.adjust(seconds * 1_000)),
    sleep: (seconds) => perform(Effect.sleep(seconds * 1_000)),
    stop: async (host) => Math.round(Duration.toSeconds((await perform(Effect.timed(stop(host))))[0])),
    kill: (host) => perform(nodes[host].kill),
    freeze: (host) => perform(network.pause(host)),
    resume: (host) => perform(network.resume(host)),
    cut: (a, b) => perform(network.cut(a, b)),
    partition: (a, b) => perform(network.partition([[a], [b]]))
  }
}

/** Starts a node on each host. They stop after the test. */
export const simulate = async <const Host extends string>(api: Api, hosts: ReadonlyArray<Host>): Promise<Net<Host>> => {
  const driver = await (api === "node" ? withNode(hosts) : withEffect(hosts))
  const start = async (host: Host, { effect, node }: Code<unknown>): Promise<Started> => {
    const started: Started = { outcome: "pending" }
    const end = (outcome: unknown): void => void (started.outcome = outcome)
    await driver.on<unknown>(host, {
      node: (cluster) => void (async () => node(cluster))().then(end, end),
      effect: Effect.forkScoped(Effect.match(effect, { onSuccess: end, onFailure: end }), { startImmediately: true })
    })
    return started
  }
  return { ...driver, start }
}
