import type { Input, MemberEvent, Output, SeenPeer } from "@gc/core/protocol"

/** A node has dropped an address after this many successful lookups without it: ten that are held back, and three. */
const lookupsUntilDropped = 13

/** An event with its time. */
export type Seen = Exclude<MemberEvent, { readonly _tag: "NameConflict" }> & { readonly at: number }

/** What one source has answered. */
interface Source {
  peers: ReadonlyArray<SeenPeer>
  lookups: number
  /** The number of the last lookup with each address, and with each name. */
  readonly listedIn: Map<string, number>
}

export const isLive = ({ member: { state } }: Seen): boolean => state !== "down" && state !== "left"

/**
 * What one incarnation has been told, and what it has published. This comes from its inputs and outputs, and never from its
 * tables, so a node that forgets something is not excused.
 */
export class Experience {
  /** The last event about each name. */
  readonly events = new Map<string, Seen>()
  /** The addresses at which each name has answered, or which it has advertised in an event. */
  readonly #addresses = new Map<string, Set<string>>()
  readonly #sources = new Map<string, Source>()
  readonly #resolved = new Map<string, ReadonlyArray<string>>()
  readonly #dialed = new Map<number, { readonly address: string | undefined; readonly isCheck: boolean }>()
  /** The addresses at which a source last listed each member, unless another node has taken them over. */
  readonly #listedMembers = new Map<string, Set<string>>()
  /** When each name last answered a dial. */
  readonly answeredAt = new Map<string, number>()
  /** When a source last began to list each address, or a node answered there that the dial may have taken for listed. */
  readonly #listedAnewAt = new Map<string, number>()
  /** The addresses at which another node has answered. */
  readonly #answered = new Set<string>()
  readonly #name: string
  /** Its checks for a load balancer since one has failed, or a node has answered that was new there or had no link. */
  idleChecks = 0
  /** The name for which each pending `connect` of the program waits, the oldest first. */
  readonly requested: Array<string | undefined> = []

  constructor(name: string) {
    this.#name = name
  }

  record(input: Input, outputs: ReadonlyArray<Output>, at: number): void {
    if (input._tag === "Connect") this.requested.push(input.peer.name)
    else if (input._tag === "Lookup") this.#onLookup(input.source, input.peers, at)
    else if (input._tag === "Resolved") this.#onResolved(input.address, input.addresses, at)
    else if (input._tag === "Welcomed") {
      const { address = "", isCheck = false } = this.#dialed.get(input.dial) ?? {}
      const last = this.events.get(input.peer.name)
      const isLinked = input.peer.name === this.#name || last?.member.state === "alive"
      const isNews = !isLinked || !this.addressesOf(input.peer.name).includes(address)
      this.idleChecks = isNews ? 0 : this.idleChecks + Number(isCheck)
      this.#note(input.peer.name, [address])
      if (!isCheck || !this.#answered.has(address)) this.#listedAnewAt.set(input.peer.name, at)
      if (input.peer.name !== this.#name) this.#answered.add(address)
      this.answeredAt.set(input.peer.name, at)
    } else if (input._tag === "DialFailed" && this.#dialed.get(input.dial)?.isCheck === true) this.idleChecks = 0
    else if (input._tag === "Authenticated") this.#note(input.peer.name, input.peer.addresses)
    for (const output of outputs) {
      if (output._tag === "Dial")
        this.#dialed.set(output.dial, { address: output.address, isCheck: output.name === this.#name })
      else if (output._tag === "Connected" || output._tag === "ConnectFailed") this.requested.shift()
      else if (output._tag === "Event" && output.event._tag !== "NameConflict") {
        this.events.set(output.event.member.name, { ...output.event, at })
        this.#note(output.event.member.name, output.event.member.addresses)
        if (output.event._tag === "Up") this.#takeOver(output.event.member.name, output.event.member.addresses)
      }
    }
  }

  #note(name: string, addresses: ReadonlyArray<string>): void {
    const known = this.#addresses.get(name) ?? new Set<string>()
    for (const address of addresses) known.add(address)
    this.#addresses.set(name, known)
  }

  /** A listed address without a name belongs to the node that is there now, so its removal drops no earlier owner. */
  #takeOver(name: string, addresses: ReadonlyArray<string>): void {
    for (const [member, listed] of this.#listedMembers) {
      if (member === name || this.hasListed(member)) continue
      for (const address of addresses) if (this.mayList(address)) listed.delete(address)
    }
  }

  #onLookup(name: string, peers: ReadonlyArray<SeenPeer>, at: number): void {
    const source = this.#sources.get(name) ?? { peers: [], lookups: 0, listedIn: new Map<string, number>() }
    this.#sources.set(name, source)
    const before = new Set(source.peers.map(({ address, name: node }) => `${node} ${address}`))
    source.peers = peers
    source.lookups++
    for (const peer of peers) {
      for (const each of peer.name === undefined ? this.#behind(peer) : [...this.#behind(peer), peer.name]) {
        if (!before.has(`${peer.name} ${peer.address}`)) this.#listedAnewAt.set(each, at)
        source.listedIn.set(each, source.lookups)
      }
    }
    for (const [member, last] of this.events) {
      const listed = peers.filter(
        (peer) => (peer.name ?? member) === member && last.member.addresses.includes(peer.address ?? "")
      )
      if (listed.length > 0 && isLive(last))
        this.#listedMembers.set(member, new Set(listed.map(({ address = "" }) => address)))
    }
  }

  #onResolved(hostName: string, addresses: ReadonlyArray<string>, at: number): void {
    for (const address of addresses) {
      if (this.#resolved.get(hostName)?.includes(address) !== true) this.#listedAnewAt.set(address, at)
    }
    this.#resolved.set(hostName, addresses)
    for (const { listedIn, lookups } of this.#sources.values()) {
      if (listedIn.has(hostName)) for (const address of addresses) listedIn.set(address, lookups)
    }
  }

  #behind({ address = "" }: SeenPeer): ReadonlyArray<string> {
    return [address, ...(this.#resolved.get(address) ?? [])]
  }

  addressesOf(name: string): ReadonlyArray<string> {
    return [...(this.#addresses.get(name) ?? [])]
  }

  /** Whether the last answer of a source has an address, and no other name for it than this one. */
  listsNow(address: string, name?: string): boolean {
    return [...this.#sources.values()].some(({ peers }) =>
      peers.some((peer) => (peer.name ?? name) === name && this.#behind(peer).includes(address))
    )
  }

  /** Whether the node may still count an address or a name as listed. */
  mayList(addressOrName: string): boolean {
    return [...this.#sources.values()].some(
      ({ listedIn, lookups }) => lookups - (listedIn.get(addressOrName) ?? -Infinity) <= lookupsUntilDropped
    )
  }

  /** Whether a source has listed a member at its own address while it was one, and no other node has taken that over. */
  wasListed(name: string): boolean {
    return (this.#listedMembers.get(name)?.size ?? 0) > 0
  }

  /** Whether discovery may have listed a name anew since some time. */
  isListedAnew(name: string, since: number): boolean {
    return [name, ...this.addressesOf(name)].some((each) => (this.#listedAnewAt.get(each) ?? -Infinity) >= since)
  }

  /** Whether a source has ever listed an address or a name. */
  hasListed(addressOrName: string): boolean {
    return [...this.#sources.values()].some(({ listedIn }) => listedIn.has(addressOrName))
  }
}
