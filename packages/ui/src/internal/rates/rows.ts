/** The rows of nodes, calls, topics and caches. `unstable/Rates.ts` describes their units. */
import type { Member } from "@gc/core/Member"
import type { Activity, CacheCounts, CallCounts, TopicCounts } from "@gc/core/Observer"
import * as OwnEntries from "@gc/core/unstable/OwnEntries"

/** A number, or `undefined` if it isn't known. */
type Figure = number | undefined

/** The reports of a member at the start and the end of the period. `first` is missing until there are two. */
export interface Sample {
  readonly member: Pick<Member, "name" | "instance" | "metadata" | "appVersion">
  readonly first: Activity | undefined
  /** Takes the place of `first` for a period that leaves out the node's start. */
  readonly afterStart: Activity | undefined
  readonly last: Activity | undefined
}

export interface NodeRow {
  readonly name: string
  /** The `appVersion` of the node. */
  readonly version: string | undefined
  readonly process: Pick<Activity, "hostname" | "pid" | "script" | "runtime"> | undefined
  /** The resident memory in bytes. */
  readonly memory: Figure
  /** The length of the measured period. If it is unknown, the sums leave this node out. */
  readonly period: Figure
  /** The share of the period in which the event loop was busy. */
  readonly busy: Figure
  /** The share of the period in which the event loop was blocked. Short pauses aren't noticed. */
  readonly blocked: Figure
  /** The number of calls per second that ended on this server. */
  readonly callsPerSecond: Figure
  /**
   * The number of calls that failed or were cancelled on this node, plus those that it made and that reached no
   * handler.
   */
  readonly failures: Figure
  /** The names that it serves, such as `call.price`, sorted. */
  readonly serves: ReadonlyArray<string>
}

interface CallFigures {
  /** The number of calls per second that ended on a server, whether they were answered, failed or were cancelled. */
  readonly perSecond: Figure
  readonly failedPerSecond: Figure
  readonly cancelledPerSecond: Figure
  readonly unservedPerSecond: Figure
  /** The calls to a key of a registry that nobody held. They are no failures, and are in none of the other figures. */
  readonly notHeldPerSecond: Figure
  readonly notHeld: Figure
  /** The mean time that a handler took, in milliseconds. It is unknown if no call has ended. */
  readonly meanTime: Figure
  readonly running: Figure
  readonly answered: Figure
  readonly failed: Figure
  readonly cancelled: Figure
  readonly unserved: Figure
  /** The sum of `failed`, `cancelled` and `unserved`. */
  readonly failures: Figure
  /** The share of `failures` in all four outcomes. */
  readonly failing: Figure
}

export interface CallRow extends CallFigures {
  /** The called name, such as `call.price` or `rpc.rooms`. A node counts all names beyond its first 128 as `other`. */
  readonly name: string
  readonly servers: number
  /** How many of the servers are missing from these figures, because they haven't reported enough. */
  readonly unknown: number
}

/**
 * The figures for one call name on one node, which either serves the name or has called it without reaching a handler.
 */
export interface CallOnNode extends CallFigures {
  readonly node: string
  readonly version: string | undefined
  readonly isServer: boolean
}

interface TopicsFigures {
  readonly publishedPerSecond: Figure
  readonly receivedPerSecond: Figure
  readonly lostPerSecond: Figure
  /** The messages that a publisher discarded, because a member didn't take them in time. */
  readonly dropped: Figure
  /** The messages that a full subscription discarded. */
  readonly overflowed: Figure
  /** The messages that failed the schema of a subscription. */
  readonly invalid: Figure
  /** The sum of `dropped`, `overflowed` and `invalid`. */
  readonly lost: Figure
  readonly subscriptions: Figure
  readonly queuedBytes: Figure
}

export interface TopicsRow extends TopicsFigures {
  readonly name: string
  /** The number of nodes that have opened this set of topics. */
  readonly nodes: number
  /**
   * How many of the nodes with this set of topics are missing from these figures, because they haven't reported enough.
   */
  readonly unknown: number
}

export interface TopicsOnNode extends TopicsFigures {
  readonly node: string
  readonly version: string | undefined
}

