/** Calls an entity on a runner from a node that only has a client. Both share a database of SQLite in memory. */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import * as Entity from "effect/cluster/Entity"
import type { Sharding } from "effect/cluster/Sharding"
import type * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as ManagedRuntime from "effect/ManagedRuntime"
import * as Rpc from "effect/rpc/Rpc"
import * as Scope from "effect/Scope"
import type { SqlClient } from "effect/sql/SqlClient"
import { serveTurns } from "../../../cluster/roles/turns.ts"
import { documents, type Shape } from "./documents.ts"
import { documentSchema } from "./documentSchema.ts"

type Node = Context.Context<Sharding>

export const entity = Entity.make("Mirror", [Rpc.make("Echo", { payload: documentSchema, success: documentSchema })])
export const handlers = entity.toLayer({ Echo: ({ payload }) => Effect.succeed(payload) })
export const calls = Array.from({ length: 64 })

export const shardingConfig = { shardsPerGroup: 1 }

export const serveEntityTurns = (
  start: Effect.Effect<readonly [runner: Node, client: Node], unknown, Scope.Scope | SqlClient>
): void => {
  const runtime = ManagedRuntime.make(SqliteClient.layer({ filename: ":memory:" }))
  const started = Effect.gen(function* () {
    const [runner, client] = yield* start
    yield* Effect.provide(Layer.build(handlers), runner)
    return (yield* Effect.provide(entity.client, client))("one")
  }).pipe(Scope.provide(runtime.scope), (effect) => runtime.runPromise(effect))

  serveTurns(async (kind: Shape | "concurrent") => {
    const mirror = await started
    const [value, concurrency] = kind === "concurrent" ? [documents.small, 32] : [documents[kind], 1]
    const work = Effect.forEach(calls, () => mirror.Echo(value), { concurrency, discard: true })
    return [calls.length, () => runtime.runPromise(work)]
  })
}
