/** The role and the orders of a process. */
import type { Id, Kind } from "../history.ts"

/** The first argument of the program, as JSON. */
export interface Role {
  readonly id: Id
  readonly kind: Kind
  readonly name: string
  readonly host: string
  readonly port: number
  /** Whether it is one of the processes that are never killed. */
  readonly isElder: boolean
  /** The date at which the machine's monotonic clock was 0, in milliseconds. */
  readonly epoch: number
  readonly cookie: string
  readonly history: string
  /** The static list of a plain node or of the node of the last release. */
  readonly peers: ReadonlyArray<string>
  readonly dns: { readonly domain: string; readonly server: string }
  readonly database: { readonly url: string; readonly socket: string }
  /** The Unix socket at which it serves socket.io. */
  readonly web: string
}

/** A line of stdin, as JSON. */
export type Order =
  | { readonly order: "clock"; readonly offset: number }
  /** Keeps blocking the event loop for `millis` at a time, or stops doing so if that is 0. */
  | { readonly order: "busy"; readonly millis: number }
  | { readonly order: "usage" }
