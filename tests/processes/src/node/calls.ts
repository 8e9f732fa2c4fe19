/** Calls between nodes: a server, and callers that call without a pause. */
import * as Cluster from "@gc/core/Cluster"
import { now } from "@gc/harness/clock"
import * as ClusterRpc from "@gc/rpc"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as FiberSet from "effect/FiberSet"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import type { Answers, CallOrder, CallOutcome } from "../messages.ts"
import { report } from "./reporter.ts"

const payload = { call: Schema.String, millis: Schema.Int }
const Work = RpcGroup.make(
  Rpc.make("Once", { payload }),
  Rpc.make("Repeatable", { payload }).annotate(ClusterRpc.Repeatable, true)
)

let isServing = false
let isHolding = false
let lastCall = 0
const outcomes: Array<CallOutcome> = []
let callersEnd: Effect.Effect<void> = Effect.void

const handle = ({ call, millis }: { readonly call: string; readonly millis: number }) =>
  report({ event: "handler", call, interrupted: false }).pipe(
    Effect.andThen(Effect.suspend(() => (isHolding ? Effect.never : Effect.sleep(millis)))),
    Effect.onInterrupt(() => report({ event: "handler", call, interrupted: true }))
  )

const WorkLive = ClusterRpc.layerServer("work", Work).pipe(
  Layer.provide(Work.toLayer({ Once: handle, Repeatable: handle }))
)

const startCallers = Effect.fnUntraced(function* ({
  callers,
  isRepeatable,
  millis
}: CallOrder & { readonly order: "call" }) {
  const { any } = yield* ClusterRpc.makeClients("work", Work)
  const method = isRepeatable ? any.Repeatable : any.Once
  const running = yield* FiberSet.make<void>()
  let isCalling = true
  const caller = Effect.gen(function* () {
    while (isCalling) {
      const call = `${process.pid}-${lastCall++}`
      const from = now()
      const exit = yield* Effect.exit(method({ call, millis }))
      const failure = Exit.isSuccess(exit) ? undefined : yield* Effect.flip(exit)
      const reason = failure && (ClusterRpc.failureOf(failure)?.reason ?? failure.message)
      outcomes.push({ call, from, to: now(), ...(reason !== undefined && { failure: reason }) })
    }
  })
  for (let each = 0; each < callers; each++) yield* FiberSet.run(running, caller)
  callersEnd = Effect.suspend(() => {
    isCalling = false
    return FiberSet.awaitEmpty(running)
  })
})

/** Handles an order about calls, and returns the answer. */
export const handleCallOrder = Effect.fnUntraced(function* (cluster: Cluster.Service, order: CallOrder) {
  const provide = Effect.provideService(Cluster.Cluster, cluster)
  switch (order.order) {
    case "serve":
      if (!isServing) yield* provide(Layer.build(WorkLive))
      isServing = true
      return { at: now() } satisfies Answers["serve"]
    case "hold":
      isHolding = true
      return { at: now() } satisfies Answers["hold"]
    case "call":
      yield* provide(startCallers(order))
      return { at: now() } satisfies Answers["call"]
    case "endCalls":
      yield* callersEnd
      return { calls: outcomes.splice(0) } satisfies Answers["endCalls"]
  }
})
