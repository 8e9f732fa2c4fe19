/** Two servers and a caller in one process, linked over TCP, with the keys of either API behind one interface. */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import * as EffectCluster from "@gc/effect-cluster"
import { type Cluster, join } from "@gc/node"
import * as Registry from "@gc/registry"
import * as Entity from "effect/cluster/Entity"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import * as Scope from "effect/Scope"
import { shared, tcp } from "../cache/measure.ts"
import { startEffectCaller, startEffectServer } from "../cluster/roles/effectPair.ts"

/** Calls each key once, with this many calls at a time. */
export type CallAll = (keys: ReadonlyArray<string>, concurrency: number) => Promise<unknown>

export interface KeyApi {
  /** Opens a registry. `holdAndCall` holds each key on one of the servers just before its call. */
  readonly held: (name: string) => Promise<{ readonly call: CallAll; readonly holdAndCall: CallAll }>
  /** Opens a registry that the servers serve until `close`. */
  readonly started: (name: string) => Promise<{ readonly call: CallAll; readonly close: () => Promise<unknown> }>
  readonly entities?: () => Promise<CallAll>
}

const message = { command: "dim", level: 40, text: "x".repeat(60) }
const schema = Schema.Struct({ command: Schema.String, level: Schema.Int, text: Schema.String })

/** No key ends by itself during a measurement. */
const options = { idleTimeout: "1 hour" } as const

const withPromises =
  (call: (key: string, index: number) => Promise<unknown>): CallAll =>
  (keys, concurrency) => {
    const rest = keys.entries()
    const work = async (): Promise<void> => {
      for (const [index, key] of rest) await call(key, index)
    }
    return Promise.all(Array.from({ length: concurrency }, work))
  }

export const plainApi = async (): Promise<KeyApi> => {
  const nodes: Array<Cluster> = []
  while (nodes.length < 3) {
    const discovery = { static: { nodes: nodes.flatMap(({ self }) => self.addresses) } }
    nodes.push(await join({ ...shared, detector: "wan", transport: { tcp }, discovery }, { log: () => {} }))
  }
  await Promise.all(nodes.map((node) => node.awaitMembers(nodes.length)))
  const echo = (input: unknown): unknown => input
  const open = async (name: string) => {
    const [caller, ...servers] = await Promise.all(nodes.map((node) => node.registry(name)))
    return { servers, callKey: (key: string) => caller!.call(key, message) }
  }
  return {
    held: async (name) => {
      const { callKey, servers } = await open(name)
      const holdAndCall = withPromises((key, index) => (servers[index % 2]!.hold(key, echo), callKey(key)))
      return { call: withPromises(callKey), holdAndCall }
    },
    started: async (name) => {
      const { callKey, servers } = await open(name)
      const serving = servers.map((each) => each.serve(() => ({ handle: echo, stop: () => {} }), options))
      return { call: withPromises(callKey), close: () => Promise.all(serving.map((server) => server.close())) }
    }
  }
}

const withFibers =
  (call: (key: string, index: number) => Effect.Effect<unknown, unknown>): CallAll =>
  (keys, concurrency) =>
    Effect.runPromise(Effect.forEach(keys, call, { concurrency, discard: true }))

export const effectApi = async (): Promise<KeyApi> => {
  const lifetime = Scope.makeUnsafe()
  const perform = <A, E>(effect: Effect.Effect<A, E, Scope.Scope>) => Effect.runPromise(Scope.provide(effect, lifetime))
  const nodes = await perform(Effect.forEach(["one", "two"], (name) => startEffectServer(name, "psk")))
  const callerNode = await perform(startEffectCaller(nodes, "psk"))
  const open = async (name: string) => {
    const make = Registry.make(name, { input: schema, output: schema })
    const [caller, ...servers] = await perform(
      Effect.forEach([callerNode, ...nodes], (node) => Effect.provide(make, node))
    )
    return { servers, callKey: (key: string) => caller!.call(key, message) }
  }
  const entity = Entity.make("Mirror", [Rpc.make("Echo", { payload: schema, success: schema })])
  const openEntities = Effect.gen(function* () {
    const sharding = { shardingConfig: { shardsPerGroup: 1 } }
    const mirror = entity.toLayer({ Echo: ({ payload }) => Effect.succeed(payload) }, { maxIdleTime: "1 hour" })
    yield* Effect.provide(Layer.build(Layer.provide(mirror, Layer.fresh(EffectCluster.layer(sharding)))), nodes[0]!)
    const services = yield* Effect.provide(
      Layer.build(Layer.fresh(EffectCluster.layerClientOnly(sharding))),
      callerNode
    )
    const clientOf = yield* Effect.provide(entity.client, services)
    return withFibers((key) => clientOf(key).Echo(message))
  })
  return {
    held: async (name) => {
      const { callKey, servers } = await open(name)
      const hold = (key: string, index: number) =>
        Scope.provide(servers[index % 2]!.hold(key, Effect.succeed), lifetime)
      return {
        call: withFibers(callKey),
        holdAndCall: withFibers((key, index) => Effect.andThen(hold(key, index), callKey(key)))
      }
    },
    started: async (name) => {
      const { callKey, servers } = await open(name)
      const scope = Scope.makeUnsafe("parallel")
      const start = () => Effect.succeed({ handle: Effect.succeed<typeof message>, stop: () => Effect.void })
      for (const each of servers) await perform(Scope.provide(each.serve(start, options), scope))
      return { call: withFibers(callKey), close: () => perform(Scope.close(scope, Exit.void)) }
    },
    entities: () =>
      perform(
        Effect.flatMap(Layer.build(SqliteClient.layer({ filename: ":memory:" })), (database) =>
          Effect.provide(openEntities, database)
        )
      )
  }
}
