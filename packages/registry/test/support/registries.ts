import type { Cluster, Service } from "@gc/core/Cluster"
import type { TestNodes } from "@gc/testkit"
import { Context, Effect, Layer, type Scope } from "effect"

const Opened = Context.Service<unknown>("Opened")

/** Opens something for as long as a node runs. Also returns the node's services, such as its clock. */
export const openOn = <A, E>(node: TestNodes.TestNode, open: Effect.Effect<A, E, Cluster | Scope.Scope>) =>
  Effect.map(
    node.build(Layer.merge(Layer.effect(Opened, open), Layer.effectContext(Effect.context<never>()))),
    (services) => ({ services, value: Context.get(services, Opened) as A })
  )

/** The same node, for features that are to see a clock which is `offset` milliseconds ahead. */
export const withClock = (cluster: Service, offset: () => number): Service => {
  const handle = cluster.unstableHandle()
  const skewed = {
    ...handle,
    now: () => handle.now() + offset(),
    hasConfirmed: (node: string, since: number) => handle.hasConfirmed(node, since - offset()),
    isJoining: (since: number) => handle.isJoining(since - offset())
  }
  return { ...cluster, unstableHandle: () => skewed }
}
