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
  const internals = cluster.unstableInternals()
  const extend: typeof internals.extend = (declaration) => {
    const extension = internals.extend(declaration)
    if (extension === undefined) return undefined
    const { hasConfirmed, isJoining } = extension.timing
    const timing = {
      ...extension.timing,
      hasConfirmed: (node: string, since: number) => hasConfirmed(node, since - offset()),
      isJoining: (since: number) => isJoining(since - offset())
    }
    return { ...extension, now: () => extension.now() + offset(), timing }
  }
  const skewed = { ...internals, extend }
  return { ...cluster, unstableInternals: () => skewed }
}
