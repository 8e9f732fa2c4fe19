import type { SimNode } from "../node.ts"
import type { World } from "../world.ts"
import { Ghosts, judgeDown } from "./deaths.ts"
import { Dials } from "./dials.ts"
import type { Faults } from "./faults.ts"
import { Knowledge } from "./knowledge.ts"
import { missingLinks } from "./links.ts"
import type { Plan } from "./plan.ts"
import { type Breach, type Limit, promised } from "./promise.ts"
import { Refusals } from "./refusals.ts"

const nameOf = (node: SimNode): string => `node ${node.host}`

/** Holds a world to the promise of healing, and records where a limit of the promise has excused something. */
export class Judge {
  readonly breaches: Array<Breach> = []
  readonly limits = new Set<Limit>()
  /** The longest time for which a node has counted a dead process as a member. */
  oldestGhost = 0
  /** When a link that the promise demands was last missing. */
  incompleteAt = -Infinity
  /** When none was missing that it demands soon, and when none was missing at all. */
  readonly #completeAt = { soon: 0, eventually: 0 }
  #mostLost = 0
  readonly #plan: Plan
  readonly #world: World
  readonly #knowledge: Knowledge
  readonly #dials: Dials
  readonly #ghosts = new Ghosts()

  constructor(plan: Plan, world: World, faults: Faults) {
    this.#plan = plan
    this.#world = world
    this.#knowledge = new Knowledge(plan, world, faults)
    this.#dials = new Dials(plan, world, this.#knowledge, faults)
    const refusals = new Refusals(world)
    // This judge looks at every Down itself, whatever its reason.
    world.mayTimeOut = () => true
    world.onSteps.push((node, input, outputs) => {
      this.#knowledge.record(node, input, outputs)
      refusals.record(node, input, outputs)
      if (input._tag === "Frame") this.#ghosts.onFrame(node, input.link)
      for (const output of outputs) {
        if (output._tag === "Event" && output.event._tag === "Down") {
          const { member, reason } = output.event
          let verdict = judgeDown(plan, world, this.#knowledge, node, { ...output.event, at: world.now })
          if (reason === "closed" && refusals.explains(node, member.name) && verdict === "wrong") verdict = "misled"
          const what = `declares ${member.name} down as ${reason}, which it can reach`
          if (verdict === "wrong") this.report("false-down", `${nameOf(node)} ${what}`)
          else if (verdict !== "right") this.limits.add(verdict)
        } else if (output._tag === "Dial") {
          const why = this.#dials.onDial(node, output)
          if (why !== undefined) this.report("forbidden-dial", `${nameOf(node)} dials ${output.name}, ${why}`)
        }
      }
    })
  }

  report(kind: Breach["kind"], what: string): void {
    if (this.breaches.some((breach) => breach.kind === kind)) return
    this.breaches.push({ kind, what: `at ${(this.#world.now / 1_000).toFixed(1)} s, ${what}` })
  }

  checkGhosts(): void {
    for (const { age, dead, node } of this.#ghosts.find(this.#world, this.#knowledge)) {
      this.oldestGhost = Math.max(this.oldestGhost, age)
      if (age >= promised.downWithin(node.state.times))
        this.report("ghost", `${nameOf(node)} still counts the dead ${nameOf(dead)} as a member`)
    }
  }

  /**
   * Looks for links that are overdue. The faults have stopped at `calmAt`. A partial answer can lead to new nodes at any
   * time after that, and the time for their links counts from then.
   */
  checkLinks(calmAt: number): void {
    const { nodes, now } = this.#world
    const missing = missingLinks(this.#plan, this.#knowledge, nodes)
    if (missing.eventually === undefined) {
      this.#completeAt.soon = this.#completeAt.eventually = now
      for (const limit of missing.limits) this.limits.add(limit)
      return
    }
    this.incompleteAt = now
    if (missing.soon === undefined) this.#completeAt.soon = now
    this.#mostLost = Math.max(this.#mostLost, ...nodes.map((node) => this.#knowledge.lostAddresses(node)))
    const within = promised.linkedWithin(missing.eventually[0].state.times)
    const times = { soon: within, eventually: within + this.#mostLost * promised.perLostAddress }
    for (const urgency of ["soon", "eventually"] as const) {
      const pair = missing[urgency]
      if (pair !== undefined && now - Math.max(calmAt, this.#completeAt[urgency]) >= times[urgency])
        this.report(
          "apart",
          `${nameOf(pair[0])} and ${nameOf(pair[1])} are not linked after ${times[urgency] / 1_000} s`
        )
    }
  }

  /** Counts the dials while `run` lets some time pass. Returns the highest rate of any node's search, in a minute. */
  checkCosts(run: () => void): number {
    const since = this.#world.now
    this.#dials.startCounting()
    run()
    const { excess, searchDials } = this.#dials.costs(this.#world.now - since)
    if (this.incompleteAt >= since) return 0
    for (const [node, what] of excess) this.report("costly", `${nameOf(node)} ${what}`)
    return searchDials
  }
}
