import type * as Discovery from "@gc/core/Discovery"
import * as Peer from "@gc/core/Peer"
import * as Dns from "@gc/discovery-dns"
import { nodeContext } from "@gc/harness/discovery"
import { decode, encode } from "dns-packet"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import { createSocket } from "node:dgram"
import { Resolver } from "node:dns/promises"

/** The outcome of one lookup: the peers as text, sorted, or a failure. */
export type Seen = ReadonlyArray<string> | "failure"

/** The options of one lookup. */
export interface Lookup extends Omit<Dns.Options, "domain" | "type" | "servers"> {
  readonly domain: string
  readonly type?: Dns.Type
}

export const context = nodeContext("a@rosa")

/** The first lookup of this package. */
export const firstLookup = (servers: ReadonlyArray<string>, lookup: Lookup): Effect.Effect<Discovery.Lookup, unknown> =>
  Effect.gen(function* () {
    const source = yield* Dns.make({ ...lookup, servers })
    const [first] = yield* Stream.runCollect(Stream.take(source.looks(context), 1))
    return first!
  })

/** Returns the outcome of a lookup, without the reason of a failure. */
export const seen = (lookup: Discovery.Lookup): Seen =>
  lookup._tag === "Peers" ? lookup.peers.map(Peer.format) : "failure"

const peers = (hosts: ReadonlyArray<string>, port = 4370): ReadonlyArray<string> =>
  hosts.map((host) => `tcp://${host.includes(":") ? `[${host}]` : host}:${port}`)

/** Returns no records if the name or such a record does not exist. Other errors are failures. */
const orNone = <A>(asked: Promise<ReadonlyArray<A>>): Promise<ReadonlyArray<A>> =>
  asked.catch((error: unknown) => {
    if (error instanceof Error && "code" in error && (error.code === "ENOTFOUND" || error.code === "ENODATA")) return []
    throw error
  })

/** The same lookup with `node:dns`, including the queries that it needs for a whole set. */
export const withNode = (server: string, { domain, hostType, type }: Lookup): Effect.Effect<Seen> =>
  Effect.promise(async () => {
    const resolver = new Resolver({ timeout: 1000, tries: 2 })
    resolver.setServers([server])
    const addresses = async (name: string): Promise<ReadonlyArray<string>> => {
      const v4 = type === "AAAA" ? [] : await orNone(resolver.resolve4(name))
      return [...v4, ...(type === "A" ? [] : await orNone(resolver.resolve6(name)))]
    }
    try {
      if (type !== "SRV") return peers(await addresses(domain)).toSorted()
      const services = await orNone(resolver.resolveSrv(domain))
      const found = services.map(async ({ name, port }) =>
        peers(hostType === "ip" ? await addresses(name) : [name], port)
      )
      return (await Promise.all(found)).flat().toSorted()
    } catch {
      return "failure"
    }
  })

/** The same lookup by a client that reads one datagram and ignores that it is truncated. */
export const naive = (server: string, name: string, type: Dns.Type): Effect.Effect<Seen> =>
  Effect.callback<Seen>((resume) => {
    const [host = "", port = ""] = server.split(":")
    const socket = createSocket("udp4")
    socket.on("error", () => resume(Effect.succeed("failure")))
    socket.on("message", (bytes) => {
      socket.close()
      const { answers = [] } = decode(bytes)
      const data = answers.flatMap((each) => (each.type === "A" || each.type === "AAAA" ? [each.data] : []))
      resume(Effect.succeed(peers(data).toSorted()))
    })
    socket.send(encode({ type: "query", id: 1, flags: 0x100, questions: [{ type, name }] }), Number(port), host)
    return Effect.sync(() => socket.close())
  })
