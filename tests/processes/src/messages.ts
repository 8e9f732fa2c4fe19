/** The messages between the harness and its processes: orders, answers and reports. Each `at` is a time of `@gc/harness/clock`. */
import type { ClusterEvent } from "@gc/core/ClusterEvent"
import type { Preset } from "@gc/core/ClusterOptions"
import type { Trouble } from "@gc/harness/work"

/** The discovery source of a node. Options that it does not name have their defaults. */
export type Source =
  | { readonly by: "static"; readonly peers: ReadonlyArray<string> }
  /** The SRV records of a domain, from this DNS server. */
  | { readonly by: "dns"; readonly domain: string; readonly server: string }
  /** The default multicast group at this port, on the interface with this name or address. */
  | { readonly by: "gossip"; readonly port: number; readonly multicastIf: string }
  /** The epmd at this port, which a node serves if there is none. */
  | { readonly by: "epmd"; readonly port: number }

/** The nodes that a process runs, usually one, and how they find others. */
export interface Configuration {
  readonly cluster: string
  readonly cookie: string
  readonly nodes: ReadonlyArray<{
    readonly name: string
    /** The address to listen at. Default: all addresses of the machine. */
    readonly host?: string
    readonly port: number
  }>
  readonly source: Source
  readonly peerExchange: boolean
  readonly detector?: Preset
  /** Whether the process reports each cluster event. */
  readonly events: boolean
  /** The options of the job that the node takes part in. */
  readonly job?: { readonly minMembers: number }
}

/** An order to a process. `join` comes first. */
export type Order =
  | ({ readonly order: "join" } & Configuration)
  /** Answered after all earlier reports. */
  | { readonly order: "ping" }
  | { readonly order: "usage" | "addresses" }
  /** Blocks the event loop, and is answered afterwards. */
  | { readonly order: "block"; readonly millis: number }
  | { readonly order: "openChannels"; readonly channels: number }
  /** Broadcasts a word on each of the channels that were opened last. */
  | { readonly order: "broadcast"; readonly word: string }
  | CallOrder

/** An order about calls between processes. */
export type CallOrder =
  /** `serve` starts the server. From `hold` on, no handler ends by itself. */
  | { readonly order: "serve" | "hold" }
  /** Starts callers that call any server without a pause. A handler takes `millis`. */
  | { readonly order: "call"; readonly callers: number; readonly isRepeatable: boolean; readonly millis: number }
  /** Stops the callers, and is answered with the outcomes of their calls. */
  | { readonly order: "endCalls" }

export interface CallOutcome {
  readonly call: string
  readonly from: number
  readonly to: number
  /** Why the call failed. Absent if it was answered. */
  readonly failure?: string
}

/** The resources that a process has used since its start. */
export interface Usage {
  readonly at: number
  readonly cpuMillis: number
  readonly rssBytes: number
  /** The frames passed to the transport, their bytes with length prefixes, and the number of writes. */
  readonly frames: number
  readonly frameBytes: number
  readonly writes: number
  /** AUTH frames sent: the handshakes that this process began and that reached this step. */
  readonly handshakes: number
  /** The number of links that this process has dialed, by `host:port`. */
  readonly dialedLinks: Readonly<Record<string, number>>
  /** The time of the last new link to each host. */
  readonly linkedAt: Readonly<Record<string, number>>
  /** Members that were declared down because they answered no knock. */
  readonly gone: number
  /** Packets that gossip received and ignored. */
  readonly junk: number
}

/** The answers to orders, by the name of the order. */
export interface Answers {
  readonly ping: { readonly at: number }
  readonly usage: Usage
  readonly block: { readonly at: number }
  readonly openChannels: { readonly at: number }
  readonly broadcast: { readonly at: number }
  readonly serve: { readonly at: number }
  readonly hold: { readonly at: number }
  readonly call: { readonly at: number }
  readonly endCalls: { readonly calls: ReadonlyArray<CallOutcome> }
  /** The addresses of each member, by its name. */
  readonly addresses: Readonly<Record<string, ReadonlyArray<string>>>
}

/** A cluster event about a peer, with the time when a subscriber of the node received it. */
export interface Sighting {
  readonly event: "seen"
  readonly at: number
  readonly tag: ClusterEvent["_tag"]
  readonly peer: string
  readonly peerInstance: string
  readonly reason?: string
}

export type Report =
  | { readonly event: "ready"; readonly at: number }
  | { readonly event: "listening"; readonly at: number; readonly instance: string }
  | Sighting
  /** A word of a peer has arrived once on each channel. */
  | { readonly event: "heard"; readonly at: number; readonly peer: string; readonly word: string }
  /** The job started or ended on this node. */
  | { readonly event: "job"; readonly at: number; readonly runs: boolean }
  /** The handler of a call started or was interrupted. */
  | { readonly event: "handler"; readonly at: number; readonly call: string; readonly interrupted: boolean }
  | (Trouble & { readonly at: number })
