/**
 * A process that runs one end of every carrier. The server has one version of each generated schema, and the caller has
 * the other. It also has to run with the last release.
 */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import * as NodeName from "@gc/core/NodeName"
import * as Presence from "@gc/core/Presence"
import * as Program from "@gc/core/Program"
import * as Topics from "@gc/core/Topics"
import * as Static from "@gc/discovery-static"
import * as EffectCluster from "@gc/effect-cluster"
import * as ClusterRpc from "@gc/rpc"
import * as Procedures from "@gc/rpc/Procedures"
import { makeProtocols } from "@gc/rpc/unstable/Protocols"
import * as Tcp from "@gc/transport-tcp"
import * as ClusterSchema from "effect/cluster/ClusterSchema"
import * as ClusterWorkflowEngine from "effect/cluster/ClusterWorkflowEngine"
import * as Entity from "effect/cluster/Entity"
import * as Console from "effect/Console"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as Option from "effect/Option"
import * as Queue from "effect/Queue"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcClient from "effect/rpc/RpcClient"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as RpcServer from "effect/rpc/RpcServer"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as Workflow from "effect/workflow/Workflow"
import { pairOf, type Trial } from "./pairs.ts"
import type { Job } from "./processes.ts"
import { type Arrival, judge, mustArrive, noResults, show } from "./verdicts.ts"

const { address, database, firstSeed, maxValues, pairs }: Job = JSON.parse(process.argv[2] ?? "")
const server = "server@127.0.0.1"

const trials = Array.from({ length: pairs }, (_, index) => pairOf(firstSeed + index)).flat()

const Which = { n: Schema.Int }

/** The schemas that one end uses for its requests and for their replies. */
type Side = readonly [request: "writer" | "reader", reply: "writer" | "reader"]
const [calling, serving]: readonly [Side, Side] = [
  ["writer", "reader"],
  ["reader", "writer"]
]

const rpcsOf = ([request, reply]: Side) =>
  trials.flatMap((trial, index) => [
    Rpc.make(`payload${index}`, { payload: trial[request].schema, success: Schema.String }),
    Rpc.make(`result${index}`, { payload: Which, success: trial[reply].schema }),
    Rpc.make(`error${index}`, { payload: Which, error: Schema.TaggedStruct("Refused", { v: trial[reply].schema }) }),
    Rpc.make(`chunk${index}`, { payload: Which, success: trial[reply].schema, stream: true })
  ])

/** The tags of the RPCs are generated, so the compiler can't match them with their handlers and methods. */
type Handlers = Record<string, (request: unknown) => Effect.Effect<unknown, unknown> | Stream.Stream<unknown>>
type Methods = Record<string, (payload: unknown) => Effect.Effect<unknown, unknown> & Stream.Stream<unknown, unknown>>

const handlersOf = (payloadOf: (request: unknown) => unknown): never => {
  const handlers: Handlers = {}
  for (const [index, { values }] of trials.entries()) {
    const valueOf = (request: unknown) => values[Object(payloadOf(request)).n]
    handlers[`payload${index}`] = (request) => Effect.succeed(show(payloadOf(request)))
    handlers[`result${index}`] = (request) => Effect.succeed(valueOf(request))
    handlers[`error${index}`] = (request) => Effect.fail({ _tag: "Refused", v: valueOf(request) })
    // The second chunk travels without the definition of its shape.
    handlers[`chunk${index}`] = (request) =>
      Stream.concat(Stream.succeed(valueOf(request)), Stream.succeed(valueOf(request)))
  }
  return handlers as never
}

const entityOf = (name: string, side: Side) =>
  Entity.make(name, rpcsOf(side)).annotateRpcs(ClusterSchema.Persisted, name === "persisted")

const workflowsOf = (trial: Trial, index: number, [request, reply]: Side) => {
  const idempotencyKey = ({ n }: { readonly n: number }) => String(n)
  const payload = { ...Which, v: trial[request].schema }
  return {
    payload: Workflow.make(`payload${index}`, { payload, success: Schema.String, idempotencyKey }),
    result: Workflow.make(`result${index}`, { payload: Which, success: trial[reply].schema, idempotencyKey })
  }
}

