/** The messages between the harness and its runners. Each `at` is a time of `@gc/harness/clock`. */
import type { Trouble } from "@gc/harness/work"

/** The runners of gc, or Effect Cluster's own with plain sockets. */
export type System = "gc" | "stock"

/** The database of all runners: a SQLite file or a PostgreSQL server, which may use a Unix socket. */
export type Database = { readonly file: string } | { readonly url: string; readonly socket?: string | undefined }

/** The settings of all runners of a shop. */
export interface Shop {
  readonly system: System
  readonly database: Database
  readonly carts: number
  /** The delay between an answer of a cart and the next call, in milliseconds, for the first runner and for the others. */
  readonly callEvery: readonly [first: number, other: number]
  /** The `shardLockExpiration`, in milliseconds. */
  readonly lockExpiration: number
}

/** The settings of one runner. */
export interface Role extends Shop {
  readonly name: string
  readonly host: string
  readonly port: number
  readonly peers: ReadonlyArray<string>
  readonly cookie: string
  /** The path of the journal. */
  readonly journal: string
  readonly every: number
}

/** An order to a runner. `join` comes first; `calls` returns the calls since the last query; `round` waits until all carts have answered. */
export type Order = ({ readonly order: "join" } & Role) | { readonly order: "calls" | "round" }

/** The calls of one runner, with those that have no answer yet. */
export interface Calls {
  readonly answered: number
  /** The time of the slowest call in milliseconds. */
  readonly slowest: number
  /** The error messages of failed calls, each once. */
  readonly failures: ReadonlyArray<string>
}

export interface Answers {
  readonly calls: Calls
  readonly round: { readonly at: number }
}

export type Report =
  | { readonly event: "ready"; readonly at: number }
  | { readonly event: "joined"; readonly at: number }
  /** A cart answered from another incarnation than before. */
  | { readonly event: "answered"; readonly at: number; readonly cart: string; readonly by: string }
  | (Trouble & { readonly at: number })

/** The incarnation of a runner, with its process id: `n2/4711`. */
export const incarnationOf = (name: string, pid: number): string => `${name.split("@", 1)[0]}/${pid}`
