import type { MemberEvent, Output } from "@gc/core/protocol"
import { audit, overCap, overfull } from "./audit.ts"
import type { MemberRecord, Watched } from "./types.ts"

/** The events that a node has published about one incarnation, as a state of their grammar. */
type Phase = "up" | "suspected" | "unreachable" | "down" | "left" | "removed"

interface KnownName {
  generation: number
  instance: string
  readonly incarnations: Map<string, Phase>
}

/** The events that are allowed in each phase, and the phase after them (the grammar in `ClusterEvent` of core). */
const grammar: Readonly<Record<string, Readonly<Record<string, Phase>>>> = {
  none: { Up: "up" },
  up: { Suspected: "suspected", Updated: "up", Down: "down", Left: "left" },
  suspected: { Recovered: "up", Unreachable: "unreachable", Down: "down", Left: "left" },
  unreachable: { Reachable: "up", Down: "down", Left: "left" },
  down: { Up: "up", Removed: "removed" },
  left: { Removed: "removed" },
  removed: { Up: "up" }
}

/**
 * Nodes with at most this many links are audited at every step. Larger ones are audited less often, so that a step
 * takes the same time.
 */
const small = 16

/** Checks the rules of GC/1 section 8 that hold at every step, and stores the first hundred violations. */
export class Invariants {
  readonly broken: Array<string> = []
  readonly #views = new Map<string, Map<string, KnownName>>()

  /** The number of steps from one audit of a node with few links to the next. */
  stepsPerAudit = 1

  /** Checks the events of a step and the sizes of the tables, and sometimes the whole state of the node. */
  stepped(node: Watched, outputs: ReadonlyArray<Output>, now: number): void {
    for (const output of outputs) {
      if (output._tag === "Event") this.#event(node, output.event, now)
      else if (output._tag === "Current") this.#current(node, output, now)
    }
    const table = overCap(node.state)
    if (table !== undefined) this.report(node, now, overfull(table))
    const { size } = node.state.links
    if (++node.unaudited < (size > small ? 4 * size : this.stepsPerAudit)) return
    this.audit(node, now)
  }

  /** Checks the whole state of a node, and compares its members with its events. */
  audit(node: Watched, now: number): void {
    node.unaudited = 0
    const wrong = audit(node)
    if (wrong !== undefined) this.report(node, now, wrong)
    const view = this.#views.get(node.state.self.instance)
    for (const member of node.state.members.values()) {
      const known = view?.get(member.name)
      if (known === undefined) this.report(node, now, `no event was published about ${member.name}`)
      else this.#member(node, member, known, now)
    }
  }

  #member(node: Watched, member: MemberRecord, known: KnownName, now: number): void {
    const { generation, instance, name } = member
    if (generation < known.generation) {
      this.report(node, now, `${name} fell from generation ${known.generation} to ${generation}`)
    }
    known.generation = generation
    const said = known.incarnations.get(instance)
    if (said !== phaseOf(member)) this.report(node, now, `${name} (${instance}) is ${member.state} after ${said}`)
  }

  #event(node: Watched, event: MemberEvent, now: number): void {
    if (event._tag === "NameConflict") return
    const { generation, instance, name } = event.member
    if (event._tag === "Updated" && instance === node.state.self.instance) return
    const known = this.#knownName(node, name)
    const before = known.incarnations.get(instance) ?? "none"
    const after = grammar[before]?.[event._tag]
    if (after === undefined) this.report(node, now, `${event._tag} of ${name} (${instance}) after ${before}`)
    else known.incarnations.set(instance, after)
    if (event._tag === "Removed") known.generation = 0
    if (event._tag !== "Up") return
    if (generation < known.generation) {
      this.report(node, now, `${name} fell from generation ${known.generation} to ${generation}`)
    }
    if (known.instance !== instance && isUp(known.incarnations.get(known.instance))) {
      this.report(node, now, `two incarnations of ${name} are up`)
    }
    known.generation = generation
    known.instance = instance
  }

  /** Checks that the new current link is open, and that it is the only one. */
  #current(node: Watched, output: Extract<Output, { readonly _tag: "Current" }>, now: number): void {
    const { current, links } = node.state
    const link = links.get(output.link)
    if (link?.phase !== "current") return
    if (current.get(output.name) !== link) this.report(node, now, `the link to ${output.name} is not the current one`)
    if (!node.isOpen(output.link)) this.report(node, now, `the link to ${output.name} is closed`)
  }

  #knownName(node: Watched, name: string): KnownName {
    const { instance } = node.state.self
    let view = this.#views.get(instance)
    if (view === undefined) {
      view = new Map()
      this.#views.set(instance, view)
    }
    let known = view.get(name)
    if (known === undefined) {
      known = { generation: 0, instance: "", incarnations: new Map() }
      view.set(name, known)
    }
    return known
  }

  /** Records a violation. */
  report(node: Watched, now: number, what: string): void {
    if (this.broken.length < 100) this.broken.push(`at ${Math.round(now)} ms, ${node.state.self.name}: ${what}`)
  }
}

const isUp = (phase: Phase | undefined): boolean => phase === "up" || phase === "suspected" || phase === "unreachable"

/** The phase of a member according to its record. A suspect is up until `Suspected` is published. */
const phaseOf = ({ isSuspectPublished, state }: MemberRecord): Phase => {
  if (state === "alive") return "up"
  if (state === "suspect") return isSuspectPublished ? "suspected" : "up"
  return state
}
