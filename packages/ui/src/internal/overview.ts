/**
 * The model of the live page. Its one rule is that **each statement rests on a fresh observation, and everything else is unknown.**
 *
 * There are two kinds of observation: a node's fresh report (`reports.ts`), and the server's latest diagnosis of an address.
 *
 * - A node is a member while a fresh report lists it, unless it has left.
 * - It is down if it is no member, and either a node has declared it down or its address refuses connections.
 * - If it has merely dropped out of the fresh reports, its state is unknown, because the server may be the one that is cut off.
 * - When the server stops watching, all observations expire (`onWatch`). The events stay, and the gap in them is marked.
 */
import * as Address from "@gc/core/Address"
import type { Diagnosis, PeerStatus } from "@gc/core/Cluster"
import type { ClusterEvent, DownReason } from "@gc/core/ClusterEvent"
import type { Unknown } from "@gc/core/Discovery"
import type { Member } from "@gc/core/Member"
import { type Activity, type Heard, jobsOf, type ScheduleStatus, type Silent, type Synced } from "@gc/core/Observer"
import type * as Peer from "@gc/core/Peer"
import * as OwnEntries from "@gc/core/unstable/OwnEntries"
import { type FormerMember, FormerMembers } from "./formerMembers.ts"
import { Incidents } from "./incidents.ts"
import { Jobs } from "./jobs.ts"
import { FailedLookups } from "./lookups.ts"
import { Processes } from "./processes.ts"
import { type DetailedObstacle, causeOf, findFailedStep, obstacleOf } from "./reasons.ts"
import { type Expires, type Report, Reports, settleTime } from "./reports.ts"
import type { Absent, Kind, Node, Obstacle, State, View } from "./update.ts"

/** Milliseconds that discovery and the first handshake may take. */
const searchTime = 10_000

/** Milliseconds for which a node that left is shown, unless a source lists it or no member remains. */
const leftFor = 10_000

/** A node that leaves within this many milliseconds hasn't taken the place of another. */
const longestVisit = 30_000

/** Milliseconds that a source has to notice that a node has left. Gossip, for example, lists it for another 30 seconds. */
const noticeTime = 60_000

/** Milliseconds for which a node that is down is shown, unless a source lists it. */
const downFor = 600_000

/**
 * For how many milliseconds a planned dial is still shown after its time has passed. By then, the node has reported the
 * time of its next dial.
 */
const dialedFor = 7_000

/** A node that has fallen silent can remain a member for this many milliseconds. */
const silenceTime = 10_000

/** The maximum number of nodes to remember, present and absent. */
const maxNodes = 4_096

/** A node that is not a member. */
interface Gone {
  readonly was: Absent["was"]
  readonly since: number
  readonly addresses: ReadonlyArray<string>
  cause: DetailedObstacle
  /** The number of members before it, and the others that are still missing, went down. */
  readonly among?: number
  /** When those members were counted. */
  readonly countedAt?: number | undefined
  /** Whether the latest diagnosis has got an answer, which may be a refusal, so the server isn't cut off from the address. */
  isConfirmed?: boolean
  /** Set if the node has gone at an unknown time before `since`. */
  readonly mayBeOlder?: true
  /** Set if the server only has a member's word for it. */
  readonly isHearsay?: true
  /** If its state is unknown, the last time at which it was a member. */
  readonly seenAt?: number | undefined
}

/** A peer that should be a member and is not. */
export interface Missing {
  readonly key: string
  readonly peer: Peer.Peer
}

const leaving: DetailedObstacle = { why: "it left the cluster." }

const unobserved: DetailedObstacle = { why: "no node that responds to this page sees it." }

const vanished: DetailedObstacle = {
  why: "it no longer runs at its address, and this page didn't see whether it crashed or left.",
  remedy: "check the node's log, and start it again unless it was stopped on purpose"
}

const kinds: Partial<Readonly<Record<ClusterEvent["_tag"], Kind>>> = {
  Up: "up",
  Updated: "updated",
  Suspected: "suspected",
  Recovered: "recovered",
  Unreachable: "unreachable",
  Reachable: "reachable",
  Down: "dropped",
  Left: "left",
  NameConflict: "name_conflict"
}

const hostAndPort = ({ host, port }: Address.Address): string => `${host.includes(":") ? `[${host}]` : host}:${port}`

/** Returns a peer's name, or else its `host:port`. This identifies a peer that has not been seen as a member. */
const nameOrAddress = (peer: Peer.Peer): string =>
  peer.name ?? (peer.address === undefined ? "" : hostAndPort(peer.address))

