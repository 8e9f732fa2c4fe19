import * as Address from "@gc/core/Address"
import { type Framing, openReason } from "@gc/core/StreamTransport"
import * as Sockets from "@gc/core/unstable/Sockets"
import * as Transport from "@gc/core/Transport"
import * as Effect from "effect/Effect"
import type { Server, Socket } from "node:net"
import { WebSocket } from "ws"
import { subprotocol } from "./names.ts"
import type { Settings } from "./settings.ts"
import { webSocketOptions, wireOver } from "./sockets.ts"
import type { Streams } from "./streams.ts"

/**
 * Returns the WebSocket URL for an address. A missing path defaults to this node's own, because the nodes of a cluster
 * normally share one. The zone of an IPv6 address is removed, because URLs don't allow it.
 */
const webSocketUrl = (settings: Settings, streams: Streams, { host, path, port }: Address.Address): string =>
  Address.format({
    protocol: streams.protocol,
    host: host.replace(/%.*$/, ""),
    port,
    path: path === "" ? settings.path : path
  })

/** Returns the reason behind an error of `ws`, of Node's HTTP client or of the socket. */
const dialErrorReason = (error: Error): Transport.TransportReason => {
  const code = "code" in error && typeof error.code === "string" ? error.code : ""
  if (code.startsWith("HPE_")) {
    const detail = `the peer does not speak HTTP (${code}); check whether the address belongs to a different transport`
    return new Transport.TransportFailed({ detail, taken: true, cause: error })
  }
  if (code !== "") return openReason(error)
  const detail =
    `the server is not a gc node (${error.message}); check the address and its path, and make sure that any ` +
    "proxy forwards the WebSocket headers"
  return new Transport.TransportFailed({ detail, taken: true, cause: error })
}

/**
 * Requests the WebSocket upgrade on a socket. The `Wire` is created inside the `open` event, so that it misses no byte
 * or error.
 */
const upgraded = (
  settings: Settings,
  streams: Streams,
  socket: Socket,
  address: Address.Address,
  proof: Transport.LinkProof
): Effect.Effect<Sockets.Wire, Transport.TransportReason> =>
  Effect.callback((resume) => {
    const fail = (reason: Transport.TransportReason) => resume(Effect.fail(reason))
    const reset = () => fail(new Transport.Reset({ code: "ECONNRESET" }))
    if (socket.closed) return reset()
    socket.on("error", (error) => fail(dialErrorReason(error)))
    socket.once("close", reset)
    const ws = new WebSocket(webSocketUrl(settings, streams, address), [subprotocol], {
      ...webSocketOptions,
      maxHeaderSize: 16_384,
      createConnection: () => socket
    })
    ws.on("error", (error) => fail(dialErrorReason(error)))
    ws.on("unexpected-response", (_request, response) => {
      response.resume()
      fail(new Transport.UpgradeRefused({ status: response.statusCode ?? 0 }))
    })
    ws.once("open", () => {
      const wire = wireOver(ws, socket, streams.protocol, proof, settings)
      wire.open()
      resume(Effect.succeed(wire))
    })
  })

/**
 * Opens a WebSocket on a dialed socket.
 *
 * Node sends no request on a connected socket that has unread bytes, such as a greeting or the session tickets of TLS.
 * So the request is made while an unencrypted socket is still connecting, and right at the event `secureConnect` of an
 * encrypted one.
 *
 * @internal
 */
export const openWebSocket =
  (settings: Settings): Framing<Server, Socket>["open"] =>
  (streams, socket, address) => {
    const upgrade = (proof: Transport.LinkProof) => upgraded(settings, streams, socket, address, proof)
    if (!streams.encrypted) return upgrade({ _tag: "Plain" })
    return Effect.flatMap(
      Sockets.proven(streams, socket, (proof) => proof),
      upgrade
    )
  }
