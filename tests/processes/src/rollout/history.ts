/** The facts that the history of a rollout consists of. */

/** The release, or this commit. A version can't tell them apart, because it only changes with the next release. */
export type Build = "old" | "new"

export const directions = ["old to new", "new to old"] as const

export const apis = ["@gc/node", "Effect"] as const

export type Api = (typeof apis)[number]

/** How the nodes find and reach each other. */
export const wirings = ["TCP and one seed", "WebSocket and gossip"] as const

export type Wiring = (typeof wirings)[number]

export const cluster = "rollout"

export const cookie = `hex:${"5a".repeat(32)}`

/** The name of the job for which the nodes of both APIs are candidates. */
export const job = "feed"

/** What the nodes broadcast their numbers with. */
export const media = ["channel", "socket.io"] as const

export type Medium = (typeof media)[number]

/** A process: its slot and a number, such as `n3.2`. */
export type Id = string

/** The first argument of a node's program, as JSON. */
export interface Role {
  readonly id: Id
  readonly api: Api
  readonly name: string
  readonly host: string
  readonly port: number
  /** The only node that its discovery lists. Without one, it uses gossip and WebSocket. */
  readonly seed: string | undefined
  /** Whether it records when its filters have held back messages. */
  readonly checksFilters: boolean
  /** The size of the whole cluster. */
  readonly nodes: number
  readonly history: string
  /** The file in which the schedule of its API stores its runs. */
  readonly store: string
  /** The PostgreSQL database for entities and workflows. Only its Unix socket can be reached from a network namespace. */
  readonly database: { readonly url: string; readonly socket: string }
}

/** The time between two runs of each schedule, in milliseconds. */
export const runInterval = 1_000

/** Each node publishes to all of these in turn, and subscribes to one. */
export const topics = ["red", "green", "blue"] as const

/** The work that nodes with the Effect API ask of each other, with the number of its steps and of the parcels in its answer. */
export const errands = {
  streams: { steps: 1, answers: 30 },
  "calls to entities": { steps: 1, answers: 1 },
  "persisted messages": { steps: 1, answers: 1 },
  "streams of entities": { steps: 1, answers: 10 },
  workflows: { steps: 2, answers: 1 },
  "workflows with a timer": { steps: 2, answers: 0 }
} as const

export type Errand = keyof typeof errands

export type Fact = { readonly by: Id } & Deed

export type Deed =
  // Of the harness:
  | { readonly is: "started"; readonly name: string; readonly api: Api; readonly build: Build }
  | { readonly is: "terminated" }
  | { readonly is: "ended"; readonly how: string }
  // Of a process:
  | { readonly is: "seen"; readonly peer: Id; readonly event: MemberEvent }
  | { readonly is: "calling"; readonly n: number }
  /** It has begun a call or a stream for another process, or a workflow with a timer. */
  | { readonly is: "serving"; readonly what: Work }
  /** A handler has finished. */
  | { readonly is: "served"; readonly caller: Id; readonly n: number }
  | { readonly is: "answered"; readonly n: number; readonly answer: number }
  | { readonly is: "failed"; readonly n: number; readonly error: string }
  | { readonly is: "subscribed"; readonly topic: string }
  | { readonly is: "publishing"; readonly topic: string; readonly n: number }
  | { readonly is: "received"; readonly from: Id; readonly n: number }
  | { readonly is: "gap"; readonly node: string }
  /** It has received a series of messages without any that it didn't want. */
  | { readonly is: "filtered" }
  /** It has stopped calling and publishing. */
  | { readonly is: "quiet" }
  /** It sets its entry in the presence. */
  | { readonly is: "announcing"; readonly n: number }
  /** An entry in its copy of the presence has changed. A removed one has no number. */
  | { readonly is: "entry"; readonly owner: Id; readonly n?: number }
  /** It has become a candidate for the job, and for the schedule of its API. */
  | { readonly is: "candidate" }
  | { readonly is: "running" | "ran"; readonly due: number }
  /** It starts or stops the job. */
  | { readonly is: "leading"; readonly isLeading: boolean }
  | BroadcastDeed
  | ErrandDeed

/** It is about to broadcast a number, or has heard one. */
export interface BroadcastDeed {
  readonly is: "broadcasting" | "heard"
  readonly medium: Medium
  readonly from: Id
  readonly n: number
}

export type ErrandDeed =
  | { readonly is: "asking"; readonly errand: Errand; readonly n: number }
  /** It has finished a step of an errand, counted from 1. */
  | { readonly is: "handled"; readonly caller: Id; readonly n: number; readonly step: number }
  /** The answer has ended, after the parcels with these positions. */
  | { readonly is: "returned"; readonly n: number; readonly indexes: ReadonlyArray<number>; readonly error?: string }
  /** It has received a parcel that differs from what was sent. */
  | { readonly is: "changed"; readonly value: string }

export type Work = "calls" | "streams" | "workflows"

export type MemberEvent = "up" | "down" | "left"
