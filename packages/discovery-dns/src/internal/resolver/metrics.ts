import * as NodeMetric from "@gc/core/NodeMetric"
import type * as Context from "effect/Context"
import { type Mismatch, rcodes } from "./message.ts"

const queries = NodeMetric.counter({
  name: "gc_dns_requests_total",
  description: "Queries to DNS servers, by server, transport and outcome",
  values: { transport: ["udp", "tcp"], outcome: [...Object.keys(rcodes), "failed", "unanswered"] }
})

const ignored = NodeMetric.counter({
  name: "gc_dns_ignored_datagrams_total",
  description: "Datagrams that did not answer the question, by server and reason",
  values: { reason: ["malformed", "id", "question"] satisfies Array<Mismatch> }
})

const truncated = NodeMetric.counter({
  name: "gc_dns_truncated_responses_total",
  description: "Responses that did not fit in a datagram and were requested over TCP, by server"
})

type Services = Context.Context<never>

/** Creates a server's metrics with the value 0, so that they are exported before its first query has ended. */
export const startCounting = (context: Services, server: string): void => {
  for (const counter of [queries, ignored, truncated]) counter.start(context, { server })
}

/** Counts a query that has ended. */
export const countQuery = (
  context: Services,
  attributes: { readonly server: string; readonly transport: "udp" | "tcp"; readonly outcome: string }
): void => queries.add(context, 1, attributes)

/** Counts a datagram that did not answer the question. */
export const countIgnored = (context: Services, server: string, reason: Mismatch): void =>
  ignored.add(context, 1, { server, reason })

/** Counts a truncated response. */
export const countTruncated = (context: Services, server: string): void => truncated.add(context, 1, { server })
