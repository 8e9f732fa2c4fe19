/** Every reason to refuse a handshake, with its number on the wire (GC/1 section 2.6). */
export const codes = {
  version_unsupported: 1,
  busy: 2,
  malformed: 3,
  auth_failed: 4,
  cluster_mismatch: 5,
  name_mismatch: 0x101,
  name_conflict: 0x102,
  stale_incarnation: 0x103,
  already_connected: 0x104,
  self_connect: 0x105,
  not_admitted: 0x106,
  shutting_down: 0x107,
  capability_missing: 0x108,
  too_many_peers: 0x109
} as const

/** The name of a reason, as in logs, events, errors and metrics. */
export type CodeName = keyof typeof codes

/** The number on the wire of a reason to refuse a handshake. */
export type Code = (typeof codes)[CodeName]

/** The reasons that an unauthenticated REJECT can have. */
export type RejectCode = 1 | 2 | 3 | 4 | 5

/** The decision in WELCOME and READY, which their MAC protects: 0 accepts the peer, a code refuses it. */
export type Decision = 0 | Code

/** The decision that accepts a peer. */
export const accepted = 0

/**
 * The next dial after a refusal, times in milliseconds.
 *
 * - `backoff`: after the ordinary backoff of the peer
 * - `backoffCap`: after the longest backoff (30 s)
 * - `after`: not before `ms`
 * - `retryAfter`: not before the `retryAfterMs` of the refusal, or `ms` if that is 0
 * - `untilDiscovered`: not before a discovery source lists the address again
 * - `atOnce`: at once, but only with a higher generation
 * - `unlessHeld`: after `ms`, unless there is a current link to the peer by then
 */
export type Retry =
  | { readonly kind: "backoff" }
  | { readonly kind: "backoffCap" }
  | { readonly kind: "after"; readonly ms: number }
  | { readonly kind: "retryAfter"; readonly ms: number }
  | { readonly kind: "untilDiscovered" }
  | { readonly kind: "atOnce" }
  | { readonly kind: "unlessHeld"; readonly ms: number }

/** What a node does after its handshake was refused. */
export interface Refusal {
  readonly retry: Retry
}

/**
 * When to dial again, for each reason of a refusal (GC/1 section 2.6). `unknown` covers reasons from later versions.
 */
export const refusals: { readonly [Name in CodeName | "unknown"]: Refusal } = {
  version_unsupported: { retry: { kind: "backoffCap" } },
  busy: { retry: { kind: "backoff" } },
  malformed: { retry: { kind: "backoff" } },
  auth_failed: { retry: { kind: "backoffCap" } },
  cluster_mismatch: { retry: { kind: "backoffCap" } },
  name_mismatch: { retry: { kind: "untilDiscovered" } },
  name_conflict: { retry: { kind: "retryAfter", ms: 1_000 } },
  stale_incarnation: { retry: { kind: "atOnce" } },
  already_connected: { retry: { kind: "unlessHeld", ms: 250 } },
  self_connect: { retry: { kind: "after", ms: 600_000 } },
  not_admitted: { retry: { kind: "after", ms: 30_000 } },
  shutting_down: { retry: { kind: "retryAfter", ms: 30_000 } },
  capability_missing: { retry: { kind: "after", ms: 30_000 } },
  too_many_peers: { retry: { kind: "retryAfter", ms: 30_000 } },
  unknown: { retry: { kind: "backoff" } }
}

/** The longest delay that an unauthenticated REJECT can cause, in milliseconds. */
export const maxRejectDelayMs = 30_000

const names: ReadonlyMap<number, CodeName> = new Map(
  Object.entries(codes).map(([name, code]) => [code, name as CodeName])
)

/** The name of a code; `undefined` for one that a later version has added. */
export const codeName = (code: number): CodeName | undefined => names.get(code)

/** Returns the rule for dialling again after a refusal with this code. */
export const refusalOf = (code: number): Refusal => refusals[codeName(code) ?? "unknown"]

/** Whether a code is allowed in an unauthenticated REJECT frame. */
export const isRejectCode = (code: number): code is RejectCode => code >= 1 && code <= 5
