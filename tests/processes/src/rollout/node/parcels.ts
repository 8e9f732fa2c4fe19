/** The streams, entities and workflows of a node that uses the Effect API. Whoever gets a parcel from them checks every field. */
import * as ClusterRpc from "@gc/rpc"
import * as ClusterSchema from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as Activity from "effect/workflow/Activity"
import * as DurableClock from "effect/workflow/DurableClock"
import * as Workflow from "effect/workflow/Workflow"
import type { WorkflowEngine } from "effect/workflow/WorkflowEngine"
import { inspect, isDeepStrictEqual } from "node:util"
import { type Errand, errands, type Id } from "../history.ts"
import { repeatAll } from "./activities.ts"
import { layerRunner } from "./runner.ts"
import { patience, record, role } from "./self.ts"

const Parcel = Schema.Struct({
  /** The process that has started the errand, and its number there. */
  by: Schema.String,
  n: Schema.Int,
  /** The position in the answer, or 0 in a request. */
  index: Schema.Int,
  weight: Schema.Finite,
  sent: Schema.Date,
  note: Schema.optional(Schema.String),
  content: Schema.Union([
    Schema.TaggedStruct("Letter", { lines: Schema.Array(Schema.String) }),
    Schema.TaggedStruct("Coins", { amount: Schema.BigInt })
  ])
})

type Parcel = typeof Parcel.Type

const parcelOf = (by: Id, n: number, index: number): Parcel => ({
  by,
  n,
  index,
  weight: n / 7 - index,
  sent: new Date(n * 86_400_000 + index),
  ...((n + index) % 3 > 0 && { note: `für ${by}` }),
  content:
    (n + index) % 2 === 0
      ? { _tag: "Letter", lines: [by, "✉".repeat(index % 5)] }
      : { _tag: "Coins", amount: 2n ** 70n + BigInt(index) }
})

/** Records a parcel that isn't one of this errand, or that differs from what was sent. */
const check = (parcel: Parcel, { by, n }: Pick<Parcel, "by" | "n"> = parcel): void => {
  if (!isDeepStrictEqual(parcel, parcelOf(by, n, parcel.index))) record({ is: "changed", value: inspect(parcel) })
}

/** Does one step of an errand, and returns the first parcel of its answer. */
const handle = (request: Parcel, step = 1): Effect.Effect<Parcel> =>
  Effect.sync(() => {
    check(request)
    record({ is: "handled", caller: request.by, n: request.n, step })
    return parcelOf(request.by, request.n, 1)
  })

/** The handler runs ahead of its caller in each burst. The pauses make it likely that a node has a stream open when it is told to leave. */
const streamOf = (errand: Errand, request: Parcel): Stream.Stream<Parcel> =>
  Stream.range(1, errands[errand].answers, 5).pipe(
    Stream.mapArrayEffect((chunk) =>
      chunk[0] % 15 === 1 ? Effect.as(Effect.sleep(300), chunk) : Effect.succeed(chunk)
    ),
    Stream.map((index) => parcelOf(request.by, request.n, index)),
    Stream.onEnd(handle(request))
  )

const signature = { payload: { parcel: Parcel }, success: Parcel }

const Streams = RpcGroup.make(Rpc.make("List", { ...signature, stream: true }))

const StreamsLive = Layer.provide(
  ClusterRpc.layerServer("streams", Streams),
  Streams.toLayer({
    List: ({ parcel }) => {
      if (parcel.by !== role.id) record({ is: "serving", what: "streams" })
      return streamOf("streams", parcel)
    }
  })
)

const Depot = Entity.make("Depot", [
  Rpc.make("Weigh", signature),
  Rpc.make("Store", signature).annotate(ClusterSchema.Persisted, true),
  Rpc.make("List", { ...signature, stream: true })
])

const DepotLive = Depot.toLayer({
  Weigh: ({ payload }) => handle(payload.parcel),
  Store: ({ payload }) => handle(payload.parcel),
  List: ({ payload }) => streamOf("streams of entities", payload.parcel)
})

const Delivery = Workflow.make("Delivery", {
  payload: { parcel: Parcel, isSlow: Schema.Boolean },
  success: Parcel,
  idempotencyKey: ({ parcel }) => `${parcel.by}/${parcel.n}`
})

/** A slow delivery outlasts a replacement, so one build often continues from what the other has stored. */
const DeliveryLive = Delivery.toLayer(
  Effect.fnUntraced(function* ({ isSlow, parcel }) {
    const pack = Effect.tap(handle(parcel), () =>
      Effect.sync(() => isSlow && record({ is: "serving", what: "workflows" }))
    )
    const packed = yield* Activity.make({ name: "Pack", success: Parcel, execute: pack })
    check(packed, parcel)
    if (isSlow) yield* DurableClock.sleep({ name: "Travel", duration: "10 seconds", inMemoryThreshold: 0 })
    return yield* Activity.make({ name: "Deliver", success: Parcel, execute: handle(packed, 2) })
  })
)

export const ParcelsLive = Layer.mergeAll(StreamsLive, DepotLive, DeliveryLive).pipe(
  Layer.provideMerge(layerRunner(role.database, { entityTerminationTimeout: patience }))
)

/** Starts one errand after the other, and returns a function that stops this and waits for the last answers. */
export const startErrands = Effect.gen(function* () {
  const streams = yield* ClusterRpc.makeClients("streams", Streams)
  const depots = yield* Depot.client
  const depotOf = ({ n }: Parcel) => depots(`${role.name}/${n % 10}`)
  const ways: Record<Errand, (parcel: Parcel) => Stream.Stream<Parcel, unknown, WorkflowEngine>> = {
    streams: (parcel) => streams.any.List({ parcel }),
    "calls to entities": (parcel) => Stream.fromEffect(depotOf(parcel).Weigh({ parcel })),
    "persisted messages": (parcel) => Stream.fromEffect(depotOf(parcel).Store({ parcel })),
    "streams of entities": (parcel) => depotOf(parcel).List({ parcel }),
    workflows: (parcel) => Stream.fromEffect(Delivery.execute({ parcel, isSlow: false })),
    "workflows with a timer": (parcel) =>
      Stream.fromEffectDrain(Delivery.execute({ parcel, isSlow: true }, { discard: true }))
  }

  let count = 0
  const start = (errand: Errand) =>
    Effect.suspend(() => {
      const request = parcelOf(role.id, ++count, 0)
      const indexes: Array<number> = []
      const receive = (parcel: Parcel) =>
        Effect.sync(() => {
          check(parcel, request)
          indexes.push(parcel.index)
        })
      record({ is: "asking", errand, n: request.n })
      return Effect.matchCause(Stream.runForEach(ways[errand](request), receive), {
        onSuccess: () => record({ is: "returned", n: request.n, indexes }),
        onFailure: (cause) => record({ is: "returned", n: request.n, indexes, error: Cause.pretty(cause) })
      })
    })

  const run = Effect.runPromiseWith(yield* Effect.context<WorkflowEngine>())
  const inTurn =
    (...some: ReadonlyArray<Errand>) =>
    () =>
      run(Effect.forEach(some, start))
  return repeatAll([
    [1_000, inTurn("streams")],
    [2_000, inTurn("calls to entities", "persisted messages", "streams of entities")],
    [5_000, inTurn("workflows", "workflows with a timer")]
  ])
})
