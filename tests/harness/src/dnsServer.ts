/** A DNS server in this process, whose responses a test programs. */
import { type Answer, decode, type DecodedPacket, encode, type Packet } from "dns-packet"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { createSocket, type RemoteInfo } from "node:dgram"
import { once } from "node:events"
import { createServer, type Socket } from "node:net"

/** A query that a server receives. */
export interface Query {
  readonly packet: DecodedPacket
  readonly name: string
  readonly type: string
  readonly transport: "udp" | "tcp"
  readonly edns: boolean
}

/** Returns the messages with which a server responds to a query. */
export type Handler = (query: Query) => ReadonlyArray<Sent>

/** A message with the way it is sent. */
interface Sent {
  readonly bytes: Buffer
  readonly afterMillis?: number
  /** Whether it is sent from another port than the queried one. */
  readonly astray?: boolean
  /** Over TCP: the size of the pieces that it is sent in, in bytes. */
  readonly pieces?: number
  /** Over TCP: the number of bytes after which the connection ends. */
  readonly cutAt?: number
}

/** A DNS server with programmable responses. */
export interface DnsServer {
  readonly address: string
  readonly queries: Array<Query>
  /** The source ports of the queries over UDP. */
  readonly ports: Array<number>
  handle: Handler
  /** Stops listening. `start` listens on the same port again. */
  readonly stop: Effect.Effect<void>
  readonly start: Effect.Effect<void>
}

/** Encodes a response. It has EDNS if the query has it, unless `edns` is given. */
export const message = (
  query: Query,
  packet: Packet & { readonly rcode?: number; readonly edns?: boolean }
): Buffer => {
  const { additionals = [], edns = query.edns, rcode = 0, ...rest } = packet
  const id = query.packet.id ?? 0
  return encode({
    type: "response",
    id,
    questions: query.packet.questions ?? [],
    ...rest,
    additionals: edns ? [...additionals, opt] : additionals,
    flags: (rest.flags ?? 0) | rcode
  })
}

const opt: Answer = {
  type: "OPT",
  name: ".",
  udpPayloadSize: 1232,
  extendedRcode: 0,
  ednsVersion: 0,
  flags: 0,
  flag_do: false,
  options: []
}

export const answer = (query: Query, answers: ReadonlyArray<Answer>, rest: Packet & { rcode?: number } = {}) => [
  { bytes: message(query, { ...rest, answers: [...answers] }) }
]

export const a = (name: string, data: string, ttl = 30): Answer => ({ type: "A", name, data, ttl })
export const aaaa = (name: string, data: string, ttl = 30): Answer => ({ type: "AAAA", name, data, ttl })
export const cname = (name: string, data: string, ttl = 30): Answer => ({ type: "CNAME", name, data, ttl })
export const ptr = (name: string, data: string, ttl = 30): Answer => ({ type: "PTR", name, data, ttl })
export const srv = (name: string, target: string, port: number, ttl = 30): Answer => ({
  type: "SRV",
  name,
  ttl,
  data: { target, port, priority: 0, weight: 0 }
})

/**
 * Responds with the records of the queried name. Without one it is NXDOMAIN, or NODATA if the name has other records.
 * With `addsTargets`, a response with SRV records includes the records of their targets.
 */
export const zone =
  (records: ReadonlyArray<Answer>, { addsTargets = false, flags = 0 } = {}): Handler =>
  (query) => {
    const named = records.filter(({ name }) => name.toLowerCase() === query.name.toLowerCase())
    const found = named.filter(({ type }) => type === query.type || type === "CNAME")
    const targets = found.flatMap((record) => (addsTargets && record.type === "SRV" ? record.data.target : []))
    const additionals = records.filter(({ name }) => targets.includes(name))
    return answer(query, found, { additionals, flags, rcode: named.length === 0 ? 3 : 0 })
  }

/** Responds to every query with the same error. */
export const failing =
  (rcode: number): Handler =>
  (query) =>
    answer(query, [], { rcode })

