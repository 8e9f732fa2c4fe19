/**
 * The rules behind the promise: once a write has returned, no member answers a later read with the old value.
 * They use no clock, I/O or Effect. `cacheNode.ts` connects them to a node, whose caches share them.
 *
 * A *peer* is a member that has opened a cache. A writer sends its keys to every peer, and waits for their answers. It can't wait
 * for ever, so a peer that doesn't answer has to stop using its values by itself. Each answer therefore also grants a *lease*, and a
 * node only *trusts* its values while it holds a lease from every member. A lease outlasts the detector's verdict, so a member that
 * stalls is back, or down, before anybody misses it.
 *
 * Suppose that W sends the keys of a write at the time T, and that R trusts its values after the write has returned:
 *
 * 1. If R has answered, it had forgotten the keys before that.
 * 2. Otherwise, W has waited until every lease that it had granted before T has expired. A lease counts from R's request, on R's
 *    clock, however long its answer was under way. R's lease from W thus comes from an answer after T.
 * 3. Frames arrive in order, and each names the one before it. R has therefore either read the keys before that answer, or noticed
 *    that a frame was missing and forgotten everything.
 *
 * That needs clocks that run at about the same rate, and that W and R count each other as peers, or R wouldn't need a lease from W.
 * The other rules cover the times when they don't:
 *
 * 4. A member that is down may be alive behind a firewall, so it still counts until all other members have *lost* it too. W then
 *    stops waiting for it. If R was lost because it was paused, that pause was longer than is tolerated, and R forgets everything
 *    and gives up its leases before its next read. R also forgets everything when it loses W.
 * 5. A peer that has left has stopped caching. The others forget everything, unless its last frame said that its writes had ended.
 *    By step 3, they have then heard of them all.
 * 6. A member without a cache grants a lease by confirming its metadata. If it opens one, it assumes that it has just done so for
 *    everyone, and waits as in step 2. This rule alone needs the two nodes to have detectors with the same times.
 * 7. An answer lists its sender's peers, its *roster*, if they differ from those of the node that has asked. A node in it that isn't
 *    a peer here is a *stranger*, and such an answer grants no lease. If R is a stranger to W, the peer that they have in common has
 *    thus granted R no lease since it met W, and W's writes wait until the earlier ones have expired. In case the two never meet, W
 *    names R to that peer after each write, who then skips a frame to R. W does the same itself when they do meet.
 * 8. A new member *inherits* the shortest lease that R holds, so R trusts its values no longer than it would have without the link.
 *    That is safe by rule 7 for a write that began before W had met R, and by step 2 for a later one, because W assumes that it
 *    granted a lease as they met. After R has lost a peer, the next new member may be that peer or its replacement, so R forgets
 *    everything instead.
 * 9. A node without peers trusts nothing until it has tried the nodes that its discovery lists. It has no roster to be found in, so
 *    it also forgets everything after a pause for which a new node wouldn't have waited.
 * 10. If W was paused, R may have lost it without W knowing, and then only needs the leases of the others. Once one of those has met W
 *    again, it grants R no more by rule 7. W has thus *returned* with the first answer to a request from after its pause. It waits as
 *    if it had granted all its leases, and met all its peers, at that moment.
 *
 * What remains is a split: the writer, and every member that it reaches, has lost a reader that kept running. Two nodes without a
 * link count as split too if the reader doesn't know the writer or has lost it, unless they have a peer in common. No write waits
 * longer than for one lease, so the same goes for one that W has sent while it was still seconds away from its return.
 *
 * A node only renews its leases while it is being read, so an idle cluster sends nothing.
 */
import {
  type Answer,
  decodeFrame,
  digestOf,
  encodeAnswer,
  encodeItems,
  encodeRequest,
  headBytes,
  idOf,
  idsIn,
  type Request
} from "./frames.ts"
import { all, allInDoubt, type Invalidation } from "./keys.ts"

