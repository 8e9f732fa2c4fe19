import { isReadonlyObject } from "effect/Predicate"
import * as Address from "../../../nodes/Address.ts"
import type { DiagnosisReason } from "../../../errors/internal/diagnosis.ts"
import type { LinkStatus } from "../types/linkStatus.ts"
import type { NodeName } from "../../../nodes/NodeName.ts"
import type { PeerFailure, PeerStatus, Peers } from "../types/peerStatus.ts"
import { utf8 } from "../../../protocol/wire/bytes.ts"
import { maxPayload } from "../../../protocol/wire/frames.ts"
import { isLost } from "../lostMembers.ts"
import { addressOf } from "./publicView.ts"

/** Encodes as many of the first values as fit into `maxBytes`, as the items of a JSON list. */
export const fitting = (
  values: ReadonlyArray<unknown>,
  maxBytes: number
): { readonly text: string; readonly count: number } => {
  const texts: Array<string> = []
  let length = 0
  for (const value of values) {
    const text = JSON.stringify(value)
    length += utf8(text).length + 1
    if (length > maxBytes) break
    texts.push(text)
  }
  return { text: texts.join(), count: texts.length }
}

/**
 * Encodes peers and links to the JSON of REPORT, as many as fit into one frame. The slowest links use at most half of it. Peers without a
 * link come first, except for lost members: there can be thousands, so they come last, starting with the latest loss.
 */
export const encodeReport = (peers: ReadonlyArray<PeerStatus>, links: ReadonlyArray<LinkStatus>): string => {
  const slowest = fitting(
    links.toSorted((one, other) => (other.rtt ?? 0) - (one.rtt ?? 0)),
    maxPayload / 2
  )
  const ordered = [
    ...peers.filter((peer) => peer.state !== "connected" && !isLost(peer)),
    ...peers.filter(({ state }) => state === "connected"),
    ...peers.filter(isLost).sort((one, other) => other.since - one.since)
  ]
  const included = fitting(ordered.map(encodePeer), maxPayload - 64 - slowest.text.length)
  return `{"omitted":${ordered.length - included.count},"links":[${slowest.text}],"peers":[${included.text}]}`
}

const encodePeer = (peer: PeerStatus) => ({
  ...peer,
  addresses: peer.addresses.map(Address.format),
  ...(peer.failure !== undefined && { failure: encodeFailure(peer.failure) })
})

const encodeFailure = ({ address, ...failure }: PeerFailure) => ({
  ...failure,
  ...(address !== undefined && { address: Address.format(address) })
})

const states: ReadonlySet<unknown> = new Set(["connected", "dialing", "waiting", "held"])

const textAt = (record: Readonly<Record<string, unknown>>, key: string): string | undefined =>
  typeof record[key] === "string" ? record[key] : undefined

const numberAt = (record: Readonly<Record<string, unknown>>, key: string): number | undefined =>
  typeof record[key] === "number" ? record[key] : undefined

const listAt = (record: Readonly<Record<string, unknown>>, key: string): ReadonlyArray<unknown> =>
  Array.isArray(record[key]) ? record[key] : []

const decodeFailure = (value: unknown): PeerFailure | undefined => {
  if (!isReadonlyObject(value)) return undefined
  const [address] = addressOf(value["address"])
  return {
    at: numberAt(value, "at") ?? 0,
    ...(address !== undefined && { address }),
    reason: (textAt(value, "reason") ?? "no_connection") as DiagnosisReason,
    detail: textAt(value, "detail") ?? "",
    remedy: textAt(value, "remedy") ?? ""
  }
}

const decodePeer = (value: unknown): ReadonlyArray<PeerStatus> => {
  if (!isReadonlyObject(value) || !states.has(value["state"])) return []
  const name = textAt(value, "name")
  const failure = decodeFailure(value["failure"])
  const nextTryAt = numberAt(value, "nextTryAt")
  const ended = value["ended"]
  const heldBecause = textAt(value, "heldBecause")
  return [
    {
      ...(name !== undefined && { name: name as NodeName }),
      addresses: listAt(value, "addresses").flatMap(addressOf),
      sources: listAt(value, "sources").filter((each) => typeof each === "string"),
      state: value["state"] as PeerStatus["state"],
      since: numberAt(value, "since") ?? 0,
      ...(failure !== undefined && { failure }),
      ...(nextTryAt !== undefined && { nextTryAt }),
      ...(heldBecause !== undefined && { heldBecause }),
      ...(value["isReplaced"] === true && { isReplaced: true }),
      ...(value["isMissed"] === true && { isMissed: true }),
      ...((ended === "down" || ended === "left") && { ended })
    }
  ]
}

const decodeLink = (value: unknown): ReadonlyArray<LinkStatus> => {
  if (!isReadonlyObject(value) || typeof value["name"] !== "string") return []
  const waiting = isReadonlyObject(value["waiting"]) ? value["waiting"] : {}
  const rtt = numberAt(value, "rtt")
  return [
    {
      name: value["name"] as NodeName,
      since: numberAt(value, "since") ?? 0,
      ...(rtt !== undefined && { rtt }),
      waiting: { messages: numberAt(waiting, "messages") ?? 0, bytes: numberAt(waiting, "bytes") ?? 0 }
    }
  ]
}

/** Decodes the JSON of REPORT. Returns `undefined` if it is invalid. Ignores fields of later versions. */
export const decodeReport = (text: string): Peers | undefined => {
  try {
    const value: unknown = JSON.parse(text)
    if (!isReadonlyObject(value) || !Array.isArray(value["peers"])) return undefined
    return {
      peers: value["peers"].flatMap(decodePeer),
      omitted: numberAt(value, "omitted") ?? 0,
      links: listAt(value, "links").flatMap(decodeLink)
    }
  } catch {
    return undefined
  }
}

/** How deeply a question or a report may be nested. Its readers pass on fields that they don't know, and may convert them to JSON again. */
const maxDepth = 64

const isWithin = (value: unknown, levels: number): boolean =>
  typeof value !== "object" ||
  value === null ||
  (levels > 0 && Object.values(value).every((each) => isWithin(each, levels - 1)))

/** Parses a question or a report. Returns `undefined` if it is not JSON, or nested too deeply. */
export const parseReport = (text: string): unknown => {
  try {
    const value: unknown = JSON.parse(text)
    return isWithin(value, maxDepth) ? value : undefined
  } catch {
    return undefined
  }
}
