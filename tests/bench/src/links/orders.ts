/** The orders to the two processes of a link, and their answers. */

/** The address of the listening process, and the secret of both. */
interface Meeting {
  readonly address: string
  /** 64 hexadecimal digits: the cookie, or the source of the keys. */
  readonly secret: string
}

/** The handling of messages at the listening process: count them, or return them. */
export type Mode = "count" | "echo"

export type Order =
  | { readonly order: "listen"; readonly secret: string }
  | { readonly order: "connect"; readonly meeting: Meeting }
  | {
      readonly order: "expect"
      readonly variant: string
      readonly mode: Mode
      readonly size: number
      readonly count: number
    }
  | { readonly order: "arrival" }
  | { readonly order: "flood"; readonly variant: string; readonly size: number; readonly count: number }
  | { readonly order: "ping"; readonly variant: string; readonly size: number; readonly count: number }
  | {
      readonly order: "request"
      readonly variant: string
      readonly size: number
      readonly count: number
      readonly concurrency: number
    }
  | { readonly order: "usage" }

/** The answers by the names of the orders. Times are milliseconds of `clock.ts`. */
export interface Answers {
  readonly listen: { readonly address: string }
  readonly connect: { readonly connected: true }
  readonly expect: { readonly ready: true }
  readonly arrival: { readonly at: number }
  readonly flood: { readonly startedAt: number }
  /** The time of each round trip in microseconds. */
  readonly ping: { readonly micros: ReadonlyArray<number> }
  readonly request: { readonly startedAt: number; readonly endedAt: number }
  /** CPU time since the start of the last order, in microseconds. */
  readonly usage: { readonly cpuMicros: number }
}
