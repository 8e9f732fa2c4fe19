import { once } from "node:events"
import { type AddressInfo, connect, createServer, type Socket } from "node:net"
import { setTimeout as sleep } from "node:timers/promises"

/** A connection between two nodes, which a test can delay, hold and reset. */
export class Wire {
  bytes = 0
  /** Nothing passes until this promise has resolved. */
  held: Promise<unknown> | undefined
  readonly #ends: ReadonlyArray<Socket>

  constructor(near: Socket, far: Socket, delay: number) {
    this.#ends = [near, far]
    this.#forward(near, far, delay)
    this.#forward(far, near, delay)
  }

  #forward(from: Socket, to: Socket, delay: number) {
    let last: Promise<unknown> = Promise.resolve()
    const later = (action: () => void) =>
      (last = Promise.all([last, this.held, delay > 0 && sleep(delay)]).then(action))
    from.on("error", () => {})
    from.on("data", (chunk: Buffer) => {
      this.bytes += chunk.length
      void later(() => to.write(chunk))
    })
    from.on("end", () => void later(() => to.end()))
    from.on("close", () => void later(() => to.destroySoon()))
  }

  reset() {
    for (const end of this.#ends) end.destroy()
  }
}

/** Starts a proxy in front of a node's port, and adds each of its connections to `wires`. */
export const startProxy = async (target: number, delay: number, wires: Array<Wire>) => {
  const options = { noDelay: true, allowHalfOpen: true }
  const server = createServer(options, (near) => {
    wires.push(new Wire(near, connect({ ...options, host: "127.0.0.1", port: target }), delay))
  })
  await once(server.listen(0, "127.0.0.1"), "listening")
  return { address: `127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => void server.close() }
}
