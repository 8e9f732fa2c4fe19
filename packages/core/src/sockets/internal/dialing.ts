import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { Connection, TransportReason } from "../../transport/Transport.ts"
import { ConnectTimeout } from "../../errors/TransportError.ts"
import { openReason } from "./errors.ts"
import type { Wire } from "./wire.ts"

/**
 * The properties that `dialed` needs from an outgoing socket.
 *
 * @category models
 * @since 0.1.0
 */
export interface DialedSocket {
  readonly connecting: boolean
  readonly closed: boolean
  once(event: "close", listener: () => void): unknown
  destroy(): unknown
}

const within = <A>(
  timeout: Duration.Duration,
  socket: DialedSocket,
  effect: Effect.Effect<A, TransportReason>
): Effect.Effect<A, TransportReason> =>
  Effect.timeoutOrElse(effect, {
    duration: timeout,
    orElse: () => Effect.fail(new ConnectTimeout({ millis: Duration.toMillis(timeout), taken: !socket.connecting }))
  })

/** Destroys a socket and waits until its handle is closed. */
const destroy = (socket: DialedSocket): Effect.Effect<void> =>
  Effect.callback((resume) => {
    if (socket.closed) return resume(Effect.void)
    socket.once("close", () => resume(Effect.void))
    socket.destroy()
  })

/**
 * Opens an outgoing connection, which closes with the scope. `connect` creates the socket, and `opened` then has up to
 * `timeout` to get it ready for frames. If the attempt fails or is interrupted, the socket is closed.
 *
 * @category constructors
 * @since 0.1.0
 */
export const dialed = <S extends DialedSocket>(
  connect: () => S,
  timeout: Duration.Duration,
  opened: (socket: S) => Effect.Effect<Wire, TransportReason>
): Effect.Effect<Connection, TransportReason, Scope.Scope> =>
  Effect.uninterruptibleMask((restore) =>
    Effect.gen(function* () {
      const socket = yield* Effect.try({ try: connect, catch: openReason })
      const wire = yield* restore(within(timeout, socket, opened(socket))).pipe(Effect.onError(() => destroy(socket)))
      yield* Effect.addFinalizer(() => wire.close)
      return wire.connection
    })
  )
