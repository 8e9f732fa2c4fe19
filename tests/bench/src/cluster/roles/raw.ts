/**
 * A process of a bare mesh on `node:tls`, with gc's encryption and as many heartbeats. Each node dials those before it in the list and
 * sends its name. It has nothing else of a cluster, and doesn't even notice when heartbeats stop.
 */
import { once } from "node:events"
import { connect, createServer, type TLSSocket } from "node:tls"
import { clientOptions, serverOptions } from "../../roles/tlsOptions.ts"
import { serve, type Slot, type Start } from "./role.ts"

const host = "127.0.0.1"
const secret = "67".repeat(32)

/** The delay after a refused connection, in milliseconds. The peer does not listen yet. */
const redialDelay = 10

const heartbeatInterval = 1_000
const heartbeat = Buffer.alloc(16)

const start: Start = async (self, slots, observer) => {
  const sockets = new Set<TLSSocket>()
  const index = slots.findIndex(({ name }) => name === self.name)

  const onLink = (socket: TLSSocket, peer: string): void => {
    sockets.add(socket.setNoDelay(true).resume())
    socket.on("close", () => {
      sockets.delete(socket)
      observer.gone(peer)
    })
    observer.up(peer)
  }

  const dial = (slot: Slot): void => {
    const socket = connect({ ...clientOptions(secret), host, port: slot.port })
    const redial = (): void => void setTimeout(() => dial(slot), redialDelay)
    socket.once("error", redial).once("secureConnect", () => {
      socket.off("error", redial).on("error", () => {})
      socket.write(self.name)
      onLink(socket, slot.name)
    })
  }

  // Each write is a TLS record, so the name arrives by itself.
  const server = createServer(serverOptions(secret), (socket) => {
    socket.on("error", () => {}).once("data", (name: Buffer) => onLink(socket, name.toString()))
  })
  await once(server.listen(self.port, host), "listening")
  for (const slot of slots.slice(0, index)) dial(slot)

  const beat = (): void => {
    for (const socket of sockets) socket.write(heartbeat)
  }
  // The processes of a real cluster don't start in the same millisecond, so their timers are spread over the interval.
  setTimeout(() => setInterval(beat, heartbeatInterval), (heartbeatInterval * index) / slots.length)

  return {
    leave: async () => {
      for (const socket of sockets) socket.end()
    }
  }
}

await serve(start)
