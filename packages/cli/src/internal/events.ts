/**
 * The events of members as lines of text or JSON.
 */
import * as Address from "@gc/core/Address"
import type { ClusterEvent } from "@gc/core/ClusterEvent"
import type { LocalNode } from "@gc/core/LocalNode"
import type { Member } from "@gc/core/Member"
import { Reason } from "@gc/core/unstable/Errors"
import * as Effect from "effect/Effect"
import { metadataText } from "./metadataText.ts"
import { paint, print, printable, printJson } from "./output.ts"

/** A line of `--json`, as docs/reference/cli.md describes it. */
export interface EventRecord {
  readonly event: string
  readonly node: string
  readonly instance: string
  /** The time at which gcluster received the event, in ISO 8601. */
  readonly at: string
  readonly metadata?: Member["metadata"]
  readonly [more: string]: unknown
}

const names: Readonly<Record<ClusterEvent["_tag"], string>> = {
  Up: "up",
  Updated: "updated",
  Suspected: "suspected",
  Recovered: "recovered",
  Unreachable: "unreachable",
  Reachable: "reachable",
  Down: "down",
  Left: "left",
  Removed: "removed",
  NameConflict: "name_conflict"
}

const now = (): string => new Date().toISOString()

const addressesOf = (from: { readonly addresses: ReadonlyArray<Address.Address> }): ReadonlyArray<string> =>
  from.addresses.map(Address.format)

/** The events whose records include the details of the member. */
const detailed = new Set(["Up", "Updated"])

const detailsOf = (member: Member): Readonly<Record<string, unknown>> => ({
  generation: member.generation,
  addresses: addressesOf(member),
  metadata: member.metadata,
  ...(member.self && { self: true })
})

/** An event as a record. In `name_conflict`, `instance` is the node that stays, and `other` is the second one. */
export const recordOf = (event: ClusterEvent): EventRecord => ({
  event: names[event._tag],
  node: event.member.name,
  instance: event.member.instance,
  at: now(),
  ...(detailed.has(event._tag) && detailsOf(event.member)),
  ...(event._tag === "Down" && { reason: event.reason }),
  ...(event._tag === "NameConflict" && { other: event.instance })
})

/** A record about this node: `started`, `leaving` or `left`. */
export const recordOfSelf = (event: string, self: LocalNode, more: object = {}): EventRecord => ({
  event,
  node: self.name,
  instance: self.instance,
  at: now(),
  ...more
})

/** The record `started`, with the details that other nodes see. */
export const recordOfStart = (self: LocalNode): EventRecord =>
  recordOfSelf("started", self, { cluster: self.cluster, generation: self.generation, addresses: addressesOf(self) })

const colourOf: Readonly<Record<string, (text: string) => string>> = {
  started: paint.bold,
  up: paint.green,
  recovered: paint.green,
  reachable: paint.green,
  suspected: paint.yellow,
  unreachable: paint.yellow,
  down: paint.red,
  left: paint.blue,
  name_conflict: paint.red
}

/** Adds the explanation to a reason. The reason of a `lost` record is already a sentence, and stays as it is. */
const explainReason = (reason: string): string =>
  Reason.isReason(reason) ? `${reason}: ${Reason.explain(reason).detail}` : printable(reason)

const remarkOf = (record: EventRecord): string => {
  const { addresses, event, metadata, other, reason, self } = record
  const listed = Array.isArray(addresses) ? addresses.join(" ") : ""
  const parts = [
    listed,
    metadataText(metadata ?? {}),
    ...(self === true ? ["(this node)"] : []),
    ...(typeof reason === "string" ? [explainReason(reason)] : []),
    ...(event === "name_conflict"
      ? [`two running nodes share this name; the second one is instance ${String(other).slice(0, 8)}`]
      : [])
  ]
  return parts.filter((part) => part !== "").join("  ")
}

/** A record as text: local time, event, node and details. */
export const lineOf = (record: EventRecord): string => {
  const time = new Date(record.at).toTimeString().slice(0, 8)
  const colour = colourOf[record.event] ?? ((text: string) => text)
  const name = record.event.replace("_", " ")
  return `${paint.dim(time)} ${colour(name.padEnd(13))} ${paint.bold(printable(record.node))}  ${remarkOf(record)}`.trimEnd()
}

/**
 * Returns a function that prints records as JSON or as text. The text leaves out an update that would look like the member's
 * previous row, because gc changes its own metadata as often as a schedule runs.
 */
export const makePrinter = (json: boolean, write = print): ((record: EventRecord) => Effect.Effect<void>) => {
  if (json) return printJson
  const shown = new Map<string, string>()
  return (record) =>
    Effect.suspend(() => {
      const { event, instance } = record
      const remark = remarkOf(record)
      if (event === "updated" && shown.get(instance) === remark) return Effect.void
      if (event === "up" || event === "updated") shown.set(instance, remark)
      if (event === "down" || event === "left") shown.delete(instance)
      return write(lineOf(record))
    })
}
