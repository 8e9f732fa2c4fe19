/**
 * The messages from the server to the page. The page itself is compiled against these types.
 */

/** A member of the cluster. Its texts come from the node itself, so they are not trusted. */
export interface Node {
  readonly instance: string
  /** The time of its start, in milliseconds since 1970. */
  readonly startedAt: number
  readonly addresses: ReadonlyArray<string>
  readonly metadata: Readonly<Record<string, string>>
  /** The keys of `metadata` that the app has set. The others belong to gc. */
  readonly appKeys: ReadonlyArray<string>
  /** Set if it has had a signal to stop, or has begun to leave. */
  readonly isStopping?: boolean
  readonly version?: string
}

/** The process of a node that has reported its activity. */
export interface Process {
  readonly hostname: string
  readonly pid: number
  readonly script: string
  readonly runtime: string
  /** What the page calls the node. It is only set if gc has generated the node's name. */
  readonly label?: string
}

/**
 * How one node sees another that it doesn't consider alive. `unseen` means that the other is not among its members, and `unknown`
 * that the nodes have only just begun to disagree.
 */
export type Difference = "suspect" | "unreachable" | "unseen" | "unknown"

/** Why a node has no link to another one, as reported by the node. */
export interface Obstacle {
  readonly why: string
  readonly remedy?: string
}

/** How a node sees the others. */
export interface View {
  readonly differs: Readonly<Record<string, Difference>>
  /** Why it does not see them, by their names. */
  readonly obstacles?: Readonly<Record<string, Obstacle>>
  /** Why its view is unknown, although others see it. */
  readonly error?: string
  readonly remedy?: string
  /** Set if the reason is that it has stopped responding to the server. */
  readonly isSilent?: true
}

/** A node that is not a member, although it was one, or a source lists it. */
export interface Absent {
  /** `unknown` means that the server can't reach it, and no node that the server reaches knows what has become of it. */
  readonly was: "down" | "left" | "never" | "unknown"
  readonly since: number
  /** Set if `since` is only the time at which the server has found out. */
  readonly mayBeOlder?: true
  readonly why: string
  readonly remedy?: string
  /** The detail of the diagnosis step that failed. */
  readonly detail?: string
  /** The discovery sources that list it. If it has left, they only count once they have had time to notice. */
  readonly sources: ReadonlyArray<string>
  readonly addresses: ReadonlyArray<string>
  /** The time at which a node dials it next. */
  readonly nextTryAt?: number
  /** The version that it ran last. */
  readonly version?: string
}

/**
 * An event that concerns one or more nodes. An empty list of nodes withdraws an event that has been merged into
 * another.
 */
export interface Happening {
  readonly id: number
  readonly at: number
  readonly kind: Kind
  readonly nodes: ReadonlyArray<string>
  readonly why?: string
  /** The number of nodes that reported it. It is 0 if the server has found out in another way. */
  readonly by: number
  /** The number of members at that time. */
  readonly among: number
  /** The job that has begun to fail or has a new leader, and its previous leader if that is known. */
  readonly job?: string
  readonly from?: string
}

/** Nodes that started at about the same time, before the server began to watch them. */
export interface Start {
  readonly at: number
  readonly nodes: ReadonlyArray<string>
}

/** A time in which the server wasn't watching. */
export interface Gap {
  readonly from: number
  readonly to: number
}

/** `dropped` means that only some nodes have declared a node down. `lost` and `regained` are about the server's own contact with it. */
export type Kind =
  | "up"
  | "restarted"
  | "updated"
  | "suspected"
  | "recovered"
  | "unreachable"
  | "reachable"
  | "dropped"
  | "down"
  | "lost"
  | "regained"
  | "stopping"
  | "left"
  | "name_conflict"
  | "leader"
  | "failing"

/** A job that runs on one member at a time. */
export interface Job {
  /** The members that run it: none while it starts or moves, and several in a partition. */
  readonly leaders: ReadonlyArray<string>
  /** The other participants, including those that are waiting to try again after a failure. */
  readonly candidates: ReadonlyArray<string>
  /** The participants of which it is unknown whether they run the job. They are in neither of the other lists. */
  readonly unknown?: ReadonlyArray<string>
  /** Set if it is a problem that the job has no leader. If no candidate remains, `lost` contains the last one. */
  readonly leaderless?: { readonly since: number; readonly lost: ReadonlyArray<string> }
  /** Set if its last candidate has left gracefully, with the time since which nobody has run the job, and by which the members forget it. */
  readonly departure?: { readonly node: string; readonly since: number; readonly expiresAt: number }
  /** Set while a failure of the job is a problem. `isOfRun` means that a run of a schedule has failed. */
  readonly failure?: Pick<Trouble, "nodes" | "headline" | "detail" | "fix"> & { readonly isOfRun?: true }
  /** The time of the last error that the server has seen, however old. A report of very many jobs can lack it. */
  readonly failedAt?: number
  /** Since when the server has seen the sole leader of a job that has had an error. */
  readonly leaderSince?: number
  /** Set if the job is a schedule, and its leader has reported it. */
  readonly schedule?: Schedule
}

