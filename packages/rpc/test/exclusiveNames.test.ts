import { assert, describe, it } from "@effect/vitest"
import { Channel, Cluster, Leader, Presence } from "@gc/core"
import * as ClusterRpc from "@gc/rpc"
import * as Procedures from "@gc/rpc/Procedures"
import { TestNodes } from "@gc/testkit"
import { Effect, Exit, Layer, Scheduler, Schema, type Scope } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"

type Take = (name: string, index: number) => Effect.Effect<unknown, unknown, Cluster.Cluster | Scope.Scope>

const groupOf = (name: string) => RpcGroup.make(Rpc.make(name))
const handlersOf = (name: string) => groupOf(name).toLayer({ [name]: () => Effect.void })

const kinds: Record<string, Take> = {
  "an RPC server": (name) => Layer.build(Layer.provide(ClusterRpc.layerServer(name, groupOf(name)), handlersOf(name))),
  "a procedure": (name) => Layer.build(Layer.provide(Procedures.layerServer(groupOf(name)), handlersOf(name))),
  "a channel": (name) => Channel.make(name, Schema.String),
  "a presence": (name) => Presence.make(name, Schema.String),
  "a job": (name) => Leader.make(name),
  "a schedule": (name) =>
    Layer.build(Leader.layerSchedule(name, { cron: "0 * * * *", lastRun: Effect.undefined }, () => Effect.void))
}

describe("two fibers that take one name at the same time", () => {
  it.effect.each(Object.entries(kinds))("have exactly one winner for %s, wherever they yield", ([, take]) =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a"])
      for (let budget = 5; budget < 25; budget++) {
        const start = (index: number) =>
          take(`name${budget}`, index).pipe(
            Effect.provideService(Scheduler.MaxOpsBeforeYield, budget + index * (budget % 2)),
            Effect.provideService(Cluster.Cluster, nodes.a.cluster),
            Effect.exit
          )
        const exits = yield* run(Effect.scoped(Effect.forEach([0, 1], start, { concurrency: 2 })))
        assert.lengthOf(exits.filter(Exit.isSuccess), 1, `with a yield every ${budget} steps`)
      }
    })
  )
})
