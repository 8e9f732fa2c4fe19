/** A TCP proxy with a delay, in this process. */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { once } from "node:events"
import { type AddressInfo, connect, createServer, type Socket } from "node:net"

export interface Delayed {
  readonly port: number
  readonly close: () => void
}

/**
 * Forwards connections to a port on loopback, and holds all data for some milliseconds in each direction. The client has to
 * speak first.
 *
 * The target gets a connection together with its first bytes. So does a distant server, which accepts a connection when the last
 * packet of TCP's handshake arrives, because the client's first bytes travel directly behind that packet.
 */
export const delayed = async (target: number, millis: number): Promise<Delayed> => {
  const sockets = new Set<Socket>()
  const later = (step: () => void): void => void setTimeout(() => server.listening && step(), millis)
  const forward = (from: Socket, write: (data: Buffer) => void, destroy: () => void): Socket => {
    sockets.add(from)
    from.on("data", (data: Buffer) => later(() => write(data)))
    // An error is followed by "close".
    from.on("error", () => {})
    return from.on("close", () => {
      sockets.delete(from)
      later(destroy)
    })
  }
  const server = createServer({ noDelay: true }, (near) => {
    let far: Socket | undefined
    const openFar = (): Socket =>
      forward(
        connect({ host: "127.0.0.1", port: target, noDelay: true }),
        (data) => near.write(data),
        () => near.destroy()
      )
    forward(
      near,
      (data) => (far ??= openFar()).write(data),
      () => far?.destroy()
    )
  })
  await once(server.listen(0, "127.0.0.1"), "listening")
  const close = (): void => {
    server.close()
    for (const socket of sockets) socket.destroy()
  }
  return { port: (server.address() as AddressInfo).port, close }
}

/** Runs such a proxy until the scope closes, and returns its port. */
export const delayedPort = (target: number, millis: number): Effect.Effect<number, never, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.promise(() => delayed(target, millis)),
    ({ close }) => Effect.sync(close)
  ).pipe(Effect.map(({ port }) => port))
