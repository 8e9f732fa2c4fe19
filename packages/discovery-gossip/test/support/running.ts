import type { DiscoveryContext, Lookup, Source } from "@gc/core/Discovery"
import * as Peer from "@gc/core/Peer"
import { runSource } from "@gc/harness/discovery"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import * as Metric from "effect/Metric"

/** Runs a source until the scope closes. */
export const run = (source: Source, context: DiscoveryContext) => runSource(source, context, (lookup) => lookup)

export type Running = Effect.Success<ReturnType<typeof run>>

/** Formats a lookup: its peers, or `unknown: …`. */
export const textOf = (lookup: Lookup | undefined): string => {
  if (lookup === undefined) return "none yet"
  return lookup._tag === "Unknown"
    ? `unknown: ${lookup.error.message}`
    : lookup.peers.map(Peer.format).toSorted().join(", ")
}

/** Returns the code of a failed lookup. */
export const codeOf = (lookup: Lookup): string | undefined =>
  lookup._tag === "Unknown" ? lookup.error.code : undefined

/** Waits until the last lookup has this text. */
export const untilLookup = (running: Running, text: string) =>
  until(
    text,
    () => textOf(running.lookups.at(-1)) === text,
    () => running.lookups.map(textOf)
  )

/** Returns the counts of a metric by the value of an attribute, or `""` without one. */
export const counts = (id: string, attribute: string, node: string) =>
  Effect.map(Metric.snapshot, (all) => {
    const found = new Map<string, number>()
    for (const each of all) {
      const attributes: Readonly<Record<string, string>> = { ...each.attributes }
      if (each.id !== id || attributes["node"] !== node || each.type !== "Counter") continue
      found.set(attributes[attribute] ?? "", Number(each.state.count))
    }
    return found
  })
