import { limits } from "@gc/core/protocol"
import type { Connection, Transport } from "@gc/core/Transport"
import type * as Clock from "effect/Clock"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"

/** Holds up what arrives on a connection, as lost packets do. `delayOf` returns the milliseconds for which the next frame is held. */
const stalled = (connection: Connection, clock: Clock.Clock, delayOf: () => number): Connection => {
  const arrived: Array<Uint8Array> = []
  let bytes = 0
  return {
    ...connection,
    bytesReceived: () => bytes,
    receive: Effect.gen(function* () {
      if (arrived.length === 0) arrived.push(...(yield* connection.receive))
      const delay = delayOf()
      if (delay > 0) yield* clock.sleep(Duration.millis(delay))
      const frame = arrived.shift()!
      bytes += frame.length
      return [frame] as const
    })
  }
}

/** A transport whose connections can stall one at a time. `delaysOf` is called for each new connection. */
export const stalling = (
  transport: Transport["Service"],
  clock: Clock.Clock,
  delaysOf: (isDialed: boolean) => () => number
): Transport["Service"] => ({
  ...transport,
  dial: (address, security) =>
    Effect.map(transport.dial(address, security), (it) => stalled(it, clock, delaysOf(true))),
  listen: (security) =>
    Effect.map(transport.listen(security), (listener) => ({
      ...listener,
      accept: Effect.map(listener.accept, (it) => stalled(it, clock, delaysOf(false)))
    }))
})

const lowered = (limit: "renewAfterBytes" | "maxLinkBytes") =>
  Effect.suspend(() => {
    const before = limits[limit]
    const set = (bytes: number) => Effect.sync(() => Object.assign(limits, { [limit]: bytes }))
    return Effect.acquireRelease(set(1), () => set(before))
  })

/** Until its scope closes, every link counts as worn out, so that nodes dial a replacement. */
export const wornOut = lowered("renewAfterBytes")

/** Until its scope closes, nodes give up their links without waiting for a replacement. */
export const givenUp = Effect.andThen(wornOut, lowered("maxLinkBytes"))