export interface CacheRow {
  readonly name: string
  /** The number of nodes that have reported this cache. */
  readonly nodes: number
  readonly readsPerSecond: Figure
  /** The share of the reads that needed no lookup. It is unknown if there were none. */
  readonly hitRate: Figure
  readonly failedLookups: Figure
  /** The share of the reads that have got the error of a lookup. It is an estimate, because reads can share a lookup. */
  readonly failing: Figure
  /** The writes that are waiting for other nodes at present. */
  readonly waitingWrites: Figure
  /** How many of the nodes are missing from `failedLookups`, because they haven't reported enough. */
  readonly unknown: number
}

export interface CacheOnNode {
  readonly node: string
  readonly hitsPerSecond: Figure
  readonly readsPerSecond: Figure
  readonly failedReadsPerSecond: Figure
  readonly failedLookups: Figure
  readonly waitingWrites: Figure
}

/** Nodes are in the order of the members. Calls, topics and caches are sorted by name. */
export interface Rows {
  readonly nodes: ReadonlyArray<NodeRow>
  readonly calls: ReadonlyArray<CallRow>
  readonly topics: ReadonlyArray<TopicsRow>
  readonly caches: ReadonlyArray<CacheRow>
  /** The figures of each node for a call name, keyed by that name. */
  readonly callsByNode: ReadonlyMap<string, ReadonlyArray<CallOnNode>>
  /** The figures of each node for a set of topics, keyed by the set's name. */
  readonly topicsByNode: ReadonlyMap<string, ReadonlyArray<TopicsOnNode>>
  readonly cachesByNode: ReadonlyMap<string, ReadonlyArray<CacheOnNode>>
}

/** Adds up the figures that are known. */
export const sum = (figures: ReadonlyArray<Figure>): Figure =>
  figures.reduce<Figure>((total, each) => (each === undefined ? total : (total ?? 0) + each), undefined)

const ratio = (part: Figure, whole: Figure): Figure =>
  part === undefined || whole === undefined || whole === 0 ? undefined : part / whole

const byName = <Row extends { readonly name: string }>(rows: ReadonlyArray<Row> = []): ReadonlyMap<string, Row> =>
  new Map(rows.map((row) => [row.name, row]))

const keysOf = ({ member }: Sample, ...kinds: ReadonlyArray<OwnEntries.EntryKind>): ReadonlyArray<string> =>
  kinds.flatMap((kind) => OwnEntries.keysOfKind(member.metadata, kind))

const periodOf = ({ first, last }: Sample): Figure => first && last && last.at - first.at

/** Computes counts and rates from the totals in two reports. A total that the first report lacks is taken to be 0. */
const measure = <Key extends string>(
  sample: Sample,
  before: Partial<Readonly<Record<Key, number>>> | undefined,
  now: Partial<Readonly<Record<Key, number>>> | undefined
) => {
  const period = periodOf(sample)
  const count = (...keys: ReadonlyArray<Key>): Figure =>
    period === undefined || now === undefined
      ? undefined
      : sum(keys.map((key) => Math.max(0, (now[key] ?? 0) - (before?.[key] ?? 0))))
  const rate = (...keys: ReadonlyArray<Key>): Figure => ratio(count(...keys), period && period / 1_000)
  return { count, rate }
}

const failingOf = (failures: Figure, answered: Figure): Figure =>
  failures === 0 ? 0 : ratio(failures, sum([failures, answered]))

const endedOf = ({ answered, cancelled, failed }: CallFigures): Figure => sum([answered, failed, cancelled])

