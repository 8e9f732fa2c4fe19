import type { SimNode } from "../node.ts"
import { mayTimeOut } from "../pausePromise.ts"
import type { World } from "../world.ts"
import { isLive, type Seen } from "./experience.ts"
import type { Knowledge } from "./knowledge.ts"
import { hasFault, type Plan } from "./plan.ts"
import type { Limit } from "./promise.ts"

/** Judges an event: `right`, `wrong` for a `Down` about a member that runs and can be reached, or the limit that excuses it. */
export const judgeDown = (
  plan: Plan,
  world: World,
  knowledge: Knowledge,
  node: SimNode,
  event: Seen
): "right" | "wrong" | Limit => {
  if (event._tag !== "Down" || (event.reason !== "closed" && event.reason !== "timeout")) return "right"
  const subject = world.nodeOf(event.member.instance) as SimNode
  if (mayTimeOut(node, subject) || subject.state.phase === "leaving") return "right"
  if (!event.member.addresses.includes(subject.address) && subject.movedAt > -Infinity) return "moved"
  const limit = whyNoRedial(plan, world, knowledge, node, subject)
  if (limit !== "undialable") return limit ?? "wrong"
  if (event.reason === "closed" && hasBalancerRefused(plan, world, node)) return "refusal"
  // Only the member can restore the link, and it is in no hurry once it has given up this node.
  const last = knowledge.lastEvent(subject, node)
  const isRestoring =
    last !== undefined && isLive(last) && whyNoRedial(plan, world, knowledge, subject, node) === undefined
  return isRestoring ? "wrong" : limit
}

/** Whether the load balancer has been stopped for longer than the grace, or may have passed on a firewall's refusal. */
const hasBalancerRefused = (plan: Plan, { balancerStops, hosts, network, now }: World, node: SimNode): boolean => {
  const { downAfter, lossGrace } = node.state.times
  if (balancerStops.some(({ from, until }) => now + 1 >= from + lossGrace && now < until + downAfter)) return true
  return (
    plan.sources.some(({ kind }) => kind === "balancer") &&
    hasFault(plan, "rejecting-split") &&
    hosts.some(({ index }) => !network.isSoundSince(node.host, index, now - downAfter))
  )
}

/** The limit that keeps a node from restoring a link that has broken. */
const whyNoRedial = (
  plan: Plan,
  world: World,
  knowledge: Knowledge,
  node: SimNode,
  other: SimNode
): Limit | undefined => {
  const obstacle = knowledge.obstacle(node, other)
  if (!knowledge.mayHaveDropped(node, other) || (obstacle !== undefined && obstacle !== "undialable")) return obstacle
  if (plan.options !== "default") return "options"
  const longAgo = world.now - node.state.times.downAfter
  const hasThird = [...knowledge.of(node).events.values()].some((last) => {
    const third = world.nodeOf(last.member.instance)
    return third !== other && isLive(last) && third?.alive === true && (last._tag !== "Up" || last.at < longAgo)
  })
  return hasThird ? obstacle : "alone"
}

/** A process that has ended and that a node still counts as a member, with the milliseconds for which it has done so. */
export interface Ghost {
  readonly node: SimNode
  readonly dead: SimNode
  readonly age: number
}

const keyOf = (node: SimNode, dead: SimNode): string => `${node.state.self.instance} ${dead.state.self.instance}`

/**
 * Finds the ghosts of a world. Their age counts from the death, from the end of a pause of the node that is longer than
 * promised, or from the arrival of the last packet that the dead process had sent, whichever is latest.
 */
export class Ghosts {
  readonly #endedAt = new Map<SimNode, number>()
  /** When a frame of a dead process last arrived, by the instances of both. */
  readonly #arrivedAt = new Map<string, number>()

  onFrame(node: SimNode, link: number): void {
    const far = node.ends.get(link)?.other
    if (far?.owner.alive === false) this.#arrivedAt.set(keyOf(node, far.owner as SimNode), far.lastAt)
  }

  find(world: World, knowledge: Knowledge): ReadonlyArray<Ghost> {
    const ghosts: Array<Ghost> = []
    for (const node of world.nodes) {
      for (const last of knowledge.of(node).events.values()) {
        const dead = isLive(last) ? world.nodeOf(last.member.instance) : undefined
        if (dead === undefined || dead.alive) continue
        const endedAt = this.#endedAt.get(dead) ?? world.now
        this.#endedAt.set(dead, endedAt)
        const since = Math.max(endedAt, knowledge.resumedAt(node), this.#arrivedAt.get(keyOf(node, dead)) ?? 0)
        ghosts.push({ node, dead, age: world.now - since })
      }
    }
    return ghosts
  }
}