/** Opens the reader of one message. It emits `null` once it is ready, and then what arrives. */
const Readers = RpcGroup.make(
  Rpc.make("Read", {
    payload: { carrier: Schema.Literals(["channel", "topic", "presence"]), index: Schema.Int, name: Schema.String },
    success: Schema.NullOr(Schema.String),
    stream: true
  }),
  Rpc.make("Ping")
)

const readerOf = Effect.fnUntraced(function* (carrier: string, name: string, { reader: { schema } }: Trial) {
  if (carrier === "channel")
    return Stream.map((yield* Channel.make(name, schema)).messages, ({ message }) => show(message))
  if (carrier === "topic") {
    const events = yield* (yield* Topics.make("topics", schema)).subscribe(name)
    return Stream.map(events, (event) => (event._tag === "Gap" ? null : show(event.message)))
  }
  return Stream.map((yield* Presence.make(name, schema)).changes, ({ value }) => show(value))
})

const sharding = { shardingConfig: { shardsPerGroup: 1, entityReplyPollInterval: 20, entityMessagePollInterval: 50 } }

const serve = Effect.gen(function* () {
  const group = RpcGroup.make(...rpcsOf(serving))
  const readers = Readers.toLayer({
    Read: ({ carrier, index, name }) =>
      Stream.unwrap(
        Effect.map(Effect.orDie(readerOf(carrier, name, trials[index] as Trial)), Stream.prepend<Arrival>([null]))
      ),
    Ping: () => Effect.void
  })
  const entities = ["volatile", "persisted"].map((name) =>
    entityOf(name, serving).toLayer(
      handlersOf((request) => Object(request).payload),
      { concurrency: "unbounded", disableFatalDefects: true }
    )
  )
  const workflows = trials.map((trial, index) => {
    const { payload, result } = workflowsOf(trial, index, serving)
    return Layer.merge(
      payload.toLayer(({ v }) => Effect.succeed(show(v))),
      result.toLayer(({ n }) => Effect.succeed(trial.values[n]))
    )
  })
  const calls = Layer.mergeAll(
    ClusterRpc.layerServer("group", group),
    Layer.provide(RpcServer.layer(group, { disableFatalDefects: true }), ClusterRpc.layerServerProtocol("protocol")),
    Procedures.layerServer(group)
  )
  // The procedures fill the metadata, so the group of the entities is only in the separate list of names.
  yield* Layer.build(Layer.provide(calls, group.toLayer(handlersOf((payload) => payload))))
  yield* Layer.build(Layer.provide(ClusterRpc.layerServer("readers", Readers), readers))
  const runner = Layer.provideMerge(ClusterWorkflowEngine.layer, EffectCluster.layer(sharding))
  yield* Layer.build(Layer.provide(Layer.mergeAll(Layer.empty, ...entities, ...workflows), runner))
  yield* Console.log(`at 127.0.0.1:${(yield* Cluster.Cluster).self.addresses[0]?.port}`)
  return yield* Effect.never
})

const results = noResults()
const hung = "nothing within a minute"

/** Sends each value with `send`, which returns what has arrived. */
const measure = Effect.fnUntraced(function* <R>(
  carrier: string,
  send: (index: number, n: number, trial: Trial) => Effect.Effect<unknown, unknown, R>
) {
  for (const [index, trial] of trials.entries()) {
    for (const [n, value] of trial.values.slice(0, maxValues).entries()) {
      const sent = Effect.catchCause(Effect.scoped(Effect.suspend(() => send(index, n, trial))), () =>
        Effect.succeed(null)
      )
      const arrival = Option.getOrElse(yield* Effect.timeoutOption(sent, "60 seconds"), () => hung)
      judge(results, carrier, trial, value, arrival as Arrival)
      if (arrival === hung) return
    }
  }
})

/** Throws if the server can't read a stored payload. Such a message would wait for another version, so it counts as rejected. */
const checkReadable = (schemaOf: (side: Side) => Schema.Top, payload: unknown): void => {
  const codecOf = (side: Side) => Schema.toCodecJson(schemaOf(side) as Schema.Codec<unknown>)
  const stored = JSON.stringify(Schema.encodeUnknownSync(codecOf(calling))(payload))
  Schema.decodeUnknownSync(codecOf(serving))(JSON.parse(stored))
}

