import type { Member } from "@gc/core/Member"
import type { Activity } from "@gc/core/Observer"
import * as Rates from "../unstable/Rates.ts"
import { minBusyPeriod } from "./rates/problems.ts"
import type { Breakdown, CacheFigures, CallFigures, Figures, Part, TopicFigures, Trouble } from "./update.ts"

/** The maximum number of calls, of sets of topics, of caches and of problems that a page receives. */
const maxRows = 500

/** A point in a chart is measured over this many reports, so that it shows a change sooner than the figure beside it. */
const reportsPerPoint = 3

/**
 * Rounds a period of almost 30 seconds up to 30. Its exact length varies with the times of the reports, which would
 * make the text on the page flicker.
 */
const roundPeriod = (period: number): number => (period >= 27_000 && period < 30_000 ? 30_000 : period)

const topicsPrefix = "topics."

const cachePrefix = "cache."

/** The recent reports of a node. */
interface Recent {
  readonly reports: ReadonlyArray<Activity>
  readonly receivedAt: number
}

const callFiguresOf = (row: Rates.CallRow | Rates.CallOnNode, latest?: number): CallFigures | undefined => {
  const { answered = 0, cancelled = 0, failed = 0, failing = 0, meanTime, perSecond, running = 0, unserved = 0 } = row
  if (perSecond === undefined) return undefined
  return {
    answered,
    failed,
    cancelled,
    unserved,
    notHeld: row.notHeld,
    rate: perSecond,
    latest,
    failing,
    meanTime,
    running
  }
}

const topicFiguresOf = (row: Rates.TopicsRow | Rates.TopicsOnNode, latest?: number): TopicFigures | undefined => {
  const {
    lostPerSecond: dropped = 0,
    publishedPerSecond: published,
    queuedBytes = 0,
    receivedPerSecond: received = 0
  } = row
  return published === undefined ? undefined : { published, latest, received, dropped, queuedBytes }
}

const cacheFiguresOf = (row: Rates.CacheRow, latest: number | undefined): CacheFigures | undefined => {
  const { failedLookups, hitRate, readsPerSecond: rate, waitingWrites } = row
  return rate === undefined ? undefined : { rate, latest, hitRate, failedLookups, waitingWrites }
}

const prefixes = {
  failing: "",
  failingCache: cachePrefix,
  failingJob: "job.",
  paused: "paused.",
  failingDiscovery: "discovery.",
  dropping: topicsPrefix,
  discarding: "channel."
}

const nameOf = (problem: Rates.Problem): string => {
  if ("node" in problem) return problem.node
  return prefixes[problem.kind] + problem.name
}

/**
 * Describes a problem in the same words as `gcluster stats`. Each text that comes from a node is first replaced with a
 * numbered placeholder, so that the page can render it separately from gc's own words.
 */
export const wordsOf = (problem: Rates.Problem): Pick<Trouble, "headline" | "detail" | "fix"> => {
  const marked: Array<Part> = []
  const mark = (part: Part) => `\n${marked.push(part) - 1}\n`
  const markText = (text: string): string => text && mark({ text })
  const hasRow = problem.kind === "failing" || problem.kind === "dropping"
  const { detail, fix, headline } = Rates.describe(
    {
      ...problem,
      period: roundPeriod(problem.period),
      // The fix depends on whether the name belongs to @gc/rpc.
      ...("name" in problem && {
        name:
          (nameOf(problem).startsWith("rpc.") ? "rpc." : "") +
          mark(hasRow ? { key: nameOf(problem) } : { text: problem.name })
      }),
      ...("version" in problem && problem.version !== undefined && { version: mark({ text: problem.version }) }),
      ...("versions" in problem &&
        problem.versions !== undefined && {
          versions: { failed: markText(problem.versions.failed), current: markText(problem.versions.current) }
        })
    },
    (name) => mark({ name })
  )
  const partsOf = (text: string) =>
    text.split("\n").flatMap((piece, index) => (index % 2 === 0 ? piece || [] : (marked[Number(piece)] ?? [])))
  return { headline: partsOf(headline), detail: partsOf(detail), fix }
}

/** Turns the activity that the nodes report into the figures of the page. Times are milliseconds since 1970. */
export class Activities {
  readonly #history = new Rates.History()
  /** The recent reports of each node, by its instance id. */
  readonly #recent = new Map<string, Recent>()
  /** The time at which each current problem was first seen, by its name. */
  #since: ReadonlyMap<string, number> = new Map()
  #measured: Rates.Figures | undefined
  /** The instances that the last measurement has covered for long enough to reveal their problems. */
  #covered: ReadonlySet<string> = new Set()

