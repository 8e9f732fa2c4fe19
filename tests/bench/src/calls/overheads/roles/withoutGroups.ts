/** Entities on several pairs of nodes, each of which lacks some groups of corrections. They share a process, and so its compiled code. */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import * as EffectCluster from "@gc/effect-cluster"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as ManagedRuntime from "effect/ManagedRuntime"
import * as Scope from "effect/Scope"
import { startEffectPairWith } from "../../../cluster/roles/effectPair.ts"
import { serveTurns } from "../../../cluster/roles/turns.ts"
import { importGroups, type Kind, type Variant } from "../groups.ts"
import { documents } from "./documents.ts"
import { calls, entity, handlers, shardingConfig } from "./entityTurns.ts"

const groups = await importGroups()
const complete = { ...groups }

/** The layers read the groups while they are built, so only one pair may start at a time. */
const start = async ({ isPlain, without }: Variant) => {
  for (const [name, group] of Object.entries(complete)) groups[name] = without.includes(name) ? [] : group
  const runtime = ManagedRuntime.make(SqliteClient.layer({ filename: ":memory:" }))
  const clients = await Effect.gen(function* () {
    const { caller, server } = yield* startEffectPairWith(isPlain ? "plain" : "psk")
    const runner = yield* Effect.provide(Layer.build(Layer.fresh(EffectCluster.layer({ shardingConfig }))), server)
    const other = yield* Effect.provide(
      Layer.build(Layer.fresh(EffectCluster.layerClientOnly({ shardingConfig }))),
      caller
    )
    yield* Effect.provide(Layer.build(Layer.fresh(handlers)), runner)
    return { local: yield* Effect.provide(entity.client, runner), remote: yield* Effect.provide(entity.client, other) }
  }).pipe(Scope.provide(runtime.scope), (effect) => runtime.runPromise(effect))
  return { clients, runtime }
}

const pairs = new Map<string, Awaited<ReturnType<typeof start>>>()

serveTurns(async ({ place, variant }: Kind) => {
  const pair = pairs.get(variant.name) ?? (await start(variant))
  pairs.set(variant.name, pair)
  const mirror = pair.clients[place]("one")
  const work = Effect.forEach(calls, () => mirror.Echo(documents.small), { discard: true })
  return [calls.length, () => pair.runtime.runPromise(work)]
})
