import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Tracer from "effect/Tracer"
import { MetricNode } from "../metricNode.ts"

/** Runs a join, so that the metrics of its transport, discovery and resolver belong to the new node. */
export const asNode = <A, E, R>(join: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.suspend(() => Effect.provideService(join, MetricNode, { waiting: [], series: new Map() }))

/** Runs an effect without the current span. Fibers that outlive the join would otherwise extend its trace for days. */
export const outsideSpan = <A>(effect: Effect.Effect<A>): Effect.Effect<A> =>
  Effect.updateContext(effect, (context: Context.Context<never>) => Context.omit(Tracer.ParentSpan)(context))