/** Combines what all nodes report about each other with what discovery lists. Times are milliseconds since 1970. */
export class Overview {
  #reports = new Reports()
  /** The address at which the server has reached each node. A refusal elsewhere says nothing about the node. */
  readonly #places = new Map<string, Address.Address>()
  /** The nodes whose link has closed while they were responding, until a diagnosis has shown why. */
  readonly #closed = new Set<string>()
  /** The latest incarnation of each name. */
  readonly #known = new Map<string, Member>()
  /**
   * The previous incarnation of each name. It is needed because a restarted node reports itself before the others
   * report it.
   */
  readonly #earlier = new Map<string, Member>()
  readonly #gone = new Map<string, Gone>()
  /** The crashed nodes that have just been dropped, because the cluster had its earlier size again. */
  readonly #replaced = new Map<string, { readonly gone: Gone; readonly at: number }>()
  readonly #listed = new Map<string, ReadonlyArray<Peer.Peer>>()
  /**
   * The name of the node that answered at each dialled `host:port`, which may be an address that no node advertises.
   */
  readonly #aliases = new Map<string, string>()
  /** For each node, the peers that it should have a link to but doesn't, by their names or addresses. */
  readonly #missedBy = new Map<string, Map<string, PeerStatus>>()
  /** For each source, the nodes that it hears but rejects, and of which it therefore knows no name. */
  readonly #rejected = new Map<string, Absent>()
  #formerMembers = new FormerMembers()
  readonly #jobs = new Jobs()
  readonly #incidents = new Incidents()
  readonly #processes = new Processes()
  readonly #lookups = new FailedLookups()
  #present: ReadonlyMap<string, Member> = new Map()
  /** The time of the last call of `state`. */
  #at: number | undefined
  /** The time at which the server began to watch, or resumed. */
  #watchedSince = 0
  /** The last time at which there was a member, or at which the server began to watch. */
  #informedAt = 0
  /** Whether no node has reported since a time without observation. */
  #isAfterGap = false