const measureCalls = Effect.fnUntraced(function* (name: string, client: unknown) {
  const call = (tag: string, payload: unknown) => ((client as Methods)[tag] as Methods[string])(payload)
  yield* measure(`${name} payload`, (index, n, trial) => {
    if (name === "persisted entity") checkReadable(([request]) => trial[request].schema, trial.values[n])
    return call(`payload${index}`, trial.values[n])
  })
  yield* measure(`${name} result`, (index, n) => Effect.map(call(`result${index}`, { n }), show))
  yield* measure(`${name} error`, (index, n) =>
    Effect.map(Effect.flip(call(`error${index}`, { n })), (error) =>
      Object(error)._tag === "Refused" ? show(Object(error).v) : null
    )
  )
  yield* measure(`${name} chunk`, (index, n) =>
    Effect.map(Stream.runCollect(call(`chunk${index}`, { n })), (values) =>
      values.length === 2 ? [...new Set(values.map(show))].join(" and then ") : `${values.length} values`
    )
  )
})

const measureMessages = Effect.gen(function* () {
  const readers = (yield* ClusterRpc.makeClients("readers", Readers)).to(server)
  for (const carrier of ["channel", "topic", "presence"] as const) {
    const send = Effect.fnUntraced(function* (index: number, n: number, trial: Trial) {
      const [name, { schema }, value] = [`${carrier}-${index}-${n}`, trial.writer, trial.values[n]]
      const arrivals = yield* readers.Read({ carrier, index, name }, { asQueue: true })
      yield* Queue.take(arrivals)
      if (carrier === "channel") yield* (yield* Channel.make(name, schema)).send(server, value)
      else if (carrier === "topic") yield* (yield* Topics.make("topics", schema)).publish(name, value)
      else yield* (yield* Presence.make(name, schema)).publish("key", value)
      if (mustArrive(carrier, trial, value)) return yield* Queue.take(arrivals)
      // Nothing announces a skipped message, so take what has arrived after two round trips.
      yield* Effect.andThen(readers.Ping(), readers.Ping())
      return Option.getOrNull(yield* Queue.poll(arrivals))
    })
    yield* measure(carrier, send)
  }
})

const measureEntities = Effect.gen(function* () {
  for (const name of ["volatile", "persisted"])
    yield* measureCalls(`${name} entity`, (yield* entityOf(name, calling).client)("one"))
  yield* measure("workflow payload", (index, n, trial) => {
    const payload = { n, v: trial.values[n] }
    checkReadable((side) => workflowsOf(trial, index, side).payload.payloadSchema, payload)
    return workflowsOf(trial, index, calling).payload.execute(payload)
  })
  yield* measure("workflow result", (index, n, trial) =>
    Effect.map(workflowsOf(trial, index, calling).result.execute({ n }), show)
  )
})

const call = Effect.gen(function* () {
  yield* (yield* Cluster.Cluster).awaitMembers(2)
  const group = RpcGroup.make(...rpcsOf(calling))
  yield* measureCalls("ClusterRpc", (yield* ClusterRpc.makeClients("group", group)).any)
  const protocol = yield* (yield* makeProtocols("protocol")).to(NodeName.make(server))
  yield* measureCalls("protocol", yield* Effect.provideService(RpcClient.make(group), RpcClient.Protocol, protocol))
  yield* measureCalls("Procedures", (yield* Procedures.makeClients(group)).any)
  yield* measureMessages
  yield* Effect.provide(
    measureEntities,
    Layer.provideMerge(ClusterWorkflowEngine.layer, EffectCluster.layerClientOnly(sharding))
  )
  yield* Console.log(`results ${JSON.stringify(results)}`)
  return yield* Effect.never
})

const node = address === undefined ? server : "caller@127.0.0.1"
const ClusterLive = Cluster.layer({ cluster: "schemas", node, detector: "wan", cookie: `hex:${"5a".repeat(32)}` }).pipe(
  Layer.provide([Static.layer(address === undefined ? [] : [address]), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

Program.run(
  Effect.gen(function* () {
    return yield* address === undefined ? serve : call
  }).pipe(
    Effect.scoped,
    Effect.provide(
      Layer.provideMerge(Layer.merge(ClusterLive, SqliteClient.layer({ filename: database })), Logger.layer([]))
    ),
    Effect.tapCause((cause) => Console.error(cause))
  )
)
