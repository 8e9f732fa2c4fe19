/** The transport from the guide "Write a transport". */
import { StreamTransport, type Transport } from "@gc/core"
import type { StreamOptions } from "@gc/core/StreamOptions"
import * as net from "node:net"
import * as tls from "node:tls"

type Make = (options: StreamOptions) => Transport.Transport["Service"]

export const make: Make = StreamTransport.make({
  name: "lab",
  plain: "lab",
  encrypted: "labs",
  alpn: "lab/1",
  makers: {
    serve: (options) => net.createServer(options),
    connect: (options) => net.connect(options),
    createContext: tls.createSecureContext,
    serveTls: (options) => tls.createServer(options),
    connectTls: (options) => tls.connect(options),
    tlsOf: (socket: net.Socket) => (socket instanceof tls.TLSSocket ? socket : undefined)
  }
})
