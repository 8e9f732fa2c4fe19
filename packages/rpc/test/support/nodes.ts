import * as Cluster from "@gc/core/Cluster"
import type { Preset } from "@gc/core/ClusterOptions"
import { logTo } from "@gc/harness/logs"
import { TestNodes } from "@gc/testkit"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as References from "effect/References"

export interface TestNode extends TestNodes.TestNode {
  readonly name: string
  /** Runs an effect with the cluster and the clock of this node. Unlike `build`, it uses the caller's scope. */
  readonly run: <A, E, R>(effect: Effect.Effect<A, E, R>) => Effect.Effect<A, E, Exclude<R, Cluster.Cluster>>
}

/** Starts nodes with a preset for the failure detector, and returns them by host, with the warnings that they log. */
export const makeNodesWith = Effect.fnUntraced(function* <const Host extends string>(
  detector: Preset,
  ...hosts: ReadonlyArray<Host>
) {
  const warnings: Array<string> = []
  const logging = Effect.provide(Layer.merge(logTo(warnings), Layer.succeed(References.MinimumLogLevel, "Warn")))
  const { network, nodes, start } = yield* logging(TestNodes.make(hosts, { cluster: { detector } }))
  const withRun = (host: string, node: TestNodes.TestNode): TestNode => ({
    ...node,
    name: node.cluster.self.name,
    run: (effect) =>
      Effect.provideService(
        Effect.updateService(effect, Clock.Clock, () => network.clock(host)),
        Cluster.Cluster,
        node.cluster
      )
  })
  const all = Object.fromEntries(hosts.map((host) => [host, withRun(host, nodes[host])])) as Record<Host, TestNode>
  return {
    ...all,
    network,
    warnings,
    start: (host: string) => Effect.map(logging(start(host)), (node) => withRun(host, node))
  }
})

/** Starts nodes that notice failures quickly enough for a test on the real clock. */
export const makeNodes = <const Host extends string>(...hosts: ReadonlyArray<Host>) => makeNodesWith("test", ...hosts)
