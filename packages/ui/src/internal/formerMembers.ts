import type { Address } from "@gc/core/Address"
import type { NodeName } from "@gc/core/NodeName"
import type { PeerStatus } from "@gc/core/Cluster"

/** A member that went down or left before the server saw it. */
export interface FormerMember {
  readonly name: NodeName
  readonly was: "down" | "left"
  readonly since: number
  readonly addresses: ReadonlyArray<Address>
  /** Whether the members still want it back, because it has neither left nor been replaced or dropped. */
  readonly isMissed: boolean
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
  add(peers: ReadonlyArray<PeerStatus>): ReadonlyArray<string> {
    const added: Array<string> = []
    for (const { addresses, ended, isReplaced, name, since, state } of peers) {
      if (this.#members.size >= maxNames) break
      if (name === undefined || ended === undefined || this.#members.has(name) || this.#ruledOut.has(name)) continue
      const isMissed = ended === "down" && state !== "held" && isReplaced !== true
      this.#members.set(name, { name, was: ended, since, addresses, isMissed })
      added.push(name)
    }
    return added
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
