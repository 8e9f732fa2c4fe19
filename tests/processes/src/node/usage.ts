/** The resources that this process has used, and the frames that it has sent. */
import type { Address } from "@gc/core/Address"
import * as Transport from "@gc/core/Transport"
import { now } from "@gc/harness/clock"
import type { NonEmptyReadonlyArray } from "effect/Array"
import * as Effect from "effect/Effect"
import * as Metric from "effect/Metric"
import * as Option from "effect/Option"
import type { Usage } from "../messages.ts"
import { mapConnections } from "./connections.ts"

const [authFrame, metaFrame] = [0x03, 0x10]

/** The length of the length prefix. */
const prefixBytes = 4

const sent = { frames: 0, frameBytes: 0, writes: 0, handshakes: 0 }

const dialedLinks: Record<string, number> = {}

const linkedAt: Record<string, number> = {}

const count = (
  batch: NonEmptyReadonlyArray<Transport.OutboundFrame>,
  host: string,
  dialed: Address | undefined
): void => {
  sent.writes++
  for (const frame of batch) {
    const head = frame instanceof Uint8Array ? frame : frame[0]
    for (const pieces of Transport.piecesOf(frame)) {
      sent.frames++
      for (const { length } of pieces) sent.frameBytes += length
      sent.frameBytes += prefixBytes
    }
    if (head[0] === authFrame) sent.handshakes++
    if (head[0] === metaFrame) {
      if (dialed !== undefined) {
        const key = `${dialed.host}:${dialed.port}`
        dialedLinks[key] = (dialedLinks[key] ?? 0) + 1
      }
      linkedAt[host] = now()
    }
  }
}

const countConnection = (connection: Transport.Connection, dialed?: Address): Transport.Connection => ({
  ...connection,
  send: (batch) =>
    Effect.tap(connection.send(batch), () =>
      Effect.sync(() =>
        count(
          batch,
          Option.getOrElse(connection.remoteHost, () => ""),
          dialed
        )
      )
    )
})

/** A transport that counts the frames of all connections. */
export const counted = (transport: Transport.Transport["Service"]): Transport.Transport["Service"] =>
  mapConnections(transport, countConnection)

export const usage: Effect.Effect<Usage> = Effect.map(Metric.snapshot, (metrics) => {
  const { system, user } = process.cpuUsage()
  let [gone, junk] = [0, 0]
  for (const metric of metrics) {
    if (metric.type !== "Counter") continue
    if (metric.attributes?.["event"] === "members_gone") gone += Number(metric.state.count)
    if (metric.id === "gc_gossip_ignored_packets_total") junk += Number(metric.state.count)
  }
  return {
    at: now(),
    cpuMillis: (user + system) / 1_000,
    rssBytes: process.memoryUsage.rss(),
    ...sent,
    dialedLinks,
    linkedAt,
    gone,
    junk
  }
})
