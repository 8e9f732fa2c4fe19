/** The compared systems, and the order of the faults. */
import type { FaultName } from "../faults/faults.ts"
import type { Plan } from "../faults/site.ts"

export interface Subject {
  readonly title: string
  readonly plan: Plan
  readonly rounds: number
}

/** The systems. Effect's own runners need half a minute to detect a kill, so they get one round. */
export const subjects = (rounds: number): ReadonlyArray<Subject> => [
  { title: "Effect's own runners, Postgres", plan: { system: "stock", database: "postgres" }, rounds: 1 },
  { title: "gc, Postgres", plan: { system: "gc", database: "postgres" }, rounds },
  { title: "gc, SQLite", plan: { system: "gc", database: "sqlite" }, rounds }
]

/** The faults for one shop. */
export interface Act {
  /** `shardLockExpiration`, in milliseconds. */
  readonly lockExpiration: number
  /** The faults, which are repeated in each round if there are several. */
  readonly repeated: ReadonlyArray<FaultName>
  /** The last fault, which is not ended. */
  readonly last?: FaultName
}

/** The default of Effect is 35 s. Faults that wait for locks to expire use less. */
export const acts: ReadonlyArray<Act> = [
  { lockExpiration: 35_000, repeated: ["kill", "join", "term", "join"] },
  { lockExpiration: 10_000, repeated: ["freeze"], last: "cut" }
]
