/** The counterpart of `turns.ts` for work that is an Effect. */
import * as Effect from "effect/Effect"
import * as Scope from "effect/Scope"
import { type Batch, serveTurns } from "./turns.ts"

export type Work = Effect.Effect<unknown, unknown>

/** A batch of calls, of which 32 are in flight. */
export const repeated = (count: number, call: () => Work): Batch<Work> => [
  count,
  Effect.forEach(Array.from({ length: count }), call, { concurrency: 32, discard: true })
]

/** Runs the setup of a process, whose resources last until it is killed. */
export const setUp = <A>(setup: Effect.Effect<A, unknown, Scope.Scope>): Promise<A> =>
  Effect.runPromise(Scope.provide(setup, Scope.makeUnsafe()))

export const serveEffectTurns = <Kind extends string>(batches: Promise<Readonly<Record<Kind, Batch<Work>>>>): void =>
  serveTurns(async (kind: Kind) => {
    const [count, work] = (await batches)[kind]
    return [count, () => Effect.runPromise(work)]
  })
