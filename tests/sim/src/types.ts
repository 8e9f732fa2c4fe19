import type { initial, Input, members, MemberEvent, NodeState, Output, step } from "@gc/core/protocol"

/** The protocol under test: the real one, or a mutant of it. */
export interface Protocol {
  readonly initial: typeof initial
  readonly step: typeof step
  readonly members: typeof members
}

/** The record of a member in a node. */
export type MemberRecord = NodeState["members"] extends Map<string, infer Member> ? Member : never

/** The record of a link in a node. */
export type LinkRecord = NodeState["links"] extends Map<number, infer Link> ? Link : never

/** Receives every step of every node. */
export interface Watcher {
  stepped(node: Watched, input: Input, outputs: ReadonlyArray<Output>): void
}

/** A node, as a watcher sees it. */
export interface Watched {
  readonly host: number
  readonly state: NodeState
  /** Whether the node still reads and writes its end of a link. */
  readonly isOpen: (link: number) => boolean
  /** The clock of the node. */
  readonly clock: number
  /** The number of steps since its whole state was checked. */
  unaudited: number
}

/** An event, as scenarios measure it. */
export interface ReportedEvent {
  readonly at: number
  /** The number of the host whose node published it. */
  readonly reporter: number
  readonly tag: MemberEvent["_tag"]
  /** The number of the host that it is about. */
  readonly subject: number
  readonly instance: string
  readonly reason: string
}

/**
 * The current result of discovery. `chain` lists for each node the one before it, and no peer for the first one. `seed`
 * lists the first node for all.
 */
export type DiscoveryMode = "whole" | "empty" | "failing" | "half" | "chain" | "seed"

/** An answer of discovery. */
export type Answer = Extract<Input, { readonly _tag: "Lookup" | "LookupFailed" | "Resolved" }>

/** Asks all discovery sources of the node on a host. */
export type Lookup = (host: number) => ReadonlyArray<Answer>
