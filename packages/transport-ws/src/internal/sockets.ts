import * as Sockets from "@gc/core/unstable/Sockets"
import type { LinkProof } from "@gc/core/Transport"
import type { Socket } from "node:net"
import type { WebSocket } from "ws"
import { maxMessage, transportName } from "./names.ts"
import { pingWhenIdle } from "./pings.ts"
import type { Settings } from "./settings.ts"
import { WebSocketStream } from "./webSocketStream.ts"

/**
 * The options of `ws` at both ends. `ws` itself limits the number of unsent pongs, and disconnects a peer that sends
 * pings but does not read. It needs no `closeTimeout`, because `Wire` limits how long closing takes.
 *
 * @internal
 */
export const webSocketOptions = {
  perMessageDeflate: false,
  maxPayload: maxMessage,
  // A message may arrive in fragments, each of which takes memory.
  maxFragments: 128,
  maxBufferedChunks: 4096,
  skipUTF8Validation: true
} as const

/**
 * Wraps a WebSocket in a `Wire`, which turns it into a gc connection.
 *
 * @internal
 */
export const wireOver = (
  ws: WebSocket,
  socket: Socket,
  protocol: string,
  proof: LinkProof,
  settings: Settings
): Sockets.Wire => {
  if (settings.keepAlive !== undefined) pingWhenIdle(ws, socket, settings.keepAlive)
  return new Sockets.Wire(
    new WebSocketStream(ws, socket),
    Sockets.remoteOf(transportName, protocol, socket),
    proof,
    settings.highWaterMark,
    false
  )
}
