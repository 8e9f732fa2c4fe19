/** Merges the recurring faults that the nodes report into one problem for each culprit, and puts them into words. */
import type { Fault } from "@gc/core/Observer"
import { Reason } from "@gc/core/unstable/Errors"
import { regroup, type Sample } from "./rows.ts"

/** The reason behind each kind of problem, in their order of priority. */
const reasons = {
  restarting: "keeps_restarting",
  unlinked: "unreached",
  breaking: "link_keeps_breaking",
  failingDiscovery: "source_failed"
} as const

type Kind = keyof typeof reasons

export type Recurring = {
  readonly period: number
  /** The nodes that report it. */
  readonly nodes: ReadonlyArray<string>
  /** The most times that one of them has seen it in ten minutes, if they count it. */
  readonly count: number | undefined
} & (
  | { readonly kind: Exclude<Kind, "failingDiscovery">; readonly node: string }
  | { readonly kind: "failingDiscovery"; readonly name: string }
)

/** The faults of one kind that a node reports, by their subject. */
const reportedBy = ({ first, last, member }: Sample, kind: Kind, reporting: ReadonlySet<string>) => {
  const ofKind = (faults: ReadonlyArray<Fault> = []) => faults.filter(({ cause }) => cause === reasons[kind])
  // Links are briefly missing whenever a node joins or crashes.
  const lasts = ({ about }: Fault): boolean =>
    reporting.has(about) && ofKind(first?.faults).some((each) => each.about === about)
  const faults = ofKind(last?.faults).filter((fault) => kind !== "unlinked" || lasts(fault))
  return new Map(faults.map(({ about, count = 0 }) => [about, { by: member.name, count }]))
}

export const recurringOf = (samples: ReadonlyArray<Sample>, period: number): ReadonlyArray<Recurring> => {
  const reporting = new Set(samples.flatMap(({ last, member }) => (last === undefined ? [] : member.name)))
  return (Object.keys(reasons) as Array<Kind>).flatMap((kind) => {
    const groups = [...regroup(samples.map((sample) => reportedBy(sample, kind, reporting)))]
    // Both ends report a bad link. It is listed once, under the end that more nodes complain about.
    const blamed = new Set<string>()
    return groups
      .toSorted(([, one], [, other]) => other.length - one.length)
      .flatMap(([about, all]): ReadonlyArray<Recurring> => {
        const reports = all.filter(({ by }) => !blamed.has(by))
        if (reports.length === 0) return []
        if (kind === "unlinked" || kind === "breaking") blamed.add(about)
        const count = Math.max(...reports.map((each) => each.count)) || undefined
        const shared = { period, nodes: reports.map(({ by }) => by), count }
        return [kind === "failingDiscovery" ? { kind, name: about, ...shared } : { kind, node: about, ...shared }]
      })
  })
}

/** Puts a problem into words. `subject` is what to call its node or source, and `where` the nodes that report it. */
export const describeRecurring = (
  { count, kind }: Recurring,
  subject: string,
  where: string
): Readonly<Record<"headline" | "detail" | "fix", string>> => {
  const times = `${count ?? "several"} times in the last 10 minutes`
  const fix = `${Reason.explain(reasons[kind]).remedy.replace(/^./, (first) => first.toUpperCase())}.`
  switch (kind) {
    case "restarting":
      return { headline: `${subject} keeps restarting`, detail: `${subject} has restarted ${times}.`, fix }
    case "breaking": {
      const detail = `${subject} has lost its link to ${where} ${times}, so messages may have been lost.`
      return { headline: `Links to ${subject} keep breaking`, detail, fix }
    }
    case "unlinked":
      return {
        headline: `${subject} has no link to ${where}`,
        detail: `${subject} is running, but ${where} cannot connect to it.`,
        fix: "Run gcluster doctor to see why, and check the firewalls between these nodes."
      }
    case "failingDiscovery":
      return {
        headline: `Discovery is failing on ${where}`,
        detail: `The discovery source ${subject} is failing on ${where}, so new nodes may not be found.`,
        fix: "Find the error in that node's log, or run gcluster doctor there."
      }
  }
}