/** Never responds. */
export const silent: Handler = () => []

const decodeQuery = (bytes: Buffer, transport: "udp" | "tcp"): Query => {
  const packet = decode(bytes)
  const { name = "", type = "" } = packet.questions?.[0] ?? {}
  return { packet, name, type, transport, edns: packet.additionals?.some((each) => each.type === "OPT") === true }
}

const framed = (bytes: Buffer): Buffer => {
  const length = Buffer.alloc(2)
  length.writeUInt16BE(bytes.length)
  return Buffer.concat([length, bytes])
}

/** Starts a server on loopback, with UDP and TCP on the same port. It stops with the scope. A failure to listen is a defect. */
export const dnsServer = (
  handle: Handler,
  host = "127.0.0.1",
  wantedPort = 0
): Effect.Effect<DnsServer, never, Scope.Scope> =>
  Effect.gen(function* () {
    let close: () => Promise<void> = () => Promise.resolve()
    let port = wantedPort
    const server: DnsServer = {
      get address() {
        return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`
      },
      queries: [],
      ports: [],
      handle,
      stop: Effect.promise(() => {
        const closing = close
        close = () => Promise.resolve()
        return closing()
      }),
      start: Effect.promise(async () => {
        ;({ close, port } = await listen(server, host, port))
      })
    }
    yield* Effect.acquireRelease(server.start, () => server.stop)
    return server
  })

const listen = async (server: DnsServer, host: string, wantedPort: number, tries = 20) => {
  const family = host.includes(":") ? "udp6" : "udp4"
  const udp = createSocket(family)
  const stray = createSocket(family)
  const tcp = createServer()
  const sockets = new Set<Socket>()
  const timers = new Set<NodeJS.Timeout>()

  const later = (millis: number | undefined, f: () => void): void => {
    if (millis === undefined) return f()
    timers.add(setTimeout(f, millis))
  }
  udp.on("message", (bytes: Buffer, from: RemoteInfo) => {
    const query = decodeQuery(bytes, "udp")
    server.queries.push(query)
    server.ports.push(from.port)
    for (const { afterMillis, astray = false, bytes: sent } of server.handle(query)) {
      later(afterMillis, () => (astray ? stray : udp).send(sent, from.port, from.address))
    }
  })
  tcp.on("connection", (socket) => {
    sockets.add(socket)
    socket.on("error", () => {})
    socket.once("data", (bytes: Buffer) => {
      const query = decodeQuery(bytes.subarray(2), "tcp")
      server.queries.push(query)
      for (const sent of server.handle(query)) later(sent.afterMillis, () => sendPieces(socket, sent))
    })
  })
  await once(udp.bind(wantedPort, host), "listening")
  const { port } = udp.address()
  const isTaken = await new Promise<boolean>((resolve) => {
    tcp.once("error", () => resolve(true))
    tcp.listen(port, host, () => resolve(false))
  })
  const close = async (): Promise<void> => {
    for (const timer of timers) clearTimeout(timer)
    for (const socket of sockets) socket.destroy()
    stray.close()
    await new Promise<void>((resolve) => udp.close(() => resolve()))
    if (!isTaken) await new Promise<void>((resolve) => tcp.close(() => resolve()))
  }
  if (!isTaken) return { port, close }
  await close()
  if (tries === 0) throw new Error("no port is free for both UDP and TCP")
  return listen(server, host, wantedPort, tries - 1)
}

const sendPieces = (socket: Socket, { bytes, cutAt, pieces }: Sent): void => {
  const whole = framed(bytes)
  const sent = whole.subarray(0, cutAt ?? whole.length)
  socket.setNoDelay(true)
  const size = pieces ?? sent.length
  const next = (from: number): void => {
    if (from >= sent.length) return void (cutAt !== undefined && socket.end())
    socket.write(sent.subarray(from, from + size), () => setImmediate(next, from + size))
  }
  next(0)
}