/** The progress of a schedule. Times are in milliseconds since 1970. */
export interface Schedule {
  readonly cron: string
  readonly timeZone: string
  readonly state: "waiting" | "running" | "reading"
  readonly since: number
  readonly last?: number
  readonly isStored: boolean
  readonly hasFailed?: boolean
  readonly next?: number
}

/** The load of a node. */
export interface Load {
  /** The share of the time for which the event loop was busy, from 0 to 1. Some runtimes don't measure it. */
  readonly busy?: number | undefined
  /** The same share in the last few seconds, for the chart. */
  readonly latest?: number | undefined
  /** The resident memory in bytes. */
  readonly memory?: number | undefined
  /** The calls that it served per second. */
  readonly calls: number
  /** The number of calls that failed or were cancelled on it, or that it made and nobody served. */
  readonly failed: number
}

/** The calls of one name, on one node or on all. The four outcomes are counts. */
export interface CallFigures {
  readonly answered: number
  readonly failed: number
  readonly cancelled: number
  readonly unserved: number
  /** The calls to a key that nobody held, which are none of the four. */
  readonly notHeld?: number | undefined
  /** The calls that were served per second, and the same rate in the last few seconds. */
  readonly rate: number
  readonly latest?: number | undefined
  /** The share of the calls that were not answered, from 0 to 1. */
  readonly failing: number
  /** In milliseconds. It is missing if no call was served. */
  readonly meanTime?: number | undefined
  readonly running: number
}

/** The messages of one set of topics, on one node or on all. */
export interface TopicFigures {
  /** Messages per second. `latest` is the rate of publishing in the last few seconds. */
  readonly published: number
  readonly latest?: number | undefined
  readonly received: number
  readonly dropped: number
  readonly queuedBytes: number
}

/** The work of one cache on all nodes. */
export interface CacheFigures {
  /** The reads per second, and the same rate in the last few seconds. */
  readonly rate: number
  readonly latest?: number | undefined
  /** The share of the reads that needed no lookup, from 0 to 1. It is missing if there were none. */
  readonly hitRate?: number | undefined
  readonly failedLookups?: number | undefined
  readonly waitingWrites?: number | undefined
}

/** A call, a set of topics or a cache, named by a key such as `call.price`, `topics.chat` or `cache.prices`. */
export interface Total<Figures> {
  readonly name: string
  /** The number of nodes that serve the call, or have opened the set. */
  readonly nodes: number
  /** Missing if none of those nodes reports its activity. */
  readonly figures?: Figures | undefined
}

/** A part of a sentence: gc's own words, a node, the key of a call or a set of topics, or a text from a node. */
export type Part = string | { readonly name: string } | { readonly key: string } | { readonly text: string }

/** A problem that the figures show. */
export interface Trouble {
  readonly kind:
    | "duplicate"
    | "overloaded"
    | "overdue"
    | "restarting"
    | "unlinked"
    | "breaking"
    | "failingDiscovery"
    | "failing"
    | "failingCache"
    | "failingJob"
    | "paused"
    | "dropping"
    | "discarding"
  /** The name of the node, or the key of the call, the set of topics, the cache, the job or the channel. */
  readonly name: string
  readonly since: number
  /** The nodes on which calls fail or messages are dropped. It is empty if no node stands out. */
  readonly nodes: ReadonlyArray<string>
  /** Set if several versions serve the name, and all failures are on this one. */
  readonly version?: string | undefined
  readonly headline: ReadonlyArray<Part>
  readonly detail: ReadonlyArray<Part>
  readonly fix: string
}

/** What the cluster has been doing recently. */
export interface Figures {
  readonly at: number
  /** The milliseconds that the figures cover. It grows to 30 seconds after the server has begun to watch. */
  readonly span: number
  /** Whether every member reports, no call, lookup or job has failed, and no message has been dropped. */
  readonly isFlawless: boolean
  /** The members whose activity is known. */
  readonly loads: ReadonlyArray<Load & { readonly name: string }>
  readonly calls: ReadonlyArray<Total<CallFigures>>
  readonly topics: ReadonlyArray<Total<TopicFigures>>
  readonly caches: ReadonlyArray<Total<CacheFigures>>
  readonly troubles: ReadonlyArray<Trouble>
}

