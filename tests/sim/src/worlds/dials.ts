import type { Output } from "@gc/core/protocol"
import type { SimNode } from "../node.ts"
import type { World } from "../world.ts"
import { isLive, type Seen } from "./experience.ts"
import type { Faults } from "./faults.ts"
import type { Knowledge } from "./knowledge.ts"
import type { Plan } from "./plan.ts"
import { promised } from "./promise.ts"

type Dial = Extract<Output, { readonly _tag: "Dial" }>

/** Neighbours have stopped reporting a node, and their reports have expired, after this many milliseconds. */
const reportsLast = 180_000

/** A node that has answered a dial is dialed for this many milliseconds, as if a neighbour had reported it. */
const answersLast = 62_000

/** Sums of times differ by less than this many milliseconds. */
const rounding = 0.001

/** The key under which the dials of the search are counted together. */
const searched = "former members"

/** The same for checks of an address that have long stopped finding anything new. */
const needless = "checks of a known address"

/** Judges the dials of a world: whether the options allow them, and what they cost. */
export class Dials {
  /** The dials of each node by address, since `startCounting`. */
  readonly #counts = new Map<SimNode, Map<string, number>>()
  /** The time at which the budget of each node allows another dial of its search. */
  readonly #affordableAt = new Map<SimNode, number>()
  readonly #plan: Plan
  readonly #world: World
  readonly #knowledge: Knowledge
  readonly #faults: Faults

  constructor(plan: Plan, world: World, knowledge: Knowledge, faults: Faults) {
    this.#plan = plan
    this.#world = world
    this.#knowledge = knowledge
    this.#faults = faults
  }

  startCounting(): void {
    this.#counts.clear()
  }

  /** Counts a dial, unless the program has asked for it. Returns the reason why it is forbidden, if it is. */
  onDial(node: SimNode, dial: Dial): string | undefined {
    const { events, requested } = this.#knowledge.of(node)
    if (dial.name !== undefined && requested.includes(dial.name)) return undefined
    const last = events.get(dial.name ?? "")
    // The cost is that of former members. One that is busy or unreachable is alive, and each suspicion is worth a dial.
    if (last === undefined || !isLive(last)) {
      const counts = this.#counts.get(node) ?? new Map<string, number>()
      const key =
        this.#isListed(node, dial) || this.#isReported(node, dial) ? `${dial.name} at ${dial.address}` : searched
      this.#counts.set(node, counts.set(key, (counts.get(key) ?? 0) + 1))
      if (this.#isNeedless(node, dial)) counts.set(needless, (counts.get(needless) ?? 0) + 1)
      if (key === searched && this.#isTooSoon(node, dial, last?.at)) return "too soon after the last dial of its search"
    }
    return this.#whyForbidden(node, dial)
  }

  /** Whether a node with members keeps checking for a load balancer, although it finds nothing new. */
  #isNeedless(node: SimNode, { name }: Dial): boolean {
    const { events, idleChecks } = this.#knowledge.of(node)
    return name === node.state.self.name && idleChecks >= promised.idleChecks && [...events.values()].some(isLive)
  }

  /**
   * Whether a dial to a member that has long been gone exceeds the budget, which also holds during faults. A check for a load
   * balancer may take the next turn in advance.
   */
  #isTooSoon(node: SimNode, { name }: Dial, lostAt = Infinity): boolean {
    const { now } = this.#world
    if (now - Math.max(lostAt, this.#knowledge.resumedAt(node)) < reportsLast) return false
    const turn = 60_000 / promised.searchDials
    const affordableAt = this.#affordableAt.get(node) ?? -Infinity
    this.#affordableAt.set(node, Math.max(affordableAt, now) + turn)
    return now + rounding < affordableAt - (name === node.state.self.name ? turn : 0)
  }

  /** Whether discovery may list the peer of a dial: by its name, or by an address that it has had. */
  #isListed(node: SimNode, { address = "", name }: Dial): boolean {
    const experience = this.#knowledge.of(node)
    if (name === node.state.self.name) return false
    return [address, ...(name === undefined ? [] : [name, ...experience.addressesOf(name)])].some((each) =>
      experience.mayList(each)
    )
  }

  /** Whether the peer of a dial is a member of a neighbour, or has just answered. */
  #isReported(node: SimNode, { name = "" }: Dial): boolean {
    const { now } = this.#world
    const { answeredAt, events } = this.#knowledge.of(node)
    if (name === node.state.self.name) return false
    if (now - (answeredAt.get(name) ?? -Infinity) < answersLast) return true
    const isRecent = (last: Seen | undefined): boolean =>
      last !== undefined && (isLive(last) || now - last.at < reportsLast)
    return [...events.values()].some(
      (last) =>
        isRecent(last) &&
        isRecent(this.#knowledge.of(this.#world.nodeOf(last.member.instance) as SimNode).events.get(name))
    )
  }

  #whyForbidden(node: SimNode, dial: Dial): string | undefined {
    const experience = this.#knowledge.of(node)
    const last = experience.events.get(dial.name ?? "")
    if (last === undefined) return undefined
    const other = this.#world.nodeOf(last.member.instance) as SimNode
    const { options } = this.#plan
    const parted = this.#faults.parted(node.host, other.host)
    if (parted !== undefined) {
      // The program connects again at the end, and so does a node whose discovery lists the peer anew.
      const isHeld = !parted.isOver && last._tag === "Down" && last.reason === "disconnected"
      return isHeld && !experience.isListedAnew(last.member.name, last.at) ? "which was disconnected" : undefined
    }
    if (options === "infinity") return "although the interval is infinity"
    const isOld = this.#world.now - Math.max(last.at, this.#knowledge.resumedAt(node)) > reportsLast
    if (this.#isListed(node, dial)) return undefined
    if (options !== "no-exchange")
      return last._tag === "Left" && isOld && !this.#isReported(node, dial) ? "which has left" : undefined
    return isLive(last) && !experience.wasListed(last.member.name) ? undefined : "which discovery does not list"
  }

  /** The nodes whose counted dials are too many for that time, and the highest rate of any search in a minute. */
  costs(ms: number): { readonly excess: ReadonlyArray<readonly [SimNode, string]>; readonly searchDials: number } {
    const excess: Array<readonly [SimNode, string]> = []
    let most = 0
    for (const [node, counts] of this.#counts) {
      most = Math.max(most, counts.get(searched) ?? 0)
      for (const [key, count] of counts) {
        const perMinute = key === needless ? 0 : key === searched ? promised.searchDials : promised.listedDials
        const allowed = (perMinute * ms) / 60_000
        // A dial may fall on each end of the time, and a load balancer is checked once in ten minutes.
        if (count > allowed + 1) excess.push([node, `has dialed ${key} ${count} times in ${ms / 1_000} s`])
      }
    }
    return { excess, searchDials: (most * 60_000) / ms }
  }
}