const callsOn = (sample: Sample): ReadonlyMap<string, CallOnNode> => {
  const before = byName(sample.first?.calls)
  const now = byName(sample.last?.calls)
  const announced = new Set(keysOf(sample, OwnEntries.ownKeys.procedure, OwnEntries.ownKeys.group))
  const rows = new Map<string, CallOnNode>()
  for (const name of new Set([...announced, ...now.keys()])) {
    const counts = now.get(name)
    const { count, rate } = measure<Exclude<keyof CallCounts, "name" | "isServed">>(sample, before.get(name), counts)
    const ended = count("answered", "failed", "cancelled")
    const failures = count("failed", "cancelled", "unserved")
    const isServer = announced.has(name) || counts?.isServed === true
    // Skip a name that the node doesn't serve and that had no activity. Nodes keep reporting every name that they have
    // used.
    if (!isServer && sum([0, ended, failures, count("notHeld"), counts?.running]) === 0) continue
    rows.set(name, {
      node: sample.member.name,
      version: sample.member.appVersion,
      isServer,
      perSecond: rate("answered", "failed", "cancelled"),
      failedPerSecond: rate("failed"),
      cancelledPerSecond: rate("cancelled"),
      unservedPerSecond: rate("unserved"),
      notHeldPerSecond: rate("notHeld"),
      notHeld: count("notHeld"),
      meanTime: ratio(count("time"), ended),
      running: counts?.running,
      answered: count("answered"),
      failed: count("failed"),
      cancelled: count("cancelled"),
      unserved: count("unserved"),
      failures,
      failing: failingOf(failures, count("answered"))
    })
  }
  return rows
}

const callRowOf = (name: string, rows: ReadonlyArray<CallOnNode>): CallRow => {
  const servers = rows.filter(({ isServer }) => isServer)
  const unknown = servers.filter(({ perSecond }) => perSecond === undefined).length
  const total = (key: keyof CallFigures): Figure => sum(rows.map((row) => row[key]))
  // If none of the servers has reported, the figures are unknown. The zeros from nodes that only call would be
  // misleading.
  const isKnown = unknown === 0 || unknown < servers.length
  const served = (key: keyof CallFigures): Figure => (isKnown ? total(key) : undefined)
  const time = sum(rows.map((row) => (row.meanTime ?? 0) * (endedOf(row) ?? 0)))
  return {
    name,
    servers: servers.length,
    unknown,
    perSecond: served("perSecond"),
    failedPerSecond: served("failedPerSecond"),
    cancelledPerSecond: served("cancelledPerSecond"),
    unservedPerSecond: total("unservedPerSecond"),
    notHeldPerSecond: total("notHeldPerSecond"),
    notHeld: total("notHeld"),
    meanTime: ratio(time, sum(rows.map(endedOf))),
    running: served("running"),
    answered: served("answered"),
    failed: served("failed"),
    cancelled: served("cancelled"),
    unserved: total("unserved"),
    failures: total("failures"),
    failing: isKnown ? failingOf(total("failures"), total("answered")) : undefined
  }
}

const topicsOn = (sample: Sample): ReadonlyMap<string, TopicsOnNode> => {
  const before = byName(sample.first?.topics)
  const now = byName(sample.last?.topics)
  const announced = keysOf(sample, OwnEntries.ownKeys.topics).map((key) =>
    key.slice(OwnEntries.ownKeys.topics.key.length)
  )
  const rows = new Map<string, TopicsOnNode>()
  for (const name of new Set([...announced, ...now.keys()])) {
    const counts = now.get(name)
    const { count, rate } = measure<Exclude<keyof TopicCounts, "name">>(sample, before.get(name), counts)
    rows.set(name, {
      node: sample.member.name,
      version: sample.member.appVersion,
      publishedPerSecond: rate("published"),
      receivedPerSecond: rate("received"),
      lostPerSecond: rate("dropped", "overflowed", "invalid"),
      dropped: count("dropped"),
      overflowed: count("overflowed"),
      invalid: count("invalid"),
      lost: count("dropped", "overflowed", "invalid"),
      subscriptions: counts?.subscriptions,
      queuedBytes: counts?.queuedBytes
    })
  }
  return rows
}

const topicsRowOf = (name: string, rows: ReadonlyArray<TopicsOnNode>): TopicsRow => {
  const total = (key: keyof TopicsFigures): Figure => sum(rows.map((row) => row[key]))
  return {
    name,
    nodes: rows.length,
    unknown: rows.filter(({ lost }) => lost === undefined).length,
    publishedPerSecond: total("publishedPerSecond"),
    receivedPerSecond: total("receivedPerSecond"),
    lostPerSecond: total("lostPerSecond"),
    dropped: total("dropped"),
    overflowed: total("overflowed"),
    invalid: total("invalid"),
    lost: total("lost"),
    subscriptions: total("subscriptions"),
    queuedBytes: total("queuedBytes")
  }
}

