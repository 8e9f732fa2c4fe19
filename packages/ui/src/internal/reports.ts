/**
 * What the nodes currently tell the server about their members.
 *
 * A report is **fresh** from the end of its first list of members, for as long as its link is open and not silent. Only fresh reports
 * are evidence. A node without one has an unknown view, and what other nodes say about it may be out of date too.
 */
import type { DownReason } from "@gc/core/ClusterEvent"
import type { Member } from "@gc/core/Member"
import type { Difference, Obstacle, View } from "./update.ts"

/** Nodes learn of a change at slightly different times, so a disagreement counts as unknown for this many milliseconds. */
export const settleTime = 2_500

/** Checks whether a time has passed, and otherwise makes sure that the state is computed again then. */
export type Expires = (time: number) => boolean

/** The members that a node reports. */
export interface Report {
  readonly members: Map<string, Member>
  /** The members that it has declared down, and hasn't seen since. */
  readonly dropped: Map<string, DownReason>
  isSynced: boolean
}

const silence: View = { differs: {}, error: "this page gets no response from it.", isSilent: true }

/** The reports of all nodes, by their names. */
export class Reports {
  readonly #reports = new Map<string, Report>()
  /** The instance of each node that has fallen silent. It stays so if the link then times out. */
  readonly #silent = new Map<string, string | undefined>()
  readonly #errors = new Map<string, Obstacle>()
  /** For each node, since when it has disagreed with the others about each member. */
  #differing: ReadonlyMap<string, ReadonlyMap<string, number>> = new Map()

  /** Returns the report of a node that has just sent something. */
  heardFrom(name: string): Report {
    const report = this.#reports.getOrInsertComputed(name, () => ({
      members: new Map(),
      dropped: new Map(),
      isSynced: false
    }))
    this.#silent.delete(name)
    this.#errors.delete(name)
    return report
  }

  onSilent(name: string): void {
    this.#silent.set(name, this.#reports.get(name)?.members.get(name)?.instance)
  }

  /** Drops a node's report. Returns whether it was fresh until now, which means that the link hasn't timed out. */
  onLinkEnd(name: string): boolean {
    const wasFresh = this.isFresh(name)
    this.#reports.delete(name)
    return wasFresh
  }

  onConnectError(name: string, obstacle: Obstacle): void {
    this.#silent.delete(name)
    this.#errors.set(name, obstacle)
  }

  /** Forgets what the reports say about a node that is no member. */
  forget(name: string): void {
    for (const { dropped } of this.#reports.values()) dropped.delete(name)
  }

  isFresh(name: string): boolean {
    return this.#reports.get(name)?.isSynced === true && !this.#silent.has(name)
  }

  fresh(): ReadonlyArray<readonly [name: string, report: Report]> {
    return [...this.#reports].filter(([name]) => this.isFresh(name))
  }

  /** The latest incarnation of each name in the fresh reports. A node's own report has the latest news about it. */
  members(): Map<string, Member> {
    const found = new Map<string, Member>()
    for (const [by, { members }] of this.fresh()) {
      for (const [name, member] of members) {
        const other = found.get(name)
        const isOwn = by === name && other?.instance === member.instance
        if (isOwn || (other?.generation ?? -1) < member.generation) found.set(name, member)
      }
    }
    return found
  }

  /** Why a fresh report has declared a node down; `undefined` if none has. */
  whyDropped(name: string): DownReason | undefined {
    return this.fresh().flatMap(([, { dropped }]) => dropped.get(name) ?? [])[0]
  }

  /** The nodes that disagree with the others about a member. */
  dissenters(): ReadonlyArray<string> {
    return [...this.#differing.keys()]
  }

  /** The members without a fresh report from which the server or some node is waiting for a response. */
  silent(found: ReadonlyMap<string, Member>): ReadonlySet<string> {
    const fresh = this.fresh()
    const isDoubted = (name: string) => fresh.some(([, { members }]) => members.get(name)?.state === "suspect")
    const isSilent = ({ instance, name }: Member) =>
      !this.isFresh(name) && (this.#silent.get(name) === instance || isDoubted(name))
    return new Set([...found.values()].filter(isSilent).map(({ name }) => name))
  }

  /** Returns how each member sees the others. A member is left out while the server is still connecting to it. */
  views(found: ReadonlyMap<string, Member>, at: number, expires: Expires): Map<string, View> {
    const silent = this.silent(found)
    const views = new Map<string, View>()
    const differing = new Map<string, ReadonlyMap<string, number>>()
    for (const [from, { members }] of this.fresh()) {
      const differs: Record<string, Difference> = Object.create(null)
      const times = new Map<string, number>()
      for (const [name, { instance }] of found) {
        const member = members.get(name)
        const how = member?.instance === instance ? member.state : "unseen"
        if (name === from || how === "alive" || how === "stopping") continue
        const since = this.#differing.get(from)?.get(name) ?? at
        times.set(name, since)
        // Nodes give up on a silent member one after the other, which says nothing about the links between them.
        differs[name] = silent.has(name) ? "suspect" : expires(since + settleTime) ? how : "unknown"
      }
      if (times.size > 0) differing.set(from, times)
      views.set(from, { differs })
    }
    this.#differing = differing
    for (const [name, instance] of this.#silent) {
      if (found.get(name)?.instance === instance) views.set(name, silence)
      else if (!this.#reports.has(name)) this.#silent.delete(name)
    }
    for (const [name, { remedy, why }] of this.#errors) {
      if (found.has(name)) views.set(name, { differs: {}, error: why, ...(remedy !== undefined && { remedy }) })
      else this.#errors.delete(name)
    }
    return views
  }
}
