import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Semaphore from "effect/Semaphore"

/** The maximum number of connections to hosts that answer, and also to the others. Further lookups take turns. */
const maxConnections = 32

/** The length of a query's first turn, in milliseconds. Each further turn is twice as long. */
const firstTurn = 250

/** Runs a query once a connection is free. */
export type WithConnection = <A, E>(query: Effect.Effect<A, E>) => Effect.Effect<A, E>

/** The connections that the sources of one discovery share. Hosts that answered their last lookup have their own. */
export interface SharedConnections {
  readonly answering: WithConnection
  /** If more hosts are waiting than there are connections, they take short turns, so that about 128 are tried each second. */
  readonly others: WithConnection
}

export const makeConnections = (): SharedConnections => {
  const answering = Semaphore.makeUnsafe(maxConnections)
  const others = Semaphore.makeUnsafe(maxConnections)
  let queries = 0
  const inTurns = <A, E>(query: Effect.Effect<A, E>, turn: number): Effect.Effect<A, E> => {
    const endOfTurn = Effect.repeat(Effect.sleep(turn), { until: () => queries > maxConnections })
    return Effect.raceFirst(Effect.asSome(query), Effect.as(endOfTurn, Option.none<A>())).pipe(
      others.withPermits(1),
      Effect.flatMap(Option.match({ onSome: Effect.succeed, onNone: () => inTurns(query, 2 * turn) }))
    )
  }
  return {
    answering: (query) => answering.withPermit(query),
    others: (query) =>
      Effect.acquireUseRelease(
        Effect.sync(() => queries++),
        () => inTurns(query, firstTurn),
        () => Effect.sync(() => queries--)
      )
  }
}