const cachesOn = (sample: Sample): ReadonlyMap<string, CacheOnNode> => {
  const before = byName(sample.first?.caches)
  return new Map(
    sample.last?.caches?.map((counts) => {
      const { count, rate } = measure<Exclude<keyof CacheCounts, "name">>(sample, before.get(counts.name), counts)
      const failedLookups = count("failedLookups")
      const row: CacheOnNode = {
        node: sample.member.name,
        hitsPerSecond: rate("hits"),
        readsPerSecond: rate("hits", "misses"),
        failedReadsPerSecond:
          failedLookups && (rate("misses") ?? 0) * (failingOf(failedLookups, count("lookups")) ?? 0),
        failedLookups,
        waitingWrites: counts.waitingWrites
      }
      return [counts.name, row]
    })
  )
}

const cacheRowOf = (name: string, rows: ReadonlyArray<CacheOnNode>): CacheRow => {
  const total = (key: Exclude<keyof CacheOnNode, "node">): Figure => sum(rows.map((row) => row[key]))
  const readsPerSecond = total("readsPerSecond")
  return {
    name,
    nodes: rows.length,
    readsPerSecond,
    hitRate: ratio(total("hitsPerSecond"), readsPerSecond),
    failedLookups: total("failedLookups"),
    failing: ratio(total("failedReadsPerSecond"), readsPerSecond),
    waitingWrites: total("waitingWrites"),
    unknown: rows.filter(({ failedLookups }) => failedLookups === undefined).length
  }
}

/** Measures the event loop of a node. */
export const loadOf = (sample: Sample): Pick<NodeRow, "period" | "busy" | "blocked"> => {
  const { first, last } = sample
  const period = periodOf(sample)
  const shareOf = (key: "busyTime" | "stalledTime"): Figure => {
    if (first?.[key] === undefined || last?.[key] === undefined) return undefined
    const share = ratio(measure<typeof key>(sample, first, last).count(key), period)
    // Cap the share at 1. A pause is counted in full when it ends, so part of it may lie before the period.
    return share && Math.min(1, share)
  }
  return { period, busy: shareOf("busyTime"), blocked: shareOf("stalledTime") }
}

const nodeRowOf = (sample: Sample, calls: ReadonlyMap<string, CallOnNode>): NodeRow => {
  const { last, member } = sample
  const { blocked, busy, period } = loadOf(sample)
  const total = (key: keyof CallFigures): Figure => period && sum([0, ...Array.from(calls.values(), (row) => row[key])])
  return {
    name: member.name,
    version: member.appVersion,
    process: last && { hostname: last.hostname, pid: last.pid, script: last.script, runtime: last.runtime },
    memory: last?.memory === 0 ? undefined : last?.memory,
    period,
    busy,
    blocked,
    callsPerSecond: total("perSecond"),
    failures: total("failures"),
    serves: [...calls].flatMap(([name, { isServer }]) => (isServer ? [name] : [])).toSorted()
  }
}

/** Turns the rows of each node into the rows of each name, sorted by name. */
export const regroup = <Row>(
  nodes: ReadonlyArray<ReadonlyMap<string, Row>>
): ReadonlyMap<string, ReadonlyArray<Row>> => {
  const groups = new Map<string, Array<Row>>()
  for (const [name, row] of nodes.flatMap((rows) => [...rows])) groups.getOrInsert(name, []).push(row)
  return new Map([...groups].toSorted(([one], [other]) => (one < other ? -1 : 1)))
}

export const rowsOf = (samples: ReadonlyArray<Sample>): Rows => {
  const measured = samples.map((sample) => ({ sample, calls: callsOn(sample) }))
  const callsByNode = regroup(measured.map(({ calls }) => calls))
  const topicsByNode = regroup(samples.map(topicsOn))
  const cachesByNode = regroup(samples.map(cachesOn))
  return {
    nodes: measured.map(({ calls, sample }) => nodeRowOf(sample, calls)),
    calls: Array.from(callsByNode, ([name, rows]) => callRowOf(name, rows)),
    topics: Array.from(topicsByNode, ([name, rows]) => topicsRowOf(name, rows)),
    caches: Array.from(cachesByNode, ([name, rows]) => cacheRowOf(name, rows)),
    callsByNode,
    topicsByNode,
    cachesByNode
  }
}
