import type { Socket } from "node:net"
import type { WebSocket } from "ws"

/**
 * The bounds for the idle time before a ping, in milliseconds. TCP's keep-alive also needs at least a second, and a
 * timer overflows above the maximum.
 */
const minIdleTime = 1000
const maxIdleTime = 2 ** 31 - 1

/**
 * Pings the peer so that neither direction of a WebSocket is idle for longer than `idleTime`, in milliseconds. Proxies
 * close idle connections, and do not count the probes of TCP. Every node answers pings, so one end is enough.
 *
 * A timer compares the counters of the socket twice in that time, so reads and writes do no extra work.
 *
 * @internal
 */
export const pingWhenIdle = (ws: WebSocket, socket: Socket, idleTime: number): void => {
  let { bytesRead, bytesWritten } = socket
  const check = () => {
    const isIdle = socket.bytesRead === bytesRead || socket.bytesWritten === bytesWritten
    bytesRead = socket.bytesRead
    bytesWritten = socket.bytesWritten
    // Don't ping while earlier bytes are still unwritten, because the pings would only pile up behind them.
    if (isIdle && socket.writableLength === 0) ws.ping()
  }
  const timer = setInterval(check, Math.min(Math.max(idleTime, minIdleTime), maxIdleTime) / 2).unref()
  socket.once("close", () => clearInterval(timer))
}
