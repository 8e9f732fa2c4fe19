/** The facts that the history of a deploy consists of. */
import type { Api, Id } from "../rollout/history.ts"

/** The version of the app. */
export type Version = 1 | 2

/** The first argument of the app's program, as JSON. */
export interface Role {
  readonly id: Id
  readonly api: Api
  readonly version: Version
  readonly name: string
  readonly host: string
  readonly port: number
  readonly peers: ReadonlyArray<string>
  readonly database: string
  readonly history: string
  /** Whether it only runs entities and workflows, without making calls or taking part in a schedule. */
  readonly isIdle: boolean
}

/** The time between two runs of the schedule, in seconds. Each time of version 1 is also one of version 2. */
export const runIntervals = { 1: 2, 2: 1 } as const

/** The ways in which a value gets to a node of each API, for which the two versions have different schemas. */
export const carriers = {
  "@gc/node": ["procedure input", "procedure output", "topic", "presence"],
  Effect: [
    "procedure input",
    "procedure output",
    "topic",
    "presence",
    "rpc payload",
    "rpc result",
    "entity payload",
    "entity result",
    "workflow payload",
    "workflow result"
  ]
} as const

/** One of those ways, or one that only version 2 has. */
export type Carrier = (typeof carriers)[Api][number] | "new procedure" | "new entity" | "new workflow"

/** Work that has to be done exactly once, whichever nodes come and go. */
export type Job = "order" | "refund" | "coupon"

export type Fact = { readonly by: Id; readonly api: Api; readonly version: Version } & Deed

export type Deed =
  /** It has joined, and is a candidate for the schedule. */
  | { readonly is: "ready" }
  /** It is older than its `entityRegistrationTimeout`. */
  | { readonly is: "aged" }
  | { readonly is: "received"; readonly carrier: Carrier; readonly from: number; readonly wrong: string | undefined }
  | { readonly is: "answered" }
  | { readonly is: "failed"; readonly error: string }
  /** It has stopped while an entity was loading. */
  | { readonly is: "cutShort" }
  /** It is about to start a job, or has done its work. */
  | { readonly is: "asking" | "done"; readonly job: Job; readonly key: string }
  | { readonly is: "ran"; readonly due: number }
