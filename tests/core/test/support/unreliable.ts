/** A transport with two addresses, whose connections can stall and break one at a time. */
import * as Address from "@gc/core/Address"
import { type Connection, Reset, type Transport, TransportError } from "@gc/core/Transport"
import type * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import { stalling } from "./stalling.ts"
import { addressOf } from "./world.ts"

/** Another address of a host's listener, as behind a port mapping. */
export const mappedAddressOf = (host: string): Address.Address => Address.make("memory", host, 14_370)

/** One end of a connection. */
export interface End {
  /** Resets this end, which loses whatever it hasn't read. The other end only sees the connection close after its own stalls. */
  readonly reset: Effect.Effect<unknown>
  /** The frames that the node has read, with their times. Each is cut off after 64 bytes. */
  readonly reads: Array<{ readonly frame: Uint8Array; readonly at: number }>
  readonly openedAt: number
  /** This is `Infinity` while the end is open. */
  closedAt: number
  /** Whether the node has seen it break. */
  hasFailed: boolean
}

/** Returns the transport, and all the ends that it has opened. `delaysOf` is that of `stalling`. */
export const unreliable = (transport: Transport["Service"], clock: Clock.Clock, delaysOf: () => () => number) => {
  const ends: Array<End> = []
  const now = () => clock.currentTimeMillisUnsafe()
  const breakable = Effect.fnUntraced(function* (connection: Connection) {
    const { remote } = connection
    const broken = Latch.makeUnsafe()
    const error = new TransportError({
      transport: "memory",
      address: remote,
      reason: new Reset({ code: "ECONNRESET" })
    })
    const untilBroken = <A>(effect: Effect.Effect<A, TransportError>) =>
      Effect.raceFirst(Effect.andThen(broken.await, Effect.fail(error)), effect)
    const end: End = { reset: broken.open, reads: [], openedAt: now(), closedAt: Infinity, hasFailed: false }
    ends.push(end)
    yield* Effect.addFinalizer(() => Effect.sync(() => (end.closedAt = now())))
    const note = (frames: ReadonlyArray<Uint8Array>) =>
      Effect.sync(() => {
        for (const frame of frames) end.reads.push({ frame: Uint8Array.from(frame.subarray(0, 64)), at: now() })
      })
    const send: Connection["send"] = (batch) => untilBroken(connection.send(batch))
    const receive = untilBroken(connection.receive).pipe(
      Effect.tap(note),
      Effect.tapError(({ reason }) => Effect.sync(() => (end.hasFailed = reason._tag === "Reset")))
    )
    return { ...connection, receive, send } satisfies Connection
  })
  const slow = stalling(transport, clock, delaysOf)
  const wrapped: Transport["Service"] = {
    ...transport,
    dial: (address, security) => Effect.flatMap(slow.dial(addressOf(address.host), security), breakable),
    listen: (security) =>
      Effect.map(slow.listen(security), (it) => ({ ...it, accept: Effect.flatMap(it.accept, breakable) }))
  }
  return { ends, transport: wrapped }
}
