import type { Member } from "@gc/core/Member"
import type { Activity } from "@gc/core/Observer"
import { type Problem, problemsOf } from "./problems.ts"
import { type Rows, rowsOf, type Sample } from "./rows.ts"

/** The milliseconds over which rates are measured, once the reports go back that far. */
const period = 30_000

/** The age in milliseconds after which a report no longer says anything about its node. */
export const maxReportAge = 10_000

/** The maximum number of reports that are kept for a node, whatever its clock says. */
const maxReports = 32

/** A node isn't called overloaded for its work in this many milliseconds after joining, in which an app loads its code. */
const startTime = 10_000

/** The rates of a cluster's nodes, calls and topics, and the problems that they reveal. */
export interface Figures extends Rows {
  /** The number of members that are missing from the sums, because they haven't reported enough. */
  readonly unknown: number
  /**
   * Duplicate names come first, then overloaded nodes, overdue reports, paused work, recurring faults, failing calls, caches and jobs, and
   * dropped messages. Within each kind, the worst comes first.
   */
  readonly problems: ReadonlyArray<Problem>
  /** Whether every member has reported, no call, lookup or job has failed, and no message has been dropped. */
  readonly isFlawless: boolean
}

interface Reports {
  readonly reports: ReadonlyArray<Activity>
  readonly receivedAt: number
  /** The end of the node's start, by the clock of its reports. */
  readonly startedAt: number
}

/** The recent reports of each node. `now` is a time in milliseconds by any one clock of the caller. */
export class History {
  /** The reports of each node, keyed by instance ID so that a restarted node starts afresh. */
  readonly #nodes = new Map<string, Reports>()

  /** `age` is the number of milliseconds since the node has started. It is negative if the node's clock is ahead. */
  add({ instance }: Pick<Member, "instance">, report: Activity, now: number, age = Infinity): void {
    const known = this.#nodes.get(instance)
    const startedAt = known?.startedAt ?? (Math.abs(age) < startTime ? report.at + startTime - age : -Infinity)
    const earlier = known?.reports.filter(({ at }) => at < report.at) ?? []
    const recent = earlier.filter(({ at }) => report.at - at <= period)
    // If there is no recent report, compare with the last older one. A blocked node can't report during the period.
    const kept = recent.length > 0 ? recent : earlier.slice(-1).filter(({ at }) => report.at - at <= 2 * period)
    this.#nodes.set(instance, { reports: [...kept, report].slice(-maxReports), receivedAt: now, startedAt })
  }

  /**
   * Returns the figures of the given members, and forgets the nodes that have been silent for a minute. `overdue` maps
   * the name of each member that owes a report to the milliseconds for which the caller has waited. Only the caller
   * knows whether it has been asking.
   */
  figuresOf(
    members: ReadonlyArray<Sample["member"]>,
    now: number,
    overdue: ReadonlyMap<string, number> = new Map()
  ): Figures {
    for (const [instance, { receivedAt }] of this.#nodes)
      if (now - receivedAt > 2 * period) this.#nodes.delete(instance)
    const samples = members.map((member): Sample => {
      const known = this.#nodes.get(member.instance)
      const reports = known === undefined || now - known.receivedAt > maxReportAge ? [] : known.reports
      const earlier = reports.slice(0, -1)
      const startedAt = known?.startedAt ?? -Infinity
      // A blocked node sends no report, so a long block that has begun during its start is only seen from the report before it.
      const afterStart = earlier.find(
        ({ at }, index) => at >= startedAt || (reports[index + 1]?.at ?? at) > startedAt + startTime / 2
      )
      return { member, first: earlier[0], afterStart, last: reports.at(-1) }
    })
    const rows = rowsOf(samples)
    const unknown = samples.filter(({ first }) => first === undefined).length
    const problems = problemsOf(samples, rows, overdue)
    const isFlawless =
      members.length > 0 &&
      unknown === 0 &&
      problems.every(({ kind }) => !["discarding", "breaking", "failingJob", "paused"].includes(kind)) &&
      rows.caches.every((row) => row.unknown === 0 && row.failedLookups === 0) &&
      rows.calls.every(({ failures }) => (failures ?? 0) === 0) &&
      // A report only has room for a node's first sets of topics, and the others may be losing messages.
      rows.topics.every((row) => row.unknown === 0 && row.lost === 0)
    return { ...rows, unknown, problems, isFlawless }
  }
}
