import type { Member } from "@gc/core/Member"
import type { JobStatus } from "@gc/core/Observer"
import type { Gap, Happening, Job, Kind, Start } from "./update.ts"

/** A change of a node, and the nodes that reported it. */
interface Incident {
  readonly id: number
  readonly at: number
  kind: Kind
  readonly name: string
  readonly instance: string
  readonly why: string | undefined
  readonly reporters: Set<string>
  /** The number of members at that time. */
  readonly among: number
  /** Whether the server still heard from a node that was dropped, so that a later crash is another event. */
  readonly isDisputed?: boolean
  readonly handover?: Pick<Happening, "job" | "from">
  /** Whether a job has got this leader although the previous one is still there, as it does after a failure. */
  readonly mayBeRetry?: boolean
}

type Incarnation = Pick<Incident, "name" | "instance">

/** The maximum number of incidents to keep. */
const maxIncidents = 200

/** The maximum delay between two reports of the same change, in milliseconds. */
const maxReportDelay = 15_000

/** The same change of several nodes is one line if it happens within this many milliseconds. */
const mergeWithin = 2_000

/** The longest time from the start of a job that fails immediately until a report says so, in milliseconds. */
const failureDelay = 10_000

/** The number of lines with start times. */
const shownStarts = 5

/** The maximum number of nodes whose start is remembered. */
const maxStarts = 1_024

/** The maximum number of times without observation to keep. */
const maxGaps = 20

const ofJob = (kind: Kind, name: string, at: number): Omit<Incident, "id" | "among"> => ({
  at,
  kind,
  name,
  instance: "",
  why: undefined,
  reporters: new Set()
})

/**
 * The history of events in the cluster. Many nodes report the same event, and their reports are merged into one entry.
 *
 * A node that declares another down may itself be cut off, so its report is only recorded as `dropped`. That entry becomes `down`
 * once no node sees the other any more.
 */
export class Incidents {
  #list: Array<Incident> = []
  #gaps: ReadonlyArray<Gap> = []
  #ids = 0
  #memberCount = 0
  /** The nodes that were already running when the server began to watch them, by instance. */
  readonly #starts = new Map<string, { readonly name: string; readonly at: number }>()
  /** Whether each job is running, and its latest sole leader, which is remembered while it has none or several. */
  #jobs: ReadonlyMap<string, { readonly isRunning: boolean; readonly latest: string | undefined }> | undefined
  /** The jobs that are failing. */
  #failing: ReadonlySet<string> = new Set()

  /** Records an event. `by` is the node that has reported it, unless the server has found out in another way. */
  add(
    by: string | undefined,
    kind: Kind,
    node: Incarnation,
    at: number,
    why: string | undefined,
    isDisputed = false
  ): void {
    const same = this.#recent(kind, node, at, isDisputed)
    const isRepeated = by !== undefined && kind !== "updated" && same?.reporters.has(by) === true
    if (same !== undefined && !isRepeated) {
      if (by !== undefined) same.reporters.add(by)
      return
    }
    if (kind === "recovered" && this.#latest(node, "suspected", "recovered")?.kind !== "suspected") return
    const { instance, name } = node
    const isFirstJoin = (kind === "up" || kind === "restarted") && !this.has("down", node)
    if (isFirstJoin) this.#starts.delete(instance)
    this.#push({ at, kind, name, instance, why, isDisputed, reporters: new Set(by === undefined ? [] : [by]) })
  }

  /** Records that no node sees a member any more, and that it has been declared down or its process has exited. */
  addDown(node: Incarnation, at: number, why: string): void {
    const reported = this.#recent("dropped", node, at)
    if (reported === undefined) this.add(undefined, "down", node, at, why)
    else reported.kind = "down"
  }

  /** Records that the server has lost track of a node, or has found it again, unless that is no change. */
  onContact({ instance, name }: Incarnation, kind: "lost" | "regained", at: number): void {
    const latest = this.#latest({ instance, name }, "lost", "regained", "down")
    if ((latest?.kind === "lost") !== (kind === "lost"))
      this.#push({ at, kind, name, instance, why: undefined, reporters: new Set() })
  }

  /** Records a time in which the server wasn't watching. A leader that is new afterwards has taken over at an unknown time. */
  onGap(from: number, to: number): void {
    this.#gaps = [...this.#gaps, { from, to }].slice(-maxGaps)
    this.#jobs = undefined
  }

  gaps(): ReadonlyArray<Gap> {
    return this.#gaps
  }

  /** Returns how a node has been lost, if a report that it is up ends that loss. */
  lossOf(node: Incarnation, at: number): Kind | undefined {
    const loss = this.#latest(node, "dropped", "down")
    const end = this.#latest(node, "up", "reachable")
    const isOver = end !== undefined && end.id > (loss?.id ?? 0) && at - end.at >= maxReportDelay
    return isOver ? undefined : loss?.kind
  }

  /** Returns the time at which a change that is being reported now was reported first. */
  firstReportOf(kind: Kind, node: Incarnation, at: number): number {
    return this.#recent(kind, node, at)?.at ?? at
  }

  #latest({ instance, name }: Incarnation, ...kinds: ReadonlyArray<Kind>): Incident | undefined {
    return this.#list.findLast((each) => each.name === name && each.instance === instance && kinds.includes(each.kind))
  }

