import type { Framing } from "@gc/core/StreamTransport"
import type * as Sockets from "@gc/core/unstable/Sockets"
import * as Result from "effect/Result"
import type { Server, Socket } from "node:net"
import type { Options } from "../Ws.ts"
import { openWebSocket } from "./dialer.ts"
import { acceptUpgrades } from "./listener.ts"
import { mounted } from "./mounted.ts"
import { resolve } from "./settings.ts"
import { webStreams } from "./streams.ts"

/**
 * Validates the options, and describes how frames travel in WebSocket messages, over gc's own sockets or the app's HTTP
 * server.
 *
 * @internal
 */
export const framing = (options: Options): Sockets.Checked<Framing<Server, Socket>> =>
  Result.map(resolve(options), (settings) => {
    const { path, server } = settings
    return {
      settings,
      path,
      accept: acceptUpgrades(settings),
      open: openWebSocket(settings),
      webTls: () => webStreams(settings),
      listen: server && ((security) => mounted(settings, server, security))
    }
  })