/** What the rules need from their node. */
export interface Host {
  /** Sends a frame, which may get lost. */
  readonly send: (member: string, frame: string) => void
  /** Makes the caches with a name forget something, or without a name, all caches. */
  readonly forget: (name: string | undefined, invalidation: Invalidation) => void
  /** Asks a member to confirm that everything which it has sent up to now has arrived. */
  readonly askToConfirm: (member: string, now: number) => void
  /** The time of the last such request that a member has answered. */
  readonly confirmedAt: (member: string) => number
  /** Whether all members have lost one that is down. They are asked if that is unknown for the time after `since`. */
  readonly isLostToAll: (member: string, since: number) => boolean | undefined
  /** Reports that a write has stopped waiting for a peer. */
  readonly onUnanswered: (peer: string) => void
}

/** All times are in milliseconds. */
export interface Settings {
  readonly instance: string
  /** How long the leases last that this node grants. */
  readonly lease: number
  /** The silence after which a member is suspected, which is the pause of rule 9. Leases are renewed three times in this time. */
  readonly suspectAfter: number
  /** After a longer pause, a member can be declared down. */
  readonly toleratedPause: number
  readonly maxFrameBytes: number
}

/** A member, as the failure detector sees it. */
export interface Sighting {
  readonly name: string
  readonly instance: string
  readonly hasCache: boolean
  readonly state: "answering" | "silent" | "down"
}

interface Member {
  seen: Sighting
  /** The numbers of the last frames to it and from it, and of the last request that it has answered. */
  sent: number
  received: number
  answered: number
  /** When it was last asked for a lease. If it is down, this is when the others were last asked about it. */
  askedAt: number
  /** When the lease from it expires. */
  leaseUntil: number
  /** The pause after which it can declare this node down. */
  toleratedPause: number
  /** When this node last granted it a lease, and when it became a peer. */
  grantedAt: number
  metAt: number
  /** The IDs of the strangers in its last answer. */
  strangers: ReadonlyArray<string>
  /** Whether it has said that its writes have ended. */
  hasFinished: boolean
}

/** The writes that were sent together. */
interface Wait {
  /** Each peer has to answer a request with at least this number. */
  readonly number: number
  since: number
  readonly done: () => void
}

/** A writer waits this many times as long as a lease lasts, which allows for clocks that differ in their rates. */
export const waitFactor = 7 / 6

/** From this many members on, a node renews its leases half as often, and stops doing so sooner after its last read. */
const manyMembers = 16

/** For how many times `suspectAfter` a node renews its leases after its last read. */
const longRenewal = 20

/** The same for a node with many members. */
const shortRenewal = 2

export class Leases {
  readonly #host: Host
  readonly #settings: Settings
  /** The milliseconds after a grant until its lease has certainly expired. */
  readonly #longestWait: number
  readonly #members = new Map<string, Member>()
  /** The members that have a cache, by ID. */
  readonly #peers = new Map<string, Member>()
  #roster: { readonly ids: string; readonly digest: string } | undefined
  /** The oldest wait comes first. */
  readonly #waits = new Set<Wait>()
  /** The number of the last frame to any peer. */
  #number = 0
  /** When this node last gave up its leases. Earlier requests earn none. */
  #voidedAt: number
  /** Whether this node has written, or has heard of a write that may commit late. */
  #knowsOfWrites = false
  #hasJoined = false
  #hasFinished = false
  /** The number of peers that have gone down, less that of the members that have come since. */
  #losses = 0
  #readAt = -Infinity
  #tickedAt: number
  /** When this node last started, or resumed from a pause of more than `suspectAfter`. */
  #resumedAt: number
  /** When this node returned from its last pause. Until it has, this is the time at which it stops expecting to. */
  #returnedAt = -Infinity
  /** Up to this time, `isTrusted` needn't look at the members. */
  #trustedUntil = -Infinity
  /** The shortest pause that this node or one of its members tolerates. */
  #toleratedPause: number

