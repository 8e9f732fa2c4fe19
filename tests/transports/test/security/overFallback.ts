/**
 * The attacks on the `psk` mode once more, with nodes and attackers that prove their keys by the fallback.
 */
import { describe } from "@effect/vitest"
import * as StreamTransport from "@gc/core/StreamTransport"
import * as net from "node:net"
import * as tls from "node:tls"
import { cookies } from "../cookies.ts"
import { secrecy } from "../secrets.ts"
import type { TransportUnderTest } from "../transportUnderTest.ts"
import { bitFlips } from "./bitFlips.ts"
import * as F from "./fallback.ts"
import { impostors } from "./impostors.ts"
import { places } from "./places.ts"
import { relays } from "./relay.ts"
import { replays } from "./replay.ts"

/** Returns the transport with a `tls.connect` that asks for the certificate instead of offering the key. */
export const overFallback = (subject: TransportUnderTest): TransportUnderTest => ({
  ...subject,
  isFallback: true,
  make: StreamTransport.make({
    name: subject.name,
    plain: subject.plain,
    encrypted: subject.secure,
    alpn: subject.alpn,
    ...(subject.framing && { framing: subject.framing }),
    makers: {
      serve: (options) => net.createServer(options),
      connect: (options) => net.connect(options),
      createContext: tls.createSecureContext,
      serveTls: (options) => tls.createServer(options),
      connectTls: (given) => {
        const { pskCallback: _, ...options } = given
        return tls.connect({ ...options, ...("rejectUnauthorized" in options && { servername: F.name }) })
      },
      tlsOf: (socket: net.Socket) => (socket instanceof tls.TLSSocket ? socket : undefined)
    }
  })
})

export const attacksOverFallback = (subject: TransportUnderTest): void => {
  describe("over the fallback for runtimes without pre-shared keys", () => {
    for (const suite of [impostors, relays, replays, bitFlips, places, cookies, secrecy]) {
      suite(overFallback(subject))
    }
  })
}
