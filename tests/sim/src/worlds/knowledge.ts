import type { Input, Output } from "@gc/core/protocol"
import type { SimNode } from "../node.ts"
import { balancerAddress, type World } from "../world.ts"
import { Experience, isLive, type Seen } from "./experience.ts"
import type { Faults } from "./faults.ts"
import { hasFault, type Plan } from "./plan.ts"
import { type Limit, promised } from "./promise.ts"

/** A handshake has five seconds, and needs about four turns of the event loop on each side. */
const [handshakeTimeout, turns, slowestTurn] = [5_000, 4, 1_000]

/** Which nodes of a world know each other in the sense of the promise, and which limit applies to those that don't. */
export class Knowledge {
  readonly #experiences = new Map<SimNode, Experience>()
  readonly #plan: Plan
  readonly #world: World
  readonly #faults: Faults

  constructor(plan: Plan, world: World, faults: Faults) {
    this.#plan = plan
    this.#world = world
    this.#faults = faults
  }

  of(node: SimNode): Experience {
    let experience = this.#experiences.get(node)
    if (experience === undefined) this.#experiences.set(node, (experience = new Experience(node.state.self.name)))
    return experience
  }

  record(node: SimNode, input: Input, outputs: ReadonlyArray<Output>): void {
    this.of(node).record(input, outputs, this.#world.now)
  }

  /** The last event of a node about the name of another. */
  lastEvent(node: SimNode, other: SimNode): Seen | undefined {
    return this.of(node).events.get(other.state.self.name)
  }

  /** Whether both nodes use the same connection, and have told their programs. */
  areLinked(a: SimNode, b: SimNode): boolean {
    const sees = (one: SimNode, other: SimNode): boolean => {
      const last = this.lastEvent(one, other)
      return last !== undefined && isLive(last) && last.member.instance === other.state.self.instance
    }
    return this.#world.isLinked(a, b) && sees(a, b) && sees(b, a)
  }

  /** Whether discovery lists a node now: at its address, or behind a load balancer. */
  lists(node: SimNode, other: SimNode): boolean {
    const experience = this.of(node)
    if (experience.listsNow(other.address, other.state.self.name)) return true
    if (this.#plan.options === "no-exchange") return this.#listsFormerAddress(node, other)
    // Nodes find each other behind a load balancer soon after their start.
    return this.#plan.options === "default" && experience.listsNow(balancerAddress)
  }

  /** Whether discovery lists an address that only this other node has had, and the node has learnt its new one. */
  #listsFormerAddress(node: SimNode, other: SimNode): boolean {
    const experience = this.of(node)
    const { name } = other.state.self
    const isOwn = (address: string): boolean =>
      this.#faults.addresses.every((all, host) => all.has(address) === (host === other.host))
    return (
      this.lastEvent(node, other)?.member.addresses.includes(other.address) === true &&
      experience.addressesOf(name).some((address) => experience.listsNow(address, name) && isOwn(address))
    )
  }

  /** The limit that keeps a node from dialing another with success, wherever it has the address from. */
  obstacle(node: SimNode, other: SimNode): Limit | undefined {
    if (this.#plan.options === "infinity") return "infinity"
    if (this.#faults.parted(node.host, other.host)?.isMended === false) return "disconnected"
    if (hasFault(this.#plan, "firewalled", other.host)) return "undialable"
    const isListed = this.of(node).listsNow(other.address, other.state.self.name)
    if (hasFault(this.#plan, "unadvertised", other.host) && !isListed) return "undialable"
    const [own, others] = [node, other].map(({ host }) => this.#faults.busy.get(host))
    if (own !== undefined && others !== undefined && own.blocks + others.blocks > slowestTurn) return "busy"
    // With its jitter, a packet takes up to twice the latency in each direction.
    const handshake = turns * 4 * this.#plan.latency
    const isStarved = [own, others].some(
      (each) => each !== undefined && each.blocks > handshakeTimeout && each.rests < handshake
    )
    return isStarved ? "starved" : undefined
  }

  /** Whether discovery has listed a node, and does not any more. */
  mayHaveDropped(node: SimNode, other: SimNode): boolean {
    const experience = this.of(node)
    const { name } = other.state.self
    if (experience.listsNow(other.address, name)) return false
    const addresses = [...experience.addressesOf(name), ...(this.#faults.addresses[other.host] ?? [])]
    return addresses.some((address) => experience.hasListed(address) && !experience.listsNow(address, name))
  }

  /** The limit that keeps a node from searching for a former member. */
  forgetting(node: SimNode, other: SimNode, last: Seen): Limit | undefined {
    if (last._tag === "Left") return "left"
    if (last._tag === "Down" && last.reason === "disconnected") return "disconnected"
    if (!last.member.addresses.includes(other.address)) return "moved"
    return this.mayHaveDropped(node, other) ? "dropped" : undefined
  }

  /** The number of addresses of members that are down at a node, and have been since some time or later. */
  lostAddresses(node: SimNode, since = -Infinity): number {
    let count = 0
    for (const { _tag, at, member } of this.of(node).events.values()) {
      if (_tag === "Down" && at >= since) count += member.addresses.length
    }
    return count
  }

  /** When a node last resumed after a pause that is longer than the promise allows. */
  resumedAt(node: SimNode): number {
    const { now } = this.#world
    const longest = promised.longestPause(node.state.times)
    const pause = node.pauses.findLast(({ from, until = now }) => until - from >= longest)
    return pause === undefined ? -Infinity : (pause.until ?? now)
  }
}
