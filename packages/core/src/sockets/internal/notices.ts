import type * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import { counter } from "../../metrics/NodeMetric.ts"
import { isLogDue } from "../../protocol/node/base/logLimit.ts"
import * as Reason from "../../errors/internal/reasons.ts"
import type { SecurityProblem } from "../../errors/TransportError.ts"
import { endingWith } from "../../safeguards/internal/logLines.ts"
import { socketErrorCode, tlsReason } from "./errors.ts"

/** Each warning is logged once, for at most 64 different ones. */
const warningLimit = { every: Infinity, keys: 64 }

const dropReasons = ["evicted", "handshake", "refused", "unproven", "cut", "closing"] satisfies Array<DropReason>

const countersOf = (transport: string) => ({
  accepted: counter({
    name: `gc_${transport}_accepted_connections_total`,
    description: "Incoming connections that the node accepted"
  }),
  dropped: counter({
    name: `gc_${transport}_dropped_connections_total`,
    description: "Incoming connections that were dropped before the node accepted them, by reason",
    values: { reason: dropReasons }
  }),
  acceptErrors: counter({
    name: `gc_${transport}_listener_errors_total`,
    description: "Errors of listening sockets, by code",
    values: { code: ["EMFILE", "ENFILE", "ENOBUFS", "ENOMEM"] }
  })
})

/**
 * The reason why an incoming connection was dropped before `accept` could return it.
 *
 * - `evicted`: too many connections were pending, so this one was closed to make room for a newer one.
 * - `handshake`: the connection closed, failed or timed out before its handshake had finished.
 * - `refused`: its HTTP request didn't ask for a gc WebSocket.
 * - `unproven`: the TLS handshake succeeded, but didn't authenticate a node.
 * - `cut`: the connection failed while it was waiting to be accepted.
 * - `closing`: the listener was closed.
 */
export type DropReason = "evicted" | "handshake" | "refused" | "unproven" | "cut" | "closing"

/**
 * Records what happens to a listener's connections. Every event is counted in the metrics, but each kind of warning is
 * only logged once.
 */
export class Notices {
  /** The listener's address, as it appears in the log. */
  address: string
  readonly #context: Context.Context<never>
  readonly #counters: ReturnType<typeof countersOf>
  readonly #loggedAt = new Map<string, number>()

  constructor(transport: string, address: string, context: Context.Context<never>) {
    this.#counters = countersOf(transport)
    this.address = address
    this.#context = context
    for (const each of Object.values(this.#counters)) each.start(context)
  }

  accepted(): void {
    this.#counters.accepted.add(this.#context, 1)
  }

  dropped(reason: DropReason): void {
    this.#counters.dropped.add(this.#context, 1, { reason })
  }

  /**
   * Reports that the server failed to accept a connection, for example because too many files are open. The server
   * keeps listening.
   */
  acceptError(error: Error): void {
    const code = socketErrorCode(error)
    this.#counters.acceptErrors.add(this.#context, 1, { code })
    this.#warnOnce("cannot accept a connection", code)
  }

  /**
   * Reports a failed TLS handshake. Connections that close without attempting a handshake aren't logged, because port
   * scanners do that all the time. Neither are handshakes that time out, which says nothing about TLS: one of the two
   * processes was paused, and that process names the cause in its own log.
   */
  handshakeError(error: Error, host?: string): void {
    if (["ECONNRESET", "ERR_TLS_HANDSHAKE_TIMEOUT"].includes(socketErrorCode(error))) return
    const { message, problem } = tlsReason(error)
    this.#warnOnce("refused a connection", message, host, problem)
  }

  /** Reports a TLS handshake that succeeded without authenticating a node. */
  unproven(detail: string, host?: string, problem?: SecurityProblem): void {
    this.dropped("unproven")
    this.#warnOnce("refused a connection", detail, host, problem)
  }

  /** Reports an HTTP request that was refused. It only shows up in the metrics once its connection closes. */
  refused(detail: string): void {
    this.#warnOnce("refused a request", detail)
  }

  /**
   * Logs a warning the first time. The host does not make it a different one, because any number of hosts can connect.
   */
  #warnOnce(what: string, why: string, host?: string, problem?: SecurityProblem): void {
    if (!isLogDue(this.#loggedAt, `${what}: ${why}`, 0, warningLimit)) return
    const from = host === undefined ? "" : ` from ${host}`
    const text = `${this.address}: ${what}${from}: ${why}; if this happens again, it will be counted but not logged`
    Effect.runForkWith(this.#context)(Effect.logWarning(endingWith(text, problem && Reason.codeOf(problem))))
  }
}