  /** Handles the start of the queries. If there have been earlier ones, what they have observed is no longer known. */
  onWatch(at: number): void {
    this.#watchedSince = this.#informedAt = at
    if (this.#at === undefined) return
    this.#incidents.onGap(this.#at, at)
    this.#isAfterGap = true
    this.#reports = new Reports()
    this.#lookups.clear()
    this.#jobs.forgetReports()
    for (const each of [this.#closed, this.#listed, this.#aliases, this.#missedBy, this.#rejected]) each.clear()
    for (const [key, gone] of this.#gone) {
      if (gone.was === "never" || gone.was === "left") this.#dropGone(key)
      else gone.isConfirmed = false
    }
    this.#formerMembers = new FormerMembers()
  }

  /** Whether a member has been asked for its peers, and every missing peer has been diagnosed. */
  get isSurveyed(): boolean {
    return this.#missedBy.size > 0 && this.missing().every(({ key }) => this.#gone.has(key))
  }

  /** The members at the last call of `state`. */
  get members(): ReadonlyMap<string, Member> {
    return this.#present
  }

  /** Handles a lookup: the source lists these peers now. */
  onListed(source: string, peers: ReadonlyArray<Peer.Peer>): void {
    this.#list(source, peers)
    this.#lookups.onSuccess(source)
  }

  #list(source: string, peers: ReadonlyArray<Peer.Peer>): void {
    if (peers.length > 0) this.#listed.delete("program")
    this.#listed.set(source, peers)
    this.#rejected.delete(source)
  }

  /** Handles a failed lookup. If the source has rejected a node, that is shown until its next list of peers. */
  onLookupFailed({ error, partial, source }: Unknown, since: number): void {
    const { code, reason } = error
    if (partial !== undefined) this.#list(source, partial)
    if (code !== "wrong_cookie" && code !== "wrong_clock") return this.#lookups.onFailure(source, error, since)
    this.#lookups.onSuccess(source)
    const cause = { ...causeOf(code), why: `${reason.message}.` }
    this.#rejected.set(source, { was: "never", since, ...cause, sources: [source], addresses: [] })
  }

  /**
   * Treats the peers of the `first` option as discovered, but only while there is no member and no source lists a peer.
   * Returns whether that is the case.
   */
  listFirst(first: ReadonlyArray<Peer.Peer>): boolean {
    this.#listed.delete("program")
    const isAlone = this.#present.size === 0 && [...this.#listed.values()].every((peers) => peers.length === 0)
    if (isAlone) this.#listed.set("program", first)
    return isAlone
  }

  /** Handles an event that a node reports. */
  onEvent(by: string, event: ClusterEvent | Synced | Silent | Heard, at: number): void {
    if (event._tag === "Silent") return this.#reports.onSilent(by)
    const report = this.#reports.heardFrom(by)
    switch (event._tag) {
      case "Synced":
        report.isSynced = true
        this.#closed.delete(by)
        if (this.#isAfterGap) this.#catchUp(by, report)
        return
      case "Heard":
      case "Removed":
        return
      default:
        this.#apply(by, report, event, at)
    }
  }

  /**
   * Handles the first report after a time without observation. A node that was running then knows better what has happened, so
   * the server forgets the nodes that it has lost track of, and asks about them as it does when it first watches.
   */
  #catchUp(by: string, { members }: Report): void {
    this.#isAfterGap = false
    if ((members.get(by)?.generation ?? Infinity) > this.#watchedSince) return
    for (const [name, { isHearsay, mayBeOlder, was }] of this.#gone) {
      if (members.has(name) || (was !== "unknown" && !mayBeOlder && !isHearsay)) continue
      this.#dropGone(name)
      this.#formerMembers.reconsider(name)
      this.#jobs.forgetMembers()
    }
  }

  /** Handles the address at which a node has answered. */
  onReached(name: string, { address }: Peer.Peer): void {
    if (address !== undefined) this.#places.set(name, address)
  }

  /** Handles what a node reports about its process and the jobs. */
  onActivity(node: Member, activity: Activity): void {
    this.#processes.onActivity(node, activity)
    this.#jobs.onReport(node, activity)
  }

  #apply(by: string, report: Report, event: ClusterEvent, at: number): void {
    const { member } = event
    // A node that was paused or cut off may still list one that has left, even if only the other members have seen it leave.
    const former = report.isSynced || by === member.name ? undefined : this.#formerMembers.get(member.name)
    if (former?.was === "left" && member.generation < former.since && !this.#incidents.has("left", member))
      this.#incidents.add(undefined, "left", member, former.since, undefined)
    if (event._tag !== "Left" && this.#incidents.has("left", member)) {
      if (report.members.get(member.name)?.instance === member.instance) report.members.delete(member.name)
      return
    }
    const isShown = this.#present.has(member.name) || this.#gone.has(member.name)
    if (!isShown && by !== member.name && this.#isSuperseded(member)) {
      report.members.delete(member.name)
      return this.#forget(member.name)
    }
    const before = this.#known.get(member.name)
    const isNew = before === undefined || before.generation < member.generation
    // A change of only gc's own metadata isn't shown as an update. It has a better event, such as that of a new
    // leader.
    const isOwnChange = event._tag === "Updated" && hasSameEntries(member, report.members.get(member.name))
    // A node that has just joined may be the first to tell the server of nodes that have long been running.
    const isOld = before === undefined && member.generation < this.#watchedSince && !this.#gone.has(member.name)
    const isNews = report.isSynced && !isOld
    if (isNews && !isOwnChange) this.#addIncident(by, event, before, at)
    const beginsToStop = member.state === "stopping" && !this.#incidents.has("stopping", member)
    if (isNews && beginsToStop && event._tag === "Updated")
      this.#incidents.add(undefined, "stopping", member, at, undefined)
    if (!isNews && isNew) this.#incidents.addStart(member)
    if (isNew || !report.isSynced) this.#formerMembers.ruleOut(member.name)
    if (isNew || before.instance === member.instance) this.#known.set(member.name, member)
    if (isNew && before !== undefined) {
      this.#earlier.set(member.name, before)
      this.#processes.onRestart(member.name)
    }
    switch (event._tag) {
      case "Down":
      case "Left":
        if (report.members.get(member.name)?.instance === member.instance) report.members.delete(member.name)
        if (event._tag === "Down") report.dropped.set(member.name, event.reason)
        this.#markGone(
          member,
          event._tag === "Left" ? "left" : "down",
          at,
          event._tag === "Down" ? event.reason : undefined
        )
        return
      case "NameConflict":
        return
      default:
        report.members.set(member.name, member)
        report.dropped.delete(member.name)
        if (event._tag === "Up") this.#missedBy.get(by)?.delete(member.name)
    }
  }

  /**
   * Whether a younger node answers at a member's address, and doesn't see that member. With generated names, that is all that shows
   * a restart, and a node that was paused meanwhile still lists the old name.
   */
  #isSuperseded({ addresses, generation, name }: Member, startedBy = Infinity): boolean {
    if (this.#reports.isFresh(name)) return false
    const own = new Set(addresses.map(hostAndPort))
    return this.#reports.fresh().some(([other, { members }]) => {
      const place = this.#places.get(other)
      const startedAt = members.get(other)?.generation ?? 0
      const isYounger = startedAt > generation && startedAt <= startedBy
      return isYounger && !members.has(name) && place !== undefined && own.has(hostAndPort(place))
    })
  }