  constructor(host: Host, settings: Settings, now: number) {
    this.#host = host
    this.#settings = settings
    this.#longestWait = settings.lease * waitFactor
    this.#tickedAt = this.#resumedAt = this.#voidedAt = now
    this.#toleratedPause = settings.toleratedPause
  }

  /** The time until the node has to call `onTick` again. A pause counts from the last tick, so a node that is being read ticks often. */
  tickInterval(now: number): number {
    return this.#settings.suspectAfter / (this.isRenewing(now) ? 12 : 3)
  }

  /** While this is true, the node has to call `onPoll` many times in `suspectAfter`. */
  get isWaiting(): boolean {
    return this.#waits.size > 0
  }

  get #hasPeers(): boolean {
    return this.#peers.size > 0
  }

  /** Whether a read may use this node's values, and the lookups that are under way. Call `onRead` with the same time first. */
  isTrusted(now: number): boolean {
    return now < this.#trustedUntil || this.doubt(now) === undefined
  }

  /** Returns the reason why this node doesn't trust its values. */
  doubt(now: number): string | undefined {
    let doubt: string | undefined
    // The loop goes on after a doubt, so that all members are asked to confirm together.
    for (const member of this.#members.values()) {
      const { hasCache, name, state } = member.seen
      if (!hasCache && state !== "down") this.#confirm(member, this.#renewalInterval, now)
      if (now < member.leaseUntil) continue
      doubt ??=
        member.strangers.length > 0 && state === "answering"
          ? `${name} is connected to a node with a cache that this node is not connected to`
          : `${name} does not answer`
    }
    this.#trustedUntil = this.#shortestLease()
    if (this.#hasJoined || this.#hasPeers) return doubt
    return "its discovery has not answered, or it is still looking for the other nodes"
  }

  /** The time at which this node stops trusting its values, unless it gets new leases. */
  #shortestLease(): number {
    let until = this.#hasJoined || this.#hasPeers ? Infinity : -Infinity
    for (const { leaseUntil } of this.#members.values()) until = Math.min(until, leaseUntil)
    return until
  }

  /** Turns the last confirmation of a member without a cache into a lease, and asks for another unless that was done within `age`. */
  #confirm(member: Member, age: number, now: number): void {
    const { name } = member.seen
    const at = this.#host.confirmedAt(name)
    if (at >= this.#voidedAt) member.leaseUntil = at + this.#settings.lease
    if (now - member.askedAt >= age) this.#host.askToConfirm(name, (member.askedAt = now))
  }

  /** Whether this node has been read recently enough to renew its leases. */
  isRenewing(now: number): boolean {
    const renewal = this.#members.size < manyMembers ? longRenewal : shortRenewal
    return now - this.#readAt < this.#settings.suspectAfter * renewal
  }

  onRead(now: number): void {
    const wasRenewing = this.isRenewing(now)
    this.#readAt = now
    this.#noticePause(now)
    if (!wasRenewing) this.#renew(0, now)
  }

  onTick(now: number): void {
    this.#noticePause(now)
    // The next tick may be as far away as the last, which is seconds on an overloaded node.
    const age = this.#renewalInterval - (now - this.#tickedAt) / 2
    this.#tickedAt = now
    this.#removeLost(now)
    if (this.isRenewing(now)) this.#renew(age, now)
  }

  get #renewalInterval(): number {
    return (this.#settings.suspectAfter / 3) * (this.#members.size < manyMembers ? 1 : 2)
  }

  /** Asks the members for a lease that haven't been asked for this long. */
  #renew(age: number, now: number): void {
    for (const member of this.#members.values()) {
      if (member.seen.state === "down") continue
      if (!member.seen.hasCache) this.#confirm(member, age, now)
      else if (now - member.askedAt >= age) this.#request(member, now)
    }
  }

  #giveUpLeases(now: number): void {
    this.#trustedUntil = -Infinity
    this.#voidedAt = now
    for (const member of this.#members.values()) member.leaseUntil = -Infinity
    if (this.isRenewing(now)) this.#renew(0, now)
  }

  /** Returns when this node last started or resumed. */
  resumedAt(now: number): number {
    return now - this.#tickedAt > this.#settings.suspectAfter ? now : this.#resumedAt
  }

  #noticePause(now: number): void {
    if (now - this.#tickedAt > this.#settings.suspectAfter) this.#onResumed(now)
    const tolerated = this.#hasPeers
      ? this.#toleratedPause
      : Math.min(this.#toleratedPause, this.#settings.suspectAfter)
    if (now - this.#tickedAt > tolerated) this.onPause(now)
  }

  #onResumed(now: number): void {
    this.#resumedAt = now
    this.#returnedAt = now + this.#longestWait
  }

  /** Starts afresh after a time in which this node didn't run. The others may have lost it, and stopped waiting for it. */
  onPause(now: number): void {
    this.#tickedAt = now
    this.#onResumed(now)
    this.#host.forget(undefined, all)
    for (const wait of this.#waits) wait.since = now
    this.#giveUpLeases(now)
  }

  /** Notes that this node has tried the nodes from its discovery's first answer. */
  onJoined(): void {
    this.#hasJoined = true
  }

  /** Adds or updates a member. */
  onMember(seen: Sighting, now: number): void {
    this.#noticePause(now)
    const earlier = this.#members.get(seen.name)
    if (earlier !== undefined && earlier.seen.instance !== seen.instance) this.#remove(earlier, true, now)
    const isNew = !this.#members.has(seen.name)
    const mayHaveBeenLost = this.#losses > 0 && (isNew || earlier?.seen.state === "down")
    if (mayHaveBeenLost) {
      this.#losses--
      this.#host.forget(undefined, all)
    }
    const member = this.#members.get(seen.name) ?? this.#add(seen, mayHaveBeenLost, now)
    member.seen = seen
    const id = idOf(seen.instance)
    const isNewPeer = seen.hasCache && !this.#peers.has(id)
    if (isNewPeer) this.#peers.set(id, member)
    this.#onMembersChanged()
    if (isNewPeer) this.#meet(member, now)
    this.#settle(now)
  }

  #add(seen: Sighting, mayHaveBeenLost: boolean, now: number): Member {
    const member: Member = {
      seen,
      sent: 0,
      received: 0,
      answered: 0,
      askedAt: seen.state === "down" ? now : -Infinity,
      leaseUntil: mayHaveBeenLost ? -Infinity : Math.min(now + this.#settings.lease, this.#shortestLease()),
      toleratedPause: Infinity,
      grantedAt: now,
      metAt: now,
      strangers: [],
      hasFinished: false
    }
    this.#members.set(seen.name, member)
    return member
  }

  #meet(peer: Member, now: number): void {
    peer.metAt = now
    this.#roster = undefined
    // Skipping a frame tells it that it has missed writes, some of which may still commit.
    if (this.#knowsOfWrites) peer.sent = ++this.#number
    if (this.#knowsOfWrites || this.isRenewing(now)) this.#request(peer, now)
    // The answers that named it as a stranger have granted no lease.
    for (const other of this.#peers.values()) {
      if (other.strangers.length === 0 || !other.strangers.every((id) => this.#peers.has(id))) continue
      other.strangers = []
      if (this.isRenewing(now)) this.#request(other, now)
    }
  }

  #onMembersChanged(): void {
    this.#trustedUntil = -Infinity
    this.#toleratedPause = this.#settings.toleratedPause
    for (const { toleratedPause } of this.#members.values())
      this.#toleratedPause = Math.min(this.#toleratedPause, toleratedPause)
  }

  /** Notes that a member is down. It may have died between a write and its message. */
  onDown(name: string, now: number): void {
    const member = this.#members.get(name)
    if (member === undefined) return
    member.seen = { ...member.seen, state: "down" }
    member.askedAt = now
    if (member.seen.hasCache) this.#losses++
    this.#knowsOfWrites = true
    this.#host.forget(undefined, allInDoubt)
    this.#host.isLostToAll(name, now)
  }

  /** Removes the members that all others have lost too, and asks again about those that somebody still reaches. */
  #removeLost(now: number): void {
    for (const member of this.#members.values()) {
      if (member.seen.state !== "down") continue
      const isLost = this.#host.isLostToAll(member.seen.name, member.askedAt)
      if (isLost === true) this.#remove(member, true, now)
      // The others usually lose it within moments. Once its leases have expired, there is no hurry any more.
      const interval = now - member.grantedAt < this.#longestWait ? 0 : this.#settings.suspectAfter
      if (isLost === false && now - member.askedAt > interval)
        this.#host.isLostToAll(member.seen.name, (member.askedAt = now))
    }
  }

  /** Removes a member that has left. One without a cache would have announced it before it wrote, unless its link was broken. */
  onLeft(name: string, hasCache: boolean, now: number): void {
    const member = this.#members.get(name)
    if (member === undefined) return
    const mayHaveWritten = !member.hasFinished && (hasCache || member.seen.state !== "answering")
    this.#knowsOfWrites ||= mayHaveWritten
    this.#remove(member, mayHaveWritten, now)
  }

  #remove({ seen }: Member, mayHaveWritten: boolean, now: number): void {
    this.#members.delete(seen.name)
    if (this.#peers.delete(idOf(seen.instance))) this.#roster = undefined
    if (mayHaveWritten) this.#host.forget(undefined, allInDoubt)
    this.#onMembersChanged()
    this.#settle(now)
  }

  #ownRoster(): { readonly ids: string; readonly digest: string } {
    if (this.#roster !== undefined) return this.#roster
    const ids = [idOf(this.#settings.instance), ...this.#peers.keys()].toSorted().join("")
    return (this.#roster = { ids, digest: digestOf(ids) })
  }

  /** Sends the keys of some writes to all peers, and calls `done` once none of those can serve the old values. */
  write(writes: Parameters<typeof encodeItems>[0], done: () => void, now: number): void {
    this.#noticePause(now)
    this.#knowsOfWrites = true
    let number = this.#number + 1
    for (const items of this.#hasPeers ? encodeItems(writes, this.#settings.maxFrameBytes - headBytes) : []) {
      number = this.#number + 1
      for (const peer of this.#peers.values()) this.#request(peer, now, items)
    }
    this.#waits.add({ number, since: now, done })
    this.#settle(now)
  }

  /** Ends the waits that have lasted long enough, and asks again in case a frame was lost. */
  onPoll(now: number): void {
    this.#noticePause(now)
    this.#removeLost(now)
    this.#settle(now)
    const [oldest] = this.#waits
    if (oldest === undefined) return
    for (const peer of this.#peers.values()) {
      const isDue = now - peer.askedAt >= this.#settings.suspectAfter / 12
      if (isDue && this.#holdsUp(peer, oldest, now)) this.#request(peer, now)
    }
  }

  #holdsUp({ answered, grantedAt, metAt, seen, strangers }: Member, wait: Wait, now: number): boolean {
    const mayLast = (since: number): boolean => now < Math.max(since, this.#returnedAt) + this.#longestWait
    if (strangers.length > 0 && mayLast(metAt)) return true
    return answered < wait.number && (seen.state === "answering" || mayLast(grantedAt))
  }

  #settle(now: number): void {
    for (const wait of this.#waits) {
      const isOverdue = now - wait.since >= this.#longestWait
      if (!isOverdue && this.#peers.values().some((peer) => this.#holdsUp(peer, wait, now))) return
      this.#waits.delete(wait)
      for (const peer of this.#peers.values()) {
        const hasWaitedInVain = peer.answered < wait.number && now - wait.since >= this.#settings.suspectAfter
        if (hasWaitedInVain) this.#host.onUnanswered(peer.seen.name)
        if (peer.strangers.length > 0) this.#request(peer, now, "", this.#fitting(peer.strangers.join("")))
      }
      wait.done()
    }
  }

  /** Tells the peers that no write of this node is in progress, and that none will follow. */
  finish(now: number): void {
    this.#hasFinished = true
    for (const peer of this.#peers.values()) this.#request(peer, now)
  }

  /** Ends all waits, because this node has left. */
  end(): void {
    for (const wait of this.#waits) wait.done()
    this.#waits.clear()
  }

  /** Cuts a list of IDs to the size of a frame, which only a tiny `maxMessageSize` makes necessary. */
  #fitting(ids: string): string {
    return ids.slice(0, this.#settings.maxFrameBytes - headBytes)
  }

  /** A frame to a peer that is down is only numbered, so that the peer misses it if it returns. */
  #request(peer: Member, now: number, items = "", missed = ""): void {
    const [after, number] = [peer.sent, ++this.#number]
    peer.sent = number
    if (peer.seen.state === "down") return
    peer.askedAt = now
    const [{ digest }, at, hasFinished] = [this.#ownRoster(), Math.floor(now), this.#hasFinished]
    this.#host.send(peer.seen.name, encodeRequest({ number, after, at, digest, items, missed, hasFinished }))
  }

  /** Handles a frame. Returns `false` if it is malformed, in which case it counts as lost. */
  receive(from: string, text: string, now: number): boolean {
    const frame = decodeFrame(text)
    const peer = this.#members.get(from)
    if (frame === undefined || peer?.seen.hasCache !== true) return frame !== undefined
    this.#noticePause(now)
    if (frame.after !== peer.received) this.#host.forget(undefined, allInDoubt)
    peer.received = frame.number
    if ("items" in frame) this.#onRequest(peer, frame, now)
    else this.#onAnswer(peer, frame, now)
    return true
  }

  #onRequest(peer: Member, { at, digest, hasFinished, items, missed, number: request }: Request, now: number): void {
    peer.hasFinished = hasFinished
    for (const [name, key, isPrefix, isInDoubt, needsRecheck = false] of items) {
      this.#knowsOfWrites ||= isInDoubt
      this.#host.forget(name, { key, isPrefix, isInDoubt, needsRecheck })
    }
    for (const id of idsIn(missed)) {
      const stranger = this.#peers.get(id)
      if (stranger !== undefined) stranger.sent = ++this.#number
    }
    const own = this.#ownRoster()
    const roster = own.digest === digest ? "" : this.#fitting(own.ids)
    const [after, number] = [peer.sent, ++this.#number]
    const { lease, toleratedPause } = this.#settings
    peer.sent = number
    peer.grantedAt = now
    this.#host.send(peer.seen.name, encodeAnswer({ number, after, at, request, lease, roster, toleratedPause }))
  }

  #onAnswer(peer: Member, { at, lease, request, roster, toleratedPause }: Answer, now: number): void {
    peer.answered = Math.max(peer.answered, request)
    if (at >= Math.floor(this.#resumedAt)) this.#returnedAt = Math.min(this.#returnedAt, now)
    peer.toleratedPause = toleratedPause
    this.#toleratedPause = Math.min(this.#toleratedPause, toleratedPause)
    const self = idOf(this.#settings.instance)
    peer.strangers = idsIn(roster).filter((id) => id !== self && !this.#peers.has(id))
    if (peer.strangers.length === 0 && at >= Math.floor(this.#voidedAt)) peer.leaseUntil = at + lease
    this.#trustedUntil = Math.min(this.#trustedUntil, peer.leaseUntil)
    this.#settle(now)
  }
}
