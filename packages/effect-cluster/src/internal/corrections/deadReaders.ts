/**
 * A persisted stream waits for its reader to acknowledge each item, so it blocks its entity for ever if that reader's process is killed.
 *
 * Nobody can read a stream without a key again. Its request therefore names the reader's process in a header, and the entity's node interrupts
 * the stream once that process has been missing from the cluster, and the stream has sent nothing, for a while.
 */
import { monotonicMillis } from "@gc/core/unstable/Machine"
import type { EntityAddress } from "effect/cluster/EntityAddress"
import { Interrupt } from "effect/cluster/Envelope"
import type { Snowflake } from "effect/cluster/Snowflake"
import * as Effect from "effect/Effect"
import { makeWarning } from "../checks/warning.ts"
import { addHeader, type Correction, type IncomingRequest, withNotifications } from "./correction.ts"
import { needsItsReader } from "./movedReaders.ts"
import { deliver, withSearch } from "./openStreams.ts"

/** The header's name and value are a stored format. */
const header = "gc-reader"

/** For how many milliseconds a reader may be missing. That outlasts a broken link, and the join of a new owner. */
const patience = 25_000

interface OpenStream {
  readonly address: EntityAddress
  /** The `instance` of the reader's node. */
  readonly reader: string
  missingSince: number | undefined
}

const endWarning = ({ entityId, entityType }: EntityAddress): string =>
  `interrupting a persisted stream of ${entityType} ${JSON.stringify(entityId)}, because its reader's node has gone`

export const deadReaders: Correction = (node) => {
  const { cluster, withSharding } = node
  const streams = new Map<Snowflake, OpenStream>()
  const warn = makeWarning()

  const respondTo = ({ envelope, respond }: IncomingRequest): IncomingRequest["respond"] => {
    const reader = envelope.headers[header]
    if (reader === undefined) return respond
    const stream = streams.getOrInsert(envelope.requestId, {
      address: envelope.address,
      reader,
      missingSince: undefined
    })
    return (item) => {
      if (item.reply._tag === "Chunk") stream.missingSince = undefined
      else streams.delete(envelope.requestId)
      return respond(item)
    }
  }

  const search = Effect.gen(function* () {
    const now = yield* monotonicMillis
    const alive = new Set((yield* cluster.members).map(({ instance }) => instance))
    for (const [requestId, stream] of streams) {
      stream.missingSince = alive.has(stream.reader) ? undefined : (stream.missingSince ?? now)
      if (stream.missingSince === undefined || now - stream.missingSince < patience) continue
      const id = yield* withSharding(({ getSnowflake }) => getSnowflake)
      yield* warn(endWarning(stream.address))
      yield* deliver(node, new Interrupt({ id, address: stream.address, requestId }))
    }
  })

  return {
    storage: (base) => withSearch(node, base, { respondTo, search, streams }),
    runners: (base) =>
      withNotifications(base, ({ message }, send) => {
        if (message._tag === "OutgoingRequest" && needsItsReader(message))
          addHeader(message, header, cluster.self.instance)
        return send()
      })
  }
}
