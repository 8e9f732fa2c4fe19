/** The table of the parsers that gc wrote. */
import type { Parser } from "./parser.ts"
import { beacons } from "./parsers/beacons.ts"
import { configuration } from "./parsers/configuration.ts"
import { dns } from "./parsers/dns.ts"
import { epmd } from "./parsers/epmd.ts"
import { fallbacks } from "./parsers/fallback.ts"
import { handshake } from "./parsers/handshake.ts"
import { messages } from "./parsers/messages.ts"
import { observers } from "./parsers/observers.ts"
import { registries } from "./parsers/registries.ts"
import { rpc } from "./parsers/rpc.ts"
import { shapes } from "./parsers/shapes.ts"
import { socketIo } from "./parsers/socketIo.ts"
import { webSocket } from "./parsers/webSocket.ts"
import { wire } from "./parsers/wire.ts"

export const parsers: ReadonlyArray<Parser> = [
  ...wire,
  ...handshake,
  ...fallbacks,
  ...messages,
  ...rpc,
  ...shapes,
  ...observers,
  ...beacons,
  ...epmd,
  ...dns,
  ...registries,
  ...configuration,
  ...webSocket,
  ...socketIo
]