  /** The names of the members whose problems the last measurement can't have revealed. */
  uncovered(members: Iterable<Member>): ReadonlyArray<string> {
    return [...members].filter(({ instance }) => !this.#covered.has(instance)).map(({ name }) => name)
  }

  onReport(node: Pick<Member, "generation" | "instance">, report: Activity, at: number): void {
    const earlier = this.#recent.get(node.instance)?.reports ?? []
    const reports = [...earlier, report].slice(-reportsPerPoint)
    this.#recent.set(node.instance, { reports, receivedAt: at })
    this.#history.add(node, report, at, at - node.generation)
  }

  /** Forgets a node's recent reports when the link to it has closed. */
  onLinkEnd({ instance }: Pick<Member, "instance">): void {
    this.#recent.delete(instance)
  }

  measure(members: ReadonlyArray<Member>, at: number): Figures {
    const measured = (this.#measured = this.#history.figuresOf(members, at, this.#overdue(members, at)))
    const covered = new Set(measured.nodes.flatMap(({ name, period = 0 }) => (period >= minBusyPeriod ? name : [])))
    this.#covered = new Set(members.filter(({ name }) => covered.has(name)).map(({ instance }) => instance))
    const latest = this.#latest(members, at)
    // The page finds missing links by comparing the members of all nodes, and `Jobs` knows more about the failures of jobs.
    const problems = measured.problems
      .filter(({ kind }) => kind !== "unlinked" && kind !== "failingJob")
      .slice(0, maxRows)
    this.#since = new Map(problems.map(nameOf).map((name) => [name, this.#since.get(name) ?? at]))
    const bounded = <Row extends { readonly name: string }>(rows: ReadonlyArray<Row>) =>
      rows.filter(({ name }, index) => index < maxRows || this.#since.has(name))
    return {
      at,
      span: roundPeriod(Math.max(0, ...measured.nodes.map(({ period = 0 }) => period))),
      isFlawless: measured.isFlawless,
      loads: measured.nodes.flatMap(({ busy, callsPerSecond: calls = 0, failures: failed = 0, memory, name, period }) =>
        period === undefined ? [] : [{ name, busy, latest: latest.get(name), memory, calls, failed }]
      ),
      calls: bounded(
        measured.calls.map((row) => ({
          name: row.name,
          nodes: row.servers,
          figures: callFiguresOf(row, latest.get(row.name))
        }))
      ),
      topics: bounded(
        measured.topics.map((row) => {
          const name = topicsPrefix + row.name
          return { name, nodes: row.nodes, figures: topicFiguresOf(row, latest.get(name)) }
        })
      ),
      caches: bounded(
        measured.caches.map((row) => {
          const name = cachePrefix + row.name
          return { name, nodes: row.nodes, figures: cacheFiguresOf(row, latest.get(name)) }
        })
      ),
      troubles: problems.map((problem) => ({
        kind: problem.kind,
        name: nameOf(problem),
        since: this.#since.get(nameOf(problem)) ?? at,
        nodes: "node" in problem ? [] : problem.nodes,
        version: problem.kind === "failing" ? problem.version : undefined,
        ...wordsOf(problem)
      }))
    }
  }

  /** Finds the members that have stopped reporting, although the link to them is open. */
  #overdue(members: ReadonlyArray<Member>, at: number): ReadonlyMap<string, number> {
    const overdue = new Map<string, number>()
    for (const { instance, name } of members) {
      const receivedAt = this.#recent.get(instance)?.receivedAt ?? at
      if (at - receivedAt > Rates.maxReportAge) overdue.set(name, at - receivedAt)
    }
    return overdue
  }

  /** Computes the newest point of each chart. */
  #latest(members: ReadonlyArray<Member>, at: number): ReadonlyMap<string, number | undefined> {
    const history = new Rates.History()
    for (const [instance, { receivedAt, reports }] of this.#recent) {
      for (const report of reports) history.add({ instance }, report, receivedAt)
    }
    const { caches, calls, nodes, topics } = history.figuresOf(members, at)
    return new Map([
      ...nodes.map(({ busy, name }) => [name, busy] as const),
      ...calls.map(({ name, perSecond }) => [name, perSecond] as const),
      ...caches.map(({ name, readsPerSecond }) => [cachePrefix + name, readsPerSecond] as const),
      ...topics.map(({ name, publishedPerSecond }) => [topicsPrefix + name, publishedPerSecond] as const)
    ])
  }

  /** Breaks the last measurement down for one call, set of topics or node. */
  breakdown(name: string): Breakdown {
    const { callsByNode, nodes = [], topicsByNode } = this.#measured ?? {}
    const topics = name.startsWith(topicsPrefix) ? topicsByNode?.get(name.slice(topicsPrefix.length)) : undefined
    const opened = [...(topicsByNode ?? [])].filter(([, rows]) => rows.some(({ node }) => node === name))
    return {
      calls: (callsByNode?.get(name) ?? []).map((row) => ({
        node: row.node,
        isServer: row.isServer,
        figures: callFiguresOf(row)
      })),
      topics: (topics ?? []).map((row) => ({ node: row.node, figures: topicFiguresOf(row) })),
      names: [...(nodes.find((row) => row.name === name)?.serves ?? []), ...opened.map(([each]) => topicsPrefix + each)]
    }
  }
}