  #recent(kind: Kind, node: Incarnation, at: number, isDisputed = false): Incident | undefined {
    const last = kind === "dropped" ? this.#latest(node, kind, "down") : this.#latest(node, kind)
    if (last?.kind === "dropped" && last.isDisputed !== isDisputed) return undefined
    return last !== undefined && at - last.at < maxReportDelay ? last : undefined
  }

  /** Records the number of members, for the events that follow. */
  onMembers(count: number): void {
    this.#memberCount = count
  }

  #push(incident: Omit<Incident, "id" | "among">): void {
    this.#list.push({ id: ++this.#ids, among: this.#memberCount, ...incident })
    if (this.#list.length > maxIncidents) this.#list = this.#list.slice(-maxIncidents)
  }

  /**
   * Records the start time of a node that was already running when watching began. If another node later reports it as
   * new, that event replaces this record.
   */
  addStart({ generation, instance, name }: Pick<Member, "generation" | "instance" | "name">): void {
    if (this.#latest({ instance, name }, "up", "restarted") !== undefined) return
    this.#starts.set(instance, { name, at: generation })
    const [oldest] = this.#starts.keys()
    if (oldest !== undefined && this.#starts.size > maxStarts) this.#starts.delete(oldest)
  }

  /** Adds an event for each job that begins to fail. Call it before `onJobs`. */
  onFailures(jobs: Readonly<Record<string, Job>>, at: number): void {
    const failing = Object.entries(jobs).filter(([, { failure }]) => failure !== undefined)
    for (const [job, { failedAt = at, failure }] of failing) {
      if (!this.#failing.has(job)) this.#addFailure(job, failure?.nodes[0] ?? "", failedAt, at)
    }
    this.#failing = new Set(failing.map(([job]) => job))
  }

  /** The attempts that have failed before the first report looked like new leaders, so this event replaces theirs. */
  #addFailure(job: string, node: string, failedAt: number, at: number): void {
    // The members report the same failure again after a time without observation, or when a schedule gets a candidate again.
    if (this.#list.some((each) => each.kind === "failing" && each.handover?.job === job && each.at >= failedAt)) return
    const isAttempt = (each: Incident) =>
      each.mayBeRetry === true && each.handover?.job === job && at - each.at <= failureDelay
    const [first, ...others] = this.#list.filter(isAttempt)
    const incident = { ...ofJob("failing", node, Math.min(at, failedAt)), handover: { job } }
    if (first === undefined) return this.#push(incident)
    this.#list = this.#list
      .filter((each) => !others.includes(each))
      .map((each) => (each === first ? { id: first.id, among: first.among, ...incident } : each))
  }

  /**
   * Adds an event for each job that has a new leader, unless that is only another attempt of a failing job.
   * While a job has several, it is still open which of them stays.
   * The first call only records the current leaders, and so does the first after the jobs have been unknown.
   */
  onJobs(jobs: ReadonlyArray<JobStatus> | undefined, at: number, isStaying: (node: string) => boolean): void {
    if (jobs === undefined) return void (this.#jobs = undefined)
    const before = this.#jobs
    this.#jobs = new Map(
      jobs.map(({ leaders, name }) => {
        const latest = leaders.length === 1 ? leaders[0] : before?.get(name)?.latest
        return [name, { isRunning: leaders.length > 0, latest }]
      })
    )
    if (before === undefined) return
    for (const { leaders, name: job } of jobs) {
      const [name] = leaders
      const { isRunning = false, latest } = before.get(job) ?? {}
      if (name === undefined || leaders.length > 1 || (isRunning && name === latest)) continue
      const handover = latest === undefined || name === latest ? { job } : { job, from: latest }
      const mayBeRetry = latest === undefined || isStaying(latest)
      if (!mayBeRetry || !this.#failing.has(job)) this.#push({ ...ofJob("leader", name, at), handover, mayBeRetry })
    }
  }

  /** The latest start times, the oldest first. */
  starts(): ReadonlyArray<Start> {
    const lines: Array<{ readonly at: number; readonly nodes: Array<string> }> = []
    for (const { at, name } of [...this.#starts.values()].toSorted((a, b) => a.at - b.at)) {
      const line = lines.at(-1)
      if (line !== undefined && at - line.at <= mergeWithin) line.nodes.push(name)
      else lines.push({ at, nodes: [name] })
    }
    return lines.slice(-shownStarts)
  }

  /** Whether an event of this kind has been recorded for this incarnation of a node. */
  has(kind: Kind, node: Incarnation): boolean {
    return this.#latest(node, kind) !== undefined
  }

  /** The lines to show, in the order in which the server has learnt of them. */
  happenings(): ReadonlyArray<Happening> {
    const lines: Array<{ readonly first: Incident; readonly names: Array<string>; readonly sign: string }> = []
    for (const incident of this.#list) {
      const { at, handover, kind, name, reporters, why } = incident
      const sign = JSON.stringify([kind, why, handover && incident.id, [...reporters].toSorted()])
      const line = lines.findLast((each) => each.sign === sign && Math.abs(at - each.first.at) <= mergeWithin)
      if (line === undefined) lines.push({ first: incident, names: [name], sign })
      else if (!line.names.includes(name)) line.names.push(name)
    }
    return lines.map(({ first, names }) => ({
      id: first.id,
      at: first.at,
      kind: first.kind,
      nodes: names,
      ...(first.why !== undefined && { why: first.why }),
      ...first.handover,
      by: first.reporters.size,
      among: first.among
    }))
  }
}
