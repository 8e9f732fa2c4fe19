import type { Address } from "@gc/core/Address"
import type { NodeName } from "@gc/core/NodeName"
import type { PeerStatus } from "@gc/core/Cluster"

/** A member that went down or left before the server saw it. */
export interface FormerMember {
  readonly name: NodeName
  readonly was: "down" | "left"
  readonly since: number
  readonly addresses: ReadonlyArray<Address>
  /** Whether the members still want it back, because it has neither left nor been replaced or disconnected. */
  readonly isMissed: boolean
  /** The node that has called it missed, and will stop doing so once it has been replaced. */
  readonly by: string | undefined
}

/** The maximum number of former members, and of names that are ruled out. */
const maxNames = 4_096

/**
 * What the members remember of the nodes that were gone before the page was opened. A member may merely be cut off from
 * such a node, so the page only shows it once the server has failed to reach it too.
 */
export class FormerMembers {
  readonly #members = new Map<string, FormerMember>()
  /** The names that the server has seen for itself, or has stopped showing. */
  readonly #ruledOut = new Set<string>()

  get(name: string): FormerMember | undefined {
    return this.#members.get(name)
  }

  /** All former members, beginning with the one that has gone last. */
  all(): ReadonlyArray<FormerMember> {
    return [...this.#members.values()].toSorted((a, b) => b.since - a.since)
  }

  /** Adds the former members among the peers of a node, and returns the names of those that are new. */
  add(by: string, peers: ReadonlyArray<PeerStatus>): ReadonlyArray<string> {
    const added: Array<string> = []
    for (const peer of peers) {
      const { addresses, ended, name, since } = peer
      if (this.#members.size >= maxNames) break
      if (name === undefined || ended === undefined || this.#members.has(name) || this.#ruledOut.has(name)) continue
      const isMissed = peer.isMissed === true
      this.#members.set(name, { name, was: ended, since, addresses, isMissed, by: isMissed ? by : undefined })
      added.push(name)
    }
    return added
  }

  /** Returns the former members that a node has called missed before, and no longer does. */
  revise(by: string, peers: ReadonlyArray<PeerStatus>): ReadonlyArray<string> {
    const missed = new Set(peers.flatMap(({ isMissed, name }) => (isMissed ? [name] : [])))
    const over = this.all().filter((member) => member.by === by && !missed.has(member.name))
    for (const member of over) this.#members.set(member.name, { ...member, isMissed: false, by: undefined })
    return over.map(({ name }) => name)
  }

  /** The nodes that are missing a former member. */
  reporters(): ReadonlyArray<string> {
    return this.all().flatMap(({ by }) => by ?? [])
  }

  /** Listens to what members say about a node again. */
  reconsider(name: string): void {
    this.#ruledOut.delete(name)
  }

  /** Removes a node, and ignores what members say about it from now on. */
  ruleOut(name: string): void {
    this.#members.delete(name)
    this.#ruledOut.add(name)
    const [oldest] = this.#ruledOut
    if (oldest !== undefined && this.#ruledOut.size > maxNames) this.#ruledOut.delete(oldest)
  }
}