/** The answer of `./activity`: the rows by node of a call or a set of topics, and the names that a node takes part in. */
export interface Breakdown {
  readonly calls: ReadonlyArray<{
    readonly node: string
    /** Whether the node serves the name. Otherwise, it has only made calls that found no server. */
    readonly isServer: boolean
    readonly figures?: CallFigures | undefined
  }>
  readonly topics: ReadonlyArray<{ readonly node: string; readonly figures?: TopicFigures | undefined }>
  readonly names: ReadonlyArray<string>
}

/** A source of the server's own discovery whose lookups are failing. */
export interface FailingSource {
  readonly source: string
  readonly since: number
  readonly why: string
  readonly remedy: string
}

/** The state that the page shows. */
export interface State {
  /** Whether the server has watched the members for long enough to know their problems. */
  readonly isSettled: boolean
  /** Whether the server has only just begun to watch, so that it means nothing if it has found no node. */
  readonly isSearching: boolean
  readonly failingSources: ReadonlyArray<FailingSource>
  readonly nodes: Readonly<Record<string, Node>>
  readonly views: Readonly<Record<string, View>>
  /** By name, or by `host:port` if the name is unknown. */
  readonly absent: Readonly<Record<string, Absent>>
  /** The members whose jobs are unknown or whose figures don't cover enough time yet, and the absent nodes whose state has only just become unknown. */
  readonly checking: ReadonlyArray<string>
  readonly jobs: Readonly<Record<string, Job>>
  /** The events, the oldest first. */
  readonly happened: ReadonlyArray<Happening>
  /** The latest start times, the oldest first. */
  readonly starts: ReadonlyArray<Start>
  readonly gaps: ReadonlyArray<Gap>
  /** Also contains the nodes that are gone, for as long as the page mentions them. */
  readonly processes: Readonly<Record<string, Process>>
}

/** The slowest links of a node, and its total number of links. */
export interface Links {
  readonly total: number
  readonly slowest: ReadonlyArray<{
    readonly name: string
    /** The round-trip time in milliseconds; absent until it is measured. */
    readonly rtt?: number | undefined
    /** The number of bytes that wait to be sent. */
    readonly waiting: number
  }>
}

/** The totals of a presence. */
interface Totals {
  readonly name: string
  readonly members: number
  /** The number of members whose entries are counted. */
  readonly counted: number
  /** Absent if no member has answered. */
  readonly entries?: number | undefined
}

/** The entries of each member in a presence. */
export interface Counts {
  readonly name: string
  /** `entries` and `hasKey` are absent where they are unknown. */
  readonly participants: ReadonlyArray<{ readonly node: string; readonly entries?: number; readonly hasKey?: boolean }>
  /** The member that has answered, or why none has. */
  readonly seenBy?: string
  readonly failure?: string
}

/**
 * The totals of all presences, and the counts by member of the chosen one, or else the first. Keys and values are never
 * sent.
 */
export interface Presences {
  readonly all: ReadonlyArray<Totals>
  readonly chosen?: Counts | undefined
}

/** The answer of `./key`, which looks for a key in all presences. */
export interface KeySearch {
  /** The presences in which a node has the key, or may have it. */
  readonly found: ReadonlyArray<Counts>
  readonly searched: number
  /** The number of presences that were left out, because there are too many. */
  readonly omitted: number
}

type Changes<A> = Readonly<Record<string, A | null>>

/** The changes since the last update. `null` removes a record. */
export interface Update {
  /** Whether to discard the state before applying the changes. */
  readonly reset?: true
  readonly at: number
  readonly cluster?: string
  /** When the server began to watch the cluster. A problem that it found right away may be older. */
  readonly watchedSince?: number
  readonly isSettled?: boolean
  readonly isSearching?: boolean
  readonly failingSources?: ReadonlyArray<FailingSource>
  readonly nodes?: Changes<Node>
  readonly views?: Changes<View>
  readonly absent?: Changes<Absent>
  readonly checking?: ReadonlyArray<string>
  readonly jobs?: Changes<Job>
  /** New events, and those that replace one with the same id. */
  readonly happened?: ReadonlyArray<Happening>
  readonly starts?: ReadonlyArray<Start>
  readonly gaps?: ReadonlyArray<Gap>
  readonly processes?: Changes<Process>
  /** Sent every 2 seconds, and always complete. */
  readonly figures?: Figures
}
