import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Logger from "effect/Logger"
import * as Tracer from "effect/Tracer"
import { attempt } from "../../../safeguards/internal/foreign.ts"
import { MetricNode } from "../../../metrics/internal/metricNode.ts"

/** Wraps the app's loggers, because one that throws would otherwise end the fiber that was logging. */
const guardLoggers = (loggers: ReadonlySet<Logger.Logger<unknown, unknown>>): typeof loggers =>
  new Set(Array.from(loggers, (logger) => Logger.make((entry) => attempt(() => logger.log(entry)))))

/**
 * Runs a join, and with it all fibers of the new node. The metrics of its transport, discovery and resolver then belong
 * to that node, and no logger can stop them.
 */
export const asNode = <A, E, R>(join: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.suspend(() => Effect.provideService(join, MetricNode, { waiting: [], series: new Map() })).pipe(
    Effect.updateService(Logger.CurrentLoggers, guardLoggers)
  )

/** Runs an effect without the current span. Fibers that outlive the join would otherwise extend its trace for days. */
export const outsideSpan = <A>(effect: Effect.Effect<A>): Effect.Effect<A> =>
  Effect.updateContext(effect, (context: Context.Context<never>) => Context.omit(Tracer.ParentSpan)(context))