  #addIncident(by: string, event: ClusterEvent, before: Member | undefined, at: number): void {
    const { member } = event
    const kind = kinds[event._tag]
    if (kind === undefined || (event._tag === "Down" && event.reason === "restarted")) return
    if (event._tag === "Down") {
      // The report of a crash can overtake the end of the server's own link, but a timeout takes longer than a silence.
      const isDisputed = event.reason !== "closed" && this.#reports.isFresh(member.name)
      return this.#incidents.add(by, kind, member, at, causeOf(event.reason).why, isDisputed)
    }
    if (event._tag !== "Up") return this.#incidents.add(by, kind, member, at, undefined)
    // A node that has just joined reports all others as up, although nothing happened to them.
    const isSame = before?.instance === member.instance
    const loss = this.#incidents.lossOf(member, at)
    if (isSame && loss !== undefined)
      return this.#incidents.add(by, loss === "down" ? "up" : "reachable", member, at, undefined)
    const was = this.#gone.get(member.name)?.was
    const isOld = was === undefined && member.generation < this.#watchedSince
    const wasRunning = this.#present.has(member.name) || was === "unknown" || isOld
    if (isSame && wasRunning) return
    const isFirst = !this.#incidents.has("up", member)
    const last = before?.instance !== member.instance ? before : isFirst ? this.#earlier.get(member.name) : undefined
    const [old, now] = [last, member].map((each) =>
      each?.appVersion === undefined ? "an unspecified version" : `version ${each.appVersion}`
    )
    const why = last === undefined || old === now ? undefined : `now running ${now} instead of ${old}`
    // If another node has already reported this incarnation as a restart, this report counts as the same restart.
    const isRestart = last !== undefined || this.#incidents.has("restarted", member)
    this.#incidents.add(by, isRestart ? "restarted" : "up", member, at, why)
  }

  #markGone(member: Member, was: "down" | "left", at: number, reason?: DownReason): void {
    if (this.#known.get(member.name)?.instance !== member.instance) return
    const gone = this.#gone.get(member.name)
    if (gone?.was === "left" || gone?.was === was) return
    // A node stays a member until the last node has reported it, but its event has the time of the first report.
    const since =
      gone?.was === "down" ? gone.since : this.#incidents.firstReportOf(was === "down" ? "dropped" : was, member, at)
    this.#gone.set(member.name, this.#goneOf(member, was, since, reason))
  }

  #goneOf({ addresses, name }: Member, was: Absent["was"], since: number, reason?: DownReason): Gone {
    const cause = was === "unknown" ? unobserved : reason === undefined ? leaving : causeOf(reason)
    // If several nodes go down in turn, the return of one must not pass for the replacement of the next.
    const sizes = Array.from(this.#gone.values(), (each) =>
      each.was === "down" && !each.isHearsay ? (each.among ?? 0) : 0
    )
    const among = Math.max(this.#present.size + Number(!this.#present.has(name)), ...sizes)
    return { was, since, addresses: addresses.map(Address.format), cause, among, countedAt: this.#at }
  }

  /** Handles the end of the link to a node. */
  onLinkEnd(by: string, isLeaving: boolean, at: number): void {
    if (this.#reports.onLinkEnd(by)) this.#closed.add(by)
    this.#missedBy.delete(by)
    this.#jobs.onLinkEnd(by)
    const member = this.#known.get(by)
    if (isLeaving && member !== undefined) {
      this.#incidents.add(by, "left", member, at, undefined)
      this.#markGone(member, "left", at)
    }
  }

  /** Handles a failed connection to a node that others see. */
  onConnectError(name: string, obstacle: Obstacle): void {
    this.#reports.onConnectError(name, obstacle)
  }

  /**
   * Returns the nodes to ask why links are missing: every node that doesn't see some member, and the oldest node,
   * which dials absent peers and remembers the most former members. Nodes that have reported a crash are asked until it is over.
   */
  witnesses(): ReadonlyArray<string> {
    const partial = new Set(this.#reports.dissenters())
    const startOf = (name: string) => this.#known.get(name)?.generation ?? 0
    const [oldest] = this.#reports
      .fresh()
      .map(([name]) => name)
      .toSorted((a, b) => startOf(a) - startOf(b))
    const isNeeded = (name: string) => !this.#missedBy.has(name) || (partial.size === 0 && this.#gone.size > 0)
    if (oldest !== undefined && isNeeded(oldest)) partial.add(oldest)
    return [...new Set([...partial, ...this.#formerMembers.reporters()])].filter((name) => this.#reports.isFresh(name))
  }

  /** Handles a node's report about the peers that it should be connected to. Returns whether it names new peers. */
  onPeers(by: string, peers: ReadonlyArray<PeerStatus>): boolean {
    const missed = new Map<string, PeerStatus>()
    for (const peer of peers) {
      if (peer.state === "connected") continue
      const [address] = peer.addresses
      const key = peer.name ?? (address === undefined ? undefined : (this.#nodeOf({ address }) ?? hostAndPort(address)))
      if (key === undefined) continue
      missed.set(key, peer)
      // The members know what has become of a node while the server was cut off from them.
      const { addresses, ended: was, name, since } = peer
      const gone = this.#gone.get(key)
      // That is no news if the server has seen the node since.
      const isNews = since >= Math.max(this.#known.get(key)?.generation ?? 0, (gone?.seenAt ?? 0) - silenceTime)
      if (name !== undefined && was !== undefined && isNews && gone?.was === "unknown")
        this.#markFormer({ addresses, name, since, was }, this.#at ?? since)
      if (peer.isReplaced === true) this.#onReplaced(key)
    }
    this.#missedBy.set(by, missed)
    for (const name of this.#formerMembers.revise(by, peers)) this.#onReplaced(name)
    const added = this.#formerMembers.add(by, peers)
    // These were taken for peers that have never joined, so they need another diagnosis.
    for (const name of added) this.#gone.delete(name)
    for (const { isReplaced, name = "" } of peers) if (isReplaced === true) this.#addCrash(name)
    return added.length > 0
  }

  /** Handles a replacement that the server's own count of the members may not show, because it hasn't seen that node arrive. */
  #onReplaced(name: string): void {
    const gone = this.#gone.get(name)
    if (gone?.was === "down") this.#gone.set(name, { ...gone, among: 0 })
  }

  /** Handles what the leaders have reported about their schedules. */
  onSchedules(schedules: ReadonlyArray<ScheduleStatus>): void {
    this.#jobs.onSchedules(schedules)
  }

  /** Handles the diagnosis of a missing peer. */
  onDiagnosis({ key, peer }: Missing, diagnosis: Diagnosis, at: number): void {
    const { node, ok } = diagnosis
    if (node !== undefined && peer.address !== undefined) {
      if (this.#aliases.size >= maxNodes) this.#aliases.clear()
      this.#aliases.set(hostAndPort(peer.address), node.name)
    }
    const found = findFailedStep(diagnosis)
    if (ok || found === undefined) {
      if (this.#gone.get(key)?.was === "never") this.#gone.delete(key)
      // Another node has taken the address of a former member.
      if (node?.name === key || this.#formerMembers.get(key) === undefined) return
      this.#addCrash(key)
      return this.#dropGone(key)
    }
    const former = this.#formerMembers.get(key)
    if (former !== undefined && !this.#gone.has(key)) this.#markFormer(former, at)
    const gone = this.#gone.get(key)
    const addresses = peer.address === undefined ? [] : [Address.format(peer.address)]
    const { cause, isShutOut, reason } = found
    const isConfirmed = isShutOut || reason === "refused"
    // A former member may have restarted with another cookie, for example.
    // A handshake also fails if the server's own network has only just returned, so it proves nothing after an unanswered attempt.
    const hasGone = (gone?.was === "down" || gone?.was === "left") && gone.isConfirmed !== false
    if (gone === undefined || (isShutOut && hasGone && this.#sources().has(key))) {
      this.#gone.set(key, { was: "never", since: at, addresses, cause, isConfirmed })
      return
    }
    gone.isConfirmed = isConfirmed
    if (gone.was === "unknown") {
      gone.cause = cause
      // After a gap, the node that has answered instead is about to report what has happened.
      if (reason === "refused" || (reason === "another_node" && !this.#isAfterGap)) this.#onVacant(key, gone, peer, at)
      this.#closed.delete(key)
    } else if (gone.was === "down" && reason === "refused" && peer.address !== undefined) {
      gone.cause = { ...cause, ...(gone.mayBeOlder ? vanished : causeOf("closed")) }
    } else if (gone.was !== "left") gone.cause = cause
  }

  /** Handles an address at which a node in an unknown state isn't running. */
  #onVacant(name: string, gone: Gone, { address }: Peer.Peer, at: number): void {
    const [member, place] = [this.#known.get(name), this.#places.get(name)]
    if (member === undefined || place === undefined || address === undefined) return
    if (hostAndPort(place) !== hostAndPort(address)) return
    // A node that leaves says so before it closes the link.
    if (this.#closed.has(name)) {
      this.#gone.set(name, { ...gone, was: "down", cause: { ...gone.cause, ...causeOf("closed") } })
      this.#incidents.addDown(member, gone.since, causeOf("closed").why)
    } else this.#gone.set(name, { ...gone, was: "down", since: at, cause: vanished, mayBeOlder: true })
  }

  /** Counts a node as gone since the time that the members remember. */
  #markFormer({ addresses, name, since, was }: Omit<FormerMember, "isMissed" | "by">, at: number): void {
    const among = this.#present.size + this.#recentlyLost(at).length
    const cause = was === "left" ? leaving : { why: "the other nodes have declared it down." }
    this.#gone.set(name, { was, since, addresses: addresses.map(Address.format), cause, among, isHearsay: true })
    this.#addFormerEvent({ name, since, was })
  }

  /** Records the recent crash of a former member that isn't shown as missing, because another node has taken its place. */
  #addCrash(name: string): void {
    const former = this.#formerMembers.get(name)
    if (former?.was === "down" && (this.#at ?? 0) < former.since + downFor) this.#addFormerEvent(former)
  }

  #addFormerEvent({ name, since, was }: Pick<FormerMember, "name" | "since" | "was">): void {
    // What has happened before the latest time without observation is among the events already.
    if (since < (this.#incidents.gaps().at(-1)?.from ?? -Infinity)) return
    this.#incidents.add(undefined, was, this.#known.get(name) ?? { name, instance: "" }, since, undefined)
  }

  /** The former members that are worth showing even if no source lists them. */
  #recentlyLost(at: number): ReadonlyArray<FormerMember> {
    return this.#formerMembers.all().filter(({ isMissed, since }) => isMissed && at < since + downFor)
  }

  /** The name of the node behind a peer; `undefined` if it is unknown. */
  #nodeOf(peer: Peer.Peer): string | undefined {
    if (peer.name !== undefined && this.#known.has(peer.name)) return peer.name
    if (peer.address === undefined) return undefined
    const place = hostAndPort(peer.address)
    const isThere = ({ addresses }: Pick<Member, "addresses">) => addresses.some((each) => hostAndPort(each) === place)
    const known = [...this.#present.values()].find(isThere) ?? [...this.#known.values()].find(isThere)
    if (known !== undefined) return known.name
    return this.#aliases.get(place) ?? peer.name ?? this.#formerMembers.all().find(isThere)?.name
  }

  /** The sources that list each peer, by its key in `absent`. */
  #sources(): ReadonlyMap<string, Array<string>> {
    const sources = new Map<string, Array<string>>()
    for (const [source, peers] of this.#listed) {
      for (const peer of peers) {
        const key = this.#nodeOf(peer) ?? nameOrAddress(peer)
        const by = sources.getOrInsert(key, [])
        if (!by.includes(source)) by.push(source)
      }
    }
    return sources
  }

  /** The peers that should be members and are not, which are to be diagnosed. */
  missing(): ReadonlyArray<Missing> {
    const missing = new Map<string, Missing>()
    for (const peers of this.#listed.values()) {
      for (const peer of peers) {
        const key = this.#nodeOf(peer) ?? nameOrAddress(peer)
        if (!this.#present.has(key)) missing.set(key, { key, peer })
      }
    }
    for (const [key, { was }] of this.#gone) {
      const member = this.#known.get(key)
      const address = this.#places.get(key) ?? member?.addresses[0]
      // A listed address is tried without the name, because another node may have taken it.
      if ((was === "down" || was === "unknown") && address !== undefined && !missing.has(key))
        missing.set(key, { key, peer: { name: member?.name, address } })
    }
    for (const { addresses, name } of this.#recentlyLost(this.#at ?? 0)) {
      if (!missing.has(name)) missing.set(name, { key: name, peer: { name, address: addresses[0] } })
    }
    return [...missing.values()]
  }

  /** The present state, and the time at which it changes even if nothing is reported. */
  state(at: number): { readonly state: Omit<State, "isSettled">; readonly until: number } {
    const found = this.#reports.members()
    // The reports that still list a node that has left are out of date, and so is what they say about its jobs.
    for (const [name, member] of found) {
      if (this.#incidents.has("left", member) || this.#isSuperseded(member)) found.delete(name)
    }
    this.#markChanges(found, at)
    if (found.size > 0 || this.#present.size > 0) this.#informedAt = at
    this.#present = found
    this.#incidents.onMembers(found.size)
    this.#at = at
    if (found.size > 0) this.#listed.delete("program")
    let until = Infinity
    const expires = (time: number): boolean => {
      if (time > at) until = Math.min(until, time)
      return time <= at
    }
    const absent = this.#absent(found, expires)
    const nodes = record([...found].map(([name, member]) => [name, nodeOf(member)]))
    const views = this.#reports.views(found, at, expires)
    const seen = record([...views].map(([name, view]) => [name, this.#withObstacles(name, view)]))
    // After a gap, the nodes get a moment to report that a job has a leader again.
    const isStale = this.#isAfterGap && !expires(this.#watchedSince + settleTime)
    const jobs = record(
      this.#jobs
        .current(found, this.#reports.silent(found), (name) => this.#gone.get(name)?.was, at, expires)
        .map(([name, { leaderless, ...job }]) => [name, { ...job, ...(leaderless && !isStale && { leaderless }) }])
    )
    const isStaying = (name: string) => found.has(name) && found.get(name)?.state !== "stopping"
    this.#incidents.onFailures(jobs, at)
    this.#incidents.onJobs(found.size > 0 ? jobsOf([...found.values()]) : undefined, at, isStaying)
    const unsure = Object.values(jobs).flatMap(({ unknown = [] }) => unknown.filter((name) => found.has(name)))
    const checking = [...this.#checking(absent, expires), ...unsure]
    const happened = this.#incidents.happenings()
    const starts = this.#incidents.starts()
    const mentioned = new Set([
      ...[...happened, ...starts].flatMap((line) => line.nodes),
      ...happened.map(({ from }) => from),
      ...Object.values(jobs).flatMap(({ departure, failure, leaderless }) => [
        ...(failure?.nodes ?? []),
        departure?.node,
        ...(leaderless?.lost ?? [])
      ])
    ])
    const listed = new Set([...found.keys(), ...Object.keys(absent)])
    const processes = record(this.#processes.current(found, listed, (name) => mentioned.has(name)))
    const gaps = this.#incidents.gaps()
    const isSearching = found.size === 0 && !expires(this.#watchedSince + searchTime)
    const failingSources = this.#lookups.current(found.size === 0 && !isSearching, expires)
    return {
      state: {
        isSearching,
        failingSources,
        nodes,
        views: seen,
        absent,
        checking,
        jobs,
        happened,
        starts,
        gaps,
        processes
      },
      until
    }
  }

  /** Returns the absent nodes whose state has only just become unknown, and records that the server has lost the others. */
  #checking(absent: State["absent"], expires: Expires): ReadonlyArray<string> {
    const checking: Array<string> = []
    for (const [name, gone] of this.#gone) {
      if (absent[name]?.was !== "unknown") continue
      const member = this.#known.get(name)
      const since = gone.was === "unknown" ? Math.max(gone.since, this.#watchedSince) : this.#informedAt
      if (!expires(since + settleTime)) checking.push(name)
      else if (gone.was === "unknown" && member !== undefined) this.#incidents.onContact(member, "lost", since)
    }
    return checking
  }

  #forget(name: string): void {
    this.#known.delete(name)
    this.#earlier.delete(name)
    this.#places.delete(name)
    this.#closed.delete(name)
    this.#reports.forget(name)
    this.#formerMembers.ruleOut(name)
  }

  /** Adds to a view why its node has no link to the members that it doesn't see. */
  #withObstacles(from: string, view: View): View {
    const missed = this.#missedBy.get(from)
    const obstacles: Record<string, Obstacle> = Object.create(null)
    for (const [name, how] of Object.entries(view.differs)) {
      const peer = how === "unseen" || how === "unreachable" ? missed?.get(name) : undefined
      const obstacle = peer === undefined ? undefined : obstacleOf(peer)
      if (obstacle !== undefined) obstacles[name] = obstacle
    }
    return { ...view, ...(Object.keys(obstacles).length > 0 && { obstacles }) }
  }

  /** The time at which a node dials a peer next. */
  #nextTryOf(key: string, expires: Expires): number | undefined {
    const times = [...this.#missedBy.values()].flatMap((missed) => missed.get(key)?.nextTryAt ?? [])
    const coming = times.filter((time) => !expires(time))
    if (coming.length > 0) return Math.min(...coming)
    const past = times.filter((time) => !expires(time + dialedFor))
    return past.length > 0 ? Math.max(...past) : undefined
  }

  #absent(found: ReadonlyMap<string, Member>, expires: Expires): State["absent"] {
    const sources = this.#sources()
    const absent: Record<string, Absent> = Object.create(null)
    this.#undoReplacements(found)
    for (const [key, gone] of this.#gone) {
      const listedBy = sources.get(key) ?? []
      const member = this.#known.get(key)
      // The earlier size of the cluster is one too large if it includes both the node and its successor.
      const isCountedTwice =
        gone.was === "down" && member !== undefined && this.#isSuperseded(member, gone.countedAt ?? 0)
      const size = found.size + Number(isCountedTwice)
      const isOver = listedBy.length === 0 && isOutdated(gone, size, this.#watchedSince, expires)
      // Until a member has been asked, an address that doesn't answer may belong to a node that was a member.
      const isUnclear = gone.was === "never" && this.#missedBy.size === 0 && !expires(gone.since + settleTime)
      if (found.has(key)) this.#gone.delete(key)
      else if (isOver) {
        if (gone.was === "down" && size >= (gone.among ?? Infinity))
          this.#replaced.set(key, { gone, at: this.#at ?? 0 })
        this.#dropGone(key)
      } else if (!isUnclear) absent[key] = this.#absentOf(key, gone, listedBy, expires)
    }
    for (const [source, rejected] of this.#rejected) absent[`a node that ${source} hears`] = rejected
    this.#limitGone()
    return absent
  }

  /** Records which nodes have stopped being members since the last call of `state`, and which have become members again. */
  #markChanges(found: ReadonlyMap<string, Member>, at: number): void {
    for (const [name, member] of this.#known) {
      const gone = this.#gone.get(name)
      if (found.has(name)) {
        if (gone !== undefined) this.#incidents.onContact(member, "regained", at)
        continue
      }
      // Without a member that has reported it, a node in `#known` is one whose first report is still arriving.
      if (gone === undefined && !this.#present.has(name)) continue
      const reason = this.#reports.whyDropped(name)
      // A node that has just fallen silent may have gone on listing one that has left.
      if (gone === undefined && this.#incidents.has("left", member)) this.#markGone(member, "left", at)
      else if (reason !== undefined && gone?.was !== "never") this.#markGone(member, "down", at, reason)
      else if (gone === undefined) this.#gone.set(name, { ...this.#goneOf(member, "unknown", at), seenAt: this.#at })
      const now = this.#gone.get(name)
      if (now?.was === "down" && (now !== gone || this.#present.has(name)))
        this.#incidents.addDown(member, at, now.cause.why)
    }
  }

  /** What the page shows about a node that is not a member. */
  #absentOf(key: string, gone: Gone, listedBy: ReadonlyArray<string>, expires: Expires): Absent {
    const { addresses, cause, isConfirmed, mayBeOlder, was } = gone
    // While no node responds, only the server's own diagnosis shows that a node is still missing.
    const isKnown = was === "left" || this.#present.size > 0 || isConfirmed === true
    // The members may have been trying to reach it since before the server began to watch.
    const missedSince =
      was === "never" ? [...this.#missedBy.values()].flatMap((missed) => missed.get(key)?.since ?? []) : []
    const since = Math.min(gone.since, ...missedSince)
    const isStale = was === "left" && listedBy.length > 0 && expires(since + noticeTime)
    const why = isStale ? "a discovery source still lists it." : cause.why
    const nextTryAt = was === "left" ? undefined : this.#nextTryOf(key, expires)
    const version = was === "never" ? undefined : this.#known.get(key)?.appVersion
    return {
      was: isKnown ? was : "unknown",
      since,
      ...(mayBeOlder && { mayBeOlder }),
      ...cause,
      why,
      sources: was === "left" && !isStale ? [] : listedBy,
      addresses,
      ...(nextTryAt !== undefined && { nextTryAt }),
      ...(version !== undefined && { version })
    }
  }

  /** Shows a crashed node again if the node that seemed to replace it has soon left, as a script does. */
  #undoReplacements(found: ReadonlyMap<string, Member>): void {
    for (const [key, { at, gone }] of this.#replaced) {
      const hasVisitorLeft = this.#gone.entries().some(([name, { since, was }]) => {
        const startedAt = this.#known.get(name)?.generation ?? -Infinity
        return was === "left" && startedAt > gone.since && since - startedAt < longestVisit
      })
      if (found.has(key) || this.#gone.has(key) || (this.#at ?? 0) - at > 2 * longestVisit) this.#replaced.delete(key)
      else if (hasVisitorLeft && found.size < (gone.among ?? 0)) this.#gone.set(key, gone)
    }
  }

  #dropGone(key: string): void {
    this.#gone.delete(key)
    this.#forget(key)
  }

  /** Drops the oldest absent nodes beyond `maxNodes`. */
  #limitGone(): void {
    for (const key of this.#gone.keys()) {
      if (this.#gone.size <= maxNodes) break
      this.#dropGone(key)
    }
  }
}

/** Whether an absent node that no source lists is no longer worth showing. */
const isOutdated = (gone: Gone, memberCount: number, watchedSince: number, expires: Expires): boolean => {
  const { among = Infinity, since, was } = gone
  if (was === "never") return true
  if (was === "left") return memberCount > 0 && expires(since + leftFor)
  if (was === "unknown" && memberCount === 0) return false
  // A crashed node has been replaced once the cluster has its earlier size again.
  return memberCount >= among || expires((memberCount > 0 ? since : Math.max(since, watchedSince)) + downFor)
}

const appEntriesOf = (metadata: Member["metadata"]): ReadonlyArray<readonly [string, string]> =>
  OwnEntries.summarise(metadata).entries

/** Checks whether the app's entries in the metadata are the same as before. */
const hasSameEntries = (now: Member, before: Member | undefined): boolean => {
  const entries = appEntriesOf(now.metadata)
  const earlier = new Map(appEntriesOf(before?.metadata ?? {}))
  return entries.length === earlier.size && entries.every(([key, value]) => earlier.get(key) === value)
}

const nodeOf = ({ addresses, appVersion, generation, instance, metadata, state }: Member): Node => ({
  instance,
  startedAt: generation,
  addresses: addresses.map(Address.format),
  metadata,
  appKeys: appEntriesOf(metadata).map(([key]) => key),
  ...(state === "stopping" && { isStopping: true }),
  ...(appVersion !== undefined && { version: appVersion })
})

/** Creates a record whose keys are node names. This has to be safe for a node that is called `__proto__`. */
const record = <A>(entries: ReadonlyArray<readonly [string, A]>): Record<string, A> => {
  const made: Record<string, A> = Object.create(null)
  for (const [name, value] of entries) made[name] = value
  return made
}
