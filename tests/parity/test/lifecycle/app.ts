/** What a plan can do with a node, in a form that fits both APIs. `nodeApp.ts` and `effectApp.ts` implement it. */
import type { Cluster } from "@gc/node"

/** Something that the app has opened. */
export interface Thing {
  /** Settles once it is in place. */
  readonly ready: Promise<unknown>
  /** Settles once its loops have ended. */
  readonly ended: Promise<unknown>
  readonly close: () => Promise<unknown>
}

export interface Numbered {
  readonly number: number
  readonly padding: string
}

/** A loop waits for the promise that this returns. `isLoop` is false in a listener. */
export type OnMessage = (from: string, number: number | "gap", isLoop: boolean) => Promise<unknown> | undefined

/** With Effect, each of these is a loop. */
export type Reading = "listener" | "once" | "loop"

export interface Channel extends Thing {
  /** Starts a reader. `removal` says how closing it removes a listener. */
  readonly read: (reading: Reading, removal: "off" | "all" | "allOfName", onMessage: OnMessage) => Thing
  readonly send: (node: string, message: Numbered) => Promise<unknown>
  readonly broadcast: (message: Numbered) => Promise<ReadonlyArray<string>>
}

export interface Request {
  readonly id: number
  readonly behaviour: "returns" | "throws" | "slow" | "hangs"
  /** The number of items of a stream, and the operations that its handler performs after the last one. */
  readonly items: number
  readonly work: number
}

/** A function of the app, which has to stop when its signal aborts. */
export type Work<A = void> = (signal: AbortSignal, input: A) => Promise<unknown>

export interface Calling {
  /** Rejects with an error that has a `code`, which is `cancelled` after `cancel`, and `thrown` if the handler has thrown. */
  readonly result: Promise<unknown>
  readonly cancel: () => void
}

export interface Entry {
  readonly node: string
  readonly key: string
  readonly value: number
}

export interface Presence extends Thing {
  readonly entries: () => Promise<ReadonlyArray<Entry>>
  readonly publish: (key: string, value: number) => Thing & { readonly update: (value: number) => Promise<unknown> }
}

export interface App {
  /** The cluster of an app that uses `@gc/node`, for the promises that only that API makes. */
  readonly cluster?: Cluster
  readonly name: string
  readonly addresses: ReadonlyArray<string>
  readonly members: () => Promise<ReadonlyArray<{ readonly name: string; readonly metadata: Record<string, string> }>>
  readonly awaitMembers: (count: number) => Promise<unknown>
  readonly watch: (onEvent: (event: string, member: string) => void) => Thing
  readonly annotate: (key: string, value: string) => Promise<unknown>
  /** With `isOdd`, the channel has an asynchronous schema, or with Effect it is a service. */
  readonly channel: (name: string, isOdd: boolean) => Channel
  readonly subscribe: (topic: string, reading: Reading, onMessage: OnMessage) => Thing
  readonly publish: (topic: string, message: Numbered) => Promise<unknown>
  readonly serve: (name: string, isStream: boolean, handle: Work<Request>) => Thing
  /** With `onItem`, the call is a stream. */
  readonly call: (name: string, node: string | undefined, request: Request, onItem?: (item: number) => void) => Calling
  readonly callAll: (name: string, request: Request) => Calling
  readonly presence: (name: string, onChange: (entry: Entry, isSet: boolean) => void) => Presence
  readonly lead: (name: string, job: Work) => Thing
  readonly schedule: (name: string, run: Work) => Thing
  /** An Effect app either closes its scope, or with `isExplicit` first runs `cluster.leave`. */
  readonly leave: (isExplicit: boolean) => Promise<unknown>
}

export interface Joining {
  readonly name: string
  readonly seeds: ReadonlyArray<string>
  readonly maxOps: number
  /** Whether the Effect apps use `ClusterRpc`, which only they understand, instead of `Procedures`. */
  readonly usesGroups: boolean
  readonly log: (level: string, text: string) => void
  readonly replace?: string
  readonly signal?: AbortSignal
}

export const drainTimeout = 700

export const leaderOptions = { settle: 100, stopTimeout: 10_000 }

export const everySecond = "* * * * * *"

/** The tolerant detector keeps a busy machine from looking like a fault. */
export const settings = {
  cluster: "lifecycle",
  cookie: `hex:${"5a".repeat(32)}`,
  detector: "wan",
  drainTimeout
} as const

export const tcp = { host: "127.0.0.1", port: 0 }

export const failure = (code: string, mayHaveRun = true): Error => Object.assign(new Error(code), { code, mayHaveRun })
