import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { once } from "node:events"
import * as net from "node:net"

/** A TCP load balancer on loopback. */
export interface RoundRobin {
  readonly port: number
  /** Sets the ports on loopback that get the connections in turn. Connections wait for this call. */
  readonly forwardTo: (ports: ReadonlyArray<number>) => void
  /** The number of connections so far. */
  readonly connections: () => number
  readonly close: () => void
}

/** Starts a load balancer. It can be listed before its nodes have ports, and they then all dial at the same moment. */
export const startRoundRobin = async (): Promise<RoundRobin> => {
  let forwardTo: RoundRobin["forwardTo"] = () => {}
  const targets = new Promise<ReadonlyArray<number>>((resolve) => (forwardTo = resolve))
  const sockets = new Set<net.Socket>()
  const own = (socket: net.Socket): net.Socket => {
    sockets.add(socket)
    return socket.on("error", () => {}).on("close", () => sockets.delete(socket))
  }
  let connections = 0
  const server = net.createServer({ noDelay: true }, (near) => {
    const turn = connections++
    own(near)
    void targets.then((ports) => {
      if (near.destroyed) return
      const far = own(net.connect({ host: "127.0.0.1", port: ports[turn % ports.length] ?? 0, noDelay: true }))
      near.on("close", () => far.destroySoon()).pipe(far)
      far.on("close", () => near.destroySoon()).pipe(near)
    })
  })
  await once(server.listen(0, "127.0.0.1"), "listening")
  const close = (): void => {
    server.close()
    for (const socket of sockets) socket.destroy()
  }
  return { port: (server.address() as net.AddressInfo).port, forwardTo, connections: () => connections, close }
}

/** Starts a load balancer that closes with the scope. */
export const roundRobin: Effect.Effect<RoundRobin, never, Scope.Scope> = Effect.acquireRelease(
  Effect.promise(startRoundRobin),
  ({ close }) => Effect.sync(close)
)
