import * as Address from "@gc/core/Address"
import type { TransportPlugin } from "@gc/core/Plugin"
import type { StreamOptions } from "@gc/core/StreamOptions"
import type { Framing } from "@gc/core/StreamTransport"
import type * as Sockets from "@gc/core/unstable/Sockets"
import type * as Transport from "@gc/core/Transport"
import type * as Config from "effect/Config"
import type * as Layer from "effect/Layer"
import type * as net from "node:net"
import type { Duplex } from "node:stream"

/**
 * The parts of a transport over sockets that the shared tests use: its constructors, and access to its byte streams without
 * the transport.
 */
export interface TransportUnderTest {
  readonly name: string
  /** The protocol of its addresses in plain mode. */
  readonly plain: string
  /** The protocol of its addresses with TLS. */
  readonly secure: string
  /** The protocols that it dials in plain mode. */
  readonly dialedPlain: ReadonlyArray<string>
  /** The path of the advertised addresses. */
  readonly path: string
  /** The application protocol in TLS (ALPN). */
  readonly alpn: string
  /**
   * Whether a connection begins with a request and its response, so that a dial succeeds only after the node has
   * accepted it.
   */
  readonly asks: boolean
  /** The URL of the module that exports `make`, for other processes. */
  readonly module: string
  /** Its framing, if it has one of its own. */
  readonly framing?: (options: StreamOptions) => Sockets.Checked<Framing<net.Server, net.Socket>>
  /** Set by `overFallback`: nodes and attackers prove their keys by the fallback, and not in TLS. */
  readonly isFallback?: boolean
  readonly make: (options?: StreamOptions) => Transport.Transport["Service"]
  readonly layer: (options?: StreamOptions) => Layer.Layer<Transport.Transport>
  readonly layerConfig: (options: Config.Wrap<StreamOptions>) => Layer.Layer<Transport.Transport, Config.ConfigError>
  readonly plugin: TransportPlugin
  /** Opens the byte stream in the connected socket of a dialer. Fails if the listener refuses it. */
  readonly client: (socket: net.Socket) => Promise<Duplex>
  /** Calls `opened` with the byte stream in an incoming socket. */
  readonly server: (socket: net.Socket, opened: (stream: Duplex) => void) => void
  /** Extracts the byte stream from what a listener wrote to a bare socket, as far as it is complete. */
  readonly unwrapped: (bytes: Buffer) => Buffer
  /** Returns the first bytes that a node writes to a bare socket in plain mode, with these frames behind them. */
  readonly opening: (...frames: ReadonlyArray<Uint8Array>) => Buffer
}

/** Returns the address of a port on loopback. */
export const addressAt = (
  { path, plain, secure }: TransportUnderTest,
  port: number,
  security = "plain"
): Address.Address => Address.make(security === "plain" ? plain : secure, "127.0.0.1", port, path)

/** Whether the tests of a security mode apply. Only the `psk` mode has a fallback. */
export const hasMode = ({ isFallback }: TransportUnderTest, security: string): boolean =>
  isFallback !== true || security === "psk"
