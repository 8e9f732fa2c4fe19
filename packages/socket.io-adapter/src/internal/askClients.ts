import { Adapter, type BroadcastOptions } from "socket.io-adapter"

interface AskedSocket {
  /** The callbacks that wait for the client's acknowledgements, by the ID of their packet. */
  readonly acks: Map<unknown, unknown>
}

/** The private method with which an adapter visits its matching sockets. */
interface Visiting {
  readonly apply: (opts: BroadcastOptions, visit: (socket: AskedSocket) => void) => void
}

/**
 * Asks the matching clients of one adapter for acknowledgements, and returns their number. After the timeout, it frees the
 * callbacks of those that haven't answered, which socket.io only does on the server that made the call.
 */
export const askClients = (
  adapter: Adapter,
  packet: { readonly id?: unknown },
  opts: BroadcastOptions,
  ack: (value: unknown) => void
): number => {
  const sockets: Array<AskedSocket> = []
  ;(adapter as unknown as Visiting).apply(opts, (socket) => sockets.push(socket))
  let asked = 0
  let answered = 0
  let timer: NodeJS.Timeout | undefined
  const onAck = (value: unknown): void => {
    if (++answered === asked) clearTimeout(timer)
    ack(value)
  }
  Adapter.prototype.broadcastWithAck.call(adapter, packet, opts, (clientCount) => (asked = clientCount), onAck)
  const { id } = packet
  if (asked > 0) timer = setTimeout(() => sockets.forEach(({ acks }) => acks.delete(id)), opts.flags?.timeout).unref()
  return asked
}
