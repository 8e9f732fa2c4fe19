/** Scenarios: faults that are injected into a cluster, with the measurements of what it does. */
import { type HarnessError, loopbackSlots, type Slot } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { type NodeFleet, makeFleet } from "../harness/fleet.ts"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import type { Row } from "../report/rows.ts"

export interface RunContext {
  readonly nodes: number
  /** Whether to take each kind of step only once, and to wait no longer than the events need. */
  readonly isBrief?: boolean
  /** For `nemesis`: how long it injects faults, the seed that chooses them, and the folder for its history. */
  readonly minutes?: number
  readonly seed?: number
  readonly logs?: string | undefined
  /** Prints a line of progress. */
  readonly progress: (text: string) => void
}

export interface Scenario {
  readonly name: string
  readonly about: string
  /** The number of nodes unless `--nodes` is given. Default: 10. */
  readonly nodes?: number
  /** Whether it needs network namespaces. */
  readonly namespaces?: true
  readonly run: (stage: RunContext) => Effect.Effect<ReadonlyArray<Row>, HarnessError, Scope.Scope>
}

/** The shortest time in which a false Down would appear: the silence after which a member is down, and a second. */
export const briefWatchMillis = 7_000

/** Makes a fleet on loopback. */
export const loopbackFleet = (nodes: number) => Effect.flatMap(loopbackSlots(nodes), makeFleet)

export const slotOf = (fleet: NodeFleet, member: NodeProcess): Slot =>
  fleet.slots.find(({ name }) => name === member.name) as Slot
