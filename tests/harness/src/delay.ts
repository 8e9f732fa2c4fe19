/** A TCP proxy with a delay, in this process. */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { once } from "node:events"
import { type AddressInfo, connect, createServer, type Socket } from "node:net"

export interface Delayed {
  readonly port: number
  readonly close: () => void
}

/** Forwards connections to a port on loopback, and holds all data for some milliseconds in each direction. */
export const delayed = async (target: number, millis: number): Promise<Delayed> => {
  const sockets = new Set<Socket>()
  const forward = (from: Socket, to: Socket): void => {
    sockets.add(from)
    from.on("data", (data) => setTimeout(() => to.write(data), millis))
    // An error is followed by "close".
    from
      .on("error", () => {})
      .on("close", () => {
        sockets.delete(from)
        setTimeout(() => to.destroy(), millis)
      })
  }
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ host: "127.0.0.1", port: target, noDelay: true })
    forward(near, far)
    forward(far, near)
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
