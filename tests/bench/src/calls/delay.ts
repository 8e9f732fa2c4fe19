/** A network with a delay, in the benchmark's own process. */
import { once } from "node:events"
import { type AddressInfo, connect, createServer, type Socket } from "node:net"

export interface Delayed {
  readonly port: number
  readonly close: () => void
}

/** Forwards connections to a port on loopback, and holds all data for some milliseconds in each direction. */
export const delayed = async (target: number, millis: number): Promise<Delayed> => {
  const forward = (from: Socket, to: Socket): void => {
    from.on("data", (data) => setTimeout(() => to.write(data), millis))
    // An error is followed by "close".
    from.on("error", () => {}).on("close", () => to.destroy())
  }
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ host: "127.0.0.1", port: target, noDelay: true })
    forward(near, far)
    forward(far, near)
  })
  await once(server.listen(0, "127.0.0.1"), "listening")
  return { port: (server.address() as AddressInfo).port, close: () => void server.close() }
}
