/**
 * The messages from the server to the page. The page itself is compiled against these types.
 */

/** A member. Its texts are from the node itself. */
export interface Node {
  readonly instance: string
  /** The time of its start, in milliseconds since 1970. */
  readonly startedAt: number
  readonly addresses: ReadonlyArray<string>
  readonly metadata: Readonly<Record<string, string>>
  readonly version?: string
}

/** The state of a node at another one that does not see it as alive; `unseen`: it is not a member there. */
export type Difference = "suspect" | "unreachable" | "unseen"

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
  /** Why the page cannot connect to it, although others see it. */
  readonly error?: string
}

/** A node that is not a member, although it was one, or a source lists it. */
export interface Absent {
  readonly was: "down" | "left" | "never"
  readonly since: number
  readonly why: string
  readonly remedy?: string
  /** The detail of the diagnosis step that failed. */
  readonly detail?: string
  /** The discovery sources that list it. */
  readonly sources: ReadonlyArray<string>
  readonly addresses: ReadonlyArray<string>
  /** The time at which a node dials it next. */
  readonly nextTryAt?: number
}

/** A change of one or more nodes. One without nodes has been merged into another. */
export interface Happening {
  readonly id: number
  readonly at: number
  readonly kind: Kind
  readonly nodes: ReadonlyArray<string>
  readonly why?: string
  /** The number of nodes that reported it. */
  readonly by: number
}

export type Kind =
  | "up"
  | "restarted"
  | "updated"
  | "suspected"
  | "recovered"
  | "unreachable"
  | "reachable"
  | "down"
  | "left"
  | "name_conflict"

/** A job that runs on one member at a time. */
export interface Job {
  /** The members that run it: none while it starts or moves, and several in a partition. */
  readonly leaders: ReadonlyArray<string>
  /** The number of other participants. */
  readonly waiting: number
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
  readonly next?: number
}

/** The state that the page shows. */
export interface State {
  readonly nodes: Readonly<Record<string, Node>>
  readonly views: Readonly<Record<string, View>>
  /** By name, or by `host:port` if the name is unknown. */
  readonly absent: Readonly<Record<string, Absent>>
  readonly jobs: Readonly<Record<string, Job>>
  /** The events, the oldest first. */
  readonly happened: ReadonlyArray<Happening>
}

/** The slowest links of a node, and the number of all. */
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
export interface Totals {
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

/** All presences, and the chosen one, or else the first. They contain neither keys nor values. */
export interface Presences {
  readonly all: ReadonlyArray<Totals>
  readonly chosen?: Counts | undefined
}

type Changes<A> = Readonly<Record<string, A | null>>

/** The changes since the last update. `null` removes a record. */
export interface Update {
  /** Whether to discard the state before applying the changes. */
  readonly reset?: true
  readonly at: number
  readonly cluster?: string
  readonly nodes?: Changes<Node>
  readonly views?: Changes<View>
  readonly absent?: Changes<Absent>
  readonly jobs?: Changes<Job>
  /** New events, and those that replace one with the same id. */
  readonly happened?: ReadonlyArray<Happening>
}
