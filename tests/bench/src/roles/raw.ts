/** Raw sockets: three ways to write to `node:net`, and the fastest of them with `node:tls` and a pre-shared key. */
import { connect, createServer, type Server, type Socket } from "node:net"
import { connect as connectTls, createServer as createTlsServer } from "node:tls"
import type { Client, Sink, Pair } from "./sink.ts"
import { FrameClient, makeSplitter, serve, type Writer } from "./frames.ts"
import { corked, oneWriteEach, slabbed } from "./rawWriters.ts"
import { clientOptions, serverOptions } from "./tlsOptions.ts"

const writers: Record<string, (socket: Socket) => Writer> = {
  write: oneWriteEach,
  cork: corked,
  slab: slabbed,
  "slab-tls": slabbed
}

/** Finds or makes the writer of a variant for a socket. */
const writersOf = (socket: Socket) => {
  const made = new Map<string, Writer>()
  return (variant: string): Writer => {
    const known = made.get(variant)
    if (known !== undefined) return known
    const makeWriter = writers[variant]
    if (makeWriter === undefined) throw new Error(`there is no writer "${variant}"`)
    const writer = makeWriter(socket)
    made.set(variant, writer)
    return writer
  }
}

const onConnection = (sink: Sink) => (socket: Socket) => {
  socket.setNoDelay(true)
  const split = makeSplitter(serve(sink, writersOf(socket)))
  socket.on("data", (chunk: Buffer) => {
    split(chunk)
  })
}

const listening = (server: Server): Promise<string> =>
  new Promise((resolve, reject) => {
    server.once("error", reject)
    server.listen(0, "127.0.0.1", () => {
      const address = server.address()
      resolve(address !== null && typeof address === "object" ? String(address.port) : "")
    })
  })

const client = (socket: Socket): ((variant: string) => Client) => {
  socket.setNoDelay(true)
  const writerOf = writersOf(socket)
  const clients = new Map<string, FrameClient>()
  let current: FrameClient | undefined
  const split = makeSplitter((bytes, start, end) => current?.onReply(bytes, start, end))
  socket.on("data", (chunk: Buffer) => split(chunk))
  return (variant) => {
    current = clients.get(variant) ?? new FrameClient(writerOf(variant))
    clients.set(variant, current)
    return current
  }
}

const connected = (socket: Socket, event: string): Promise<Socket> =>
  new Promise((resolve, reject) => {
    socket.once("error", reject)
    socket.once(event, () => resolve(socket))
  })

/** The default of gc's transports. All subjects are slower with Node's default of 64 KiB. */
const wide = { highWaterMark: 262_144 }

export const plain: Pair = {
  listen: (sink) => listening(createServer({ ...wide }, onConnection(sink))),
  connect: async (address) =>
    client(await connected(connect({ host: "127.0.0.1", port: Number(address), ...wide }), "connect"))
}

/** Listens for connections with this pre-shared key, and returns the address. */
export const listenSecured = (secret: string, onSocket: (socket: Socket) => void): Promise<string> =>
  listening(createTlsServer(serverOptions(secret), onSocket))

export const connectSecured = (address: string, secret: string): Promise<Socket> => {
  const socket = connectTls({ ...clientOptions(secret), host: "127.0.0.1", port: Number(address), ...wide })
  return connected(socket, "secureConnect")
}

export const secured: Pair = {
  listen: (sink, secret) => listenSecured(secret, onConnection(sink)),
  connect: async (address, secret) => client(await connectSecured(address, secret))
}
