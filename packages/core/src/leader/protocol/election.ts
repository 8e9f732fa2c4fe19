/** Decides the role of one candidate from what its node knows. `../internal/participate.ts` explains the rule. */
import type { JobEntry } from "./jobMetadata.ts"

/** A member that is a candidate for a job. */
export interface Participant extends JobEntry {
  readonly name: string
  /** Whether only other members can reach it, so that it doesn't learn of this node's entry. */
  readonly isUnreachable?: boolean
}

/** The candidates for a job, as one of them sees them. */
export interface Candidates {
  /** This node, with the time at which it became a candidate, and whether it has been the leader until now. */
  readonly own: Participant
  /** What replaces that time if this node runs the job, because it has been paused. */
  readonly lowRank: number | undefined
  readonly others: ReadonlyArray<Participant>
  readonly minMembers: number
  /** The names of the candidates that may still take this node for the leader (see `misledAfter`). */
  readonly misled: ReadonlySet<string>
}

/** The candidates, and the reasons why this node may have missed one. */
export interface View extends Candidates {
  /** Whether this node is a new candidate, and `settle` hasn't passed yet. */
  readonly isSettling: boolean
  /** Whether a member has yet to confirm its metadata. */
  readonly lacksAnswers: boolean
  /** Whether this node still allows time for meeting more members. */
  readonly lacksPeers: boolean
  /** Whether this node is alone because its peers refuse its cookie. The leader is then probably among them. */
  readonly isLockedOut: boolean
}

/** A `settling` candidate doesn't know yet who leads. A `waiting` one is next, unless it has missed a candidate. */
export type Role = "leader" | "follower" | "settling" | "waiting"

/**
 * Returns the low rank of a leader that still waits after a pause of this many milliseconds. It is a time far in the
 * future, so the leader loses to any rival that isn't waiting, or was paused for less time.
 */
export const rankInPause = (length: number): number => Math.min(9e12 + length, 1e13 - 1)

/**
 * Returns the low rank of a leader whose wait has ended at this time. It loses to any rival that wasn't paused, or whose
 * wait ended earlier.
 */
export const rankAfterPause = (endedAt: number): number => Math.min(4e12 + endedAt, 9e12 - 1)

/** The rank of a candidate whose node is stopping. It only starts the job if all other candidates are stopping too. */
export const rankWhileStopping = 1e13 - 1

const isEarlier = (one: Participant, other: Participant): boolean =>
  one.since < other.since || (one.since === other.since && one.name < other.name)

/**
 * Returns the name of the member that should run the job. That is the oldest candidate that is already running it, or
 * else the oldest of all, provided that there are at least `minMembers`. If that candidate can't find out that this node
 * has withdrawn, it will never start, so this node takes its turn.
 */
export const choose = ({ lowRank, minMembers, misled, others, own }: Candidates): string | undefined => {
  const all = [own.runs ? { ...own, since: lowRank ?? own.since } : own, ...others]
  const running = all.filter(({ runs }) => runs)
  if (running.length === 0 && all.length < minMembers) return undefined
  const next = (running.length > 0 ? running : all).reduce((first, each) => (isEarlier(each, first) ? each : first))
  return !next.runs && next.isUnreachable === true && misled.has(next.name) ? own.name : next.name
}

/**
 * Returns the candidates that may still take this node for the leader, once it has this role. Those are all that it has
 * led, until another node takes over, and from then on only those that stay unreachable.
 */
export const misledAfter = ({ misled, others }: Candidates, role: Role): ReadonlySet<string> => {
  if (role === "leader") return new Set(others.map(({ name }) => name))
  if (!others.some(({ runs }) => runs)) return misled
  return new Set(others.flatMap(({ isUnreachable, name }) => (isUnreachable === true && misled.has(name) ? name : [])))
}

/** Returns the next role of this node. A leader keeps its role while it has doubts, and a follower doesn't take it. */
export const roleOf = (view: View): Role => {
  const isChosen = choose(view) === view.own.name
  if (view.own.runs || view.others.some(({ runs }) => runs)) return isChosen ? "leader" : "follower"
  if (view.isSettling) return "settling"
  if (!isChosen || view.isLockedOut) return "follower"
  return view.lacksAnswers || view.lacksPeers ? "waiting" : "leader"
}

/** Whether this node would lead, but must first allow time for meeting more members. */
export const waitsForPeers = (view: View): boolean => view.lacksPeers && choose(view) === view.own.name
