/**
 * The rules behind the promise: once a write has returned, no member answers a later read with the old value.
 * They use no clock, I/O or Effect. `cacheNode.ts` connects them to a node, whose caches share them.
 *
 * A *peer* is a member that has opened a cache. A writer sends its keys to every peer, and waits for their answers. It can't wait
 * for ever, so a peer that doesn't answer has to stop using its values by itself. Each answer therefore also grants a *lease*, and a
 * node only *trusts* its values while it holds a lease from every peer.
 *
 * Suppose that W sends the keys of a write at the time T, and that R trusts its values after the write has returned:
 *
 * 1. If R has answered, it had forgotten the keys before that.
 * 2. Otherwise, W has waited for longer than a lease lasts. A lease counts from R's request, on R's clock, so every lease that W
 *    had granted before T has expired, however long its answer was under way. R's lease thus comes from an answer after T.
 * 3. Frames arrive in order, and each names the one before it. R has therefore either read the keys before that answer, or noticed
 *    that a frame was missing and forgotten everything.
 *
 * That needs clocks that run at about the same rate, and that W and R count each other as peers. The other rules cover the times
 * when they don't:
 *
 * 4. A node forgets everything when a member comes or goes, and after a pause, in which one could have done both. W needn't wait
 *    for a peer that has left, which has stopped caching, or for one that is unreachable, whose lease has expired. A peer that is
 *    down may be alive, as behind a firewall that refuses connections, so W waits until its last lease has expired.
 * 5. An answer lists its sender's peers, its *roster*, if they differ from those of the node that has asked. A node in it that isn't
 *    a peer here is a *stranger*, and such an answer grants no lease. A new node only writes once it trusts its values, or after a
 *    lease, by when the nodes that it has missed have stopped trusting theirs. In case they never meet it, it names them to that
 *    sender after each write, who then skips a frame to them.
 * 6. A member could have opened its first cache without R having heard of it. R therefore trusts nothing while such a member is
 *    silent, and until it has confirmed its metadata after R's start, R's pause or its own silence.
 * 7. A node without peers trusts nothing until it has tried the nodes that its discovery lists.
 *
 * What remains is a split: two nodes that have lost or never found each other, and had no peer in common for the last lease. In a
 * cluster with a ring, rule 6 can also be late: if R has the only cache, and the member opens its first behind a broken link, R may
 * only notice its silence some seconds after the member has given R up.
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
  /** Whether everything that a member had sent by this time has arrived. If not, the member is asked. */
  readonly hasConfirmed: (member: string, since: number) => boolean
  /** Reports that a write has stopped waiting for a peer. */
  readonly onUnanswered: (peer: string) => void
}

/** All times are in milliseconds. */
export interface Settings {
  readonly instance: string
  /** How long the leases last that this node grants. */
  readonly lease: number
  readonly maxFrameBytes: number
}

/** A member, as the failure detector sees it. */
export interface Sighting {
  readonly name: string
  readonly instance: string
  readonly hasCache: boolean
  readonly isSilent: boolean
  readonly isUnreachable: boolean
}

interface Member {
  seen: Sighting
  /** For a member without a cache, the time after which it has to confirm its metadata, until it has. */
  unconfirmedSince: number | undefined
  /** The numbers of the last frames to it and from it, and of the last request that it has answered. */
  sent: number
  received: number
  answered: number
  askedAt: number
  leaseUntil: number
  /** When this node last granted it a lease. */
  grantedAt: number
  /** The IDs of the strangers in its last answer. */
  strangers: ReadonlyArray<string>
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

/** From this many peers on, a node renews its leases half as often, and stops doing so sooner after its last read. */
const manyPeers = 16

/** For how many times the length of a lease a node renews them after its last read. */
const longRenewal = 20

/** The same for a node with many peers. */
const shortRenewal = 2

const holdsUp = ({ answered, seen }: Member, wait: Wait): boolean => !seen.isUnreachable && answered < wait.number

export class Leases {
  readonly #host: Host
  readonly #settings: Settings
  readonly #members = new Map<string, Member>()
  /** The members that have a cache, by ID. */
  readonly #peers = new Map<string, Member>()
  #roster: { readonly ids: string; readonly digest: string } | undefined
  /** The oldest wait comes first. */
  readonly #waits = new Set<Wait>()
  /** The number of the last frame to any peer. */
  #number = 0
  /** Whether this node has written, or has heard of a write that may commit late. */
  #knowsOfWrites = false
  #hasJoined = false
  #readAt = -Infinity
  #tickedAt: number
  /** When this node last started or resumed. Earlier requests earn no lease. */
  #resumedAt: number
  /** Up to this time, `isTrusted` needn't look at the members. */
  #trustedUntil = -Infinity
  /** Up to this time, a peer that is down may still hold a lease from this node. */
  #downLeasedUntil = -Infinity

  constructor(host: Host, settings: Settings, now: number) {
    this.#host = host
    this.#settings = settings
    this.#tickedAt = this.#resumedAt = now
  }

  /** The interval at which the node has to call `onTick`. */
  get tickInterval(): number {
    return this.#settings.lease / 3
  }

  /** While this is true, the node has to call `onPoll` many times in the length of a lease. */
  get isWaiting(): boolean {
    return this.#waits.size > 0
  }

  get hasPeers(): boolean {
    return this.#peers.size > 0
  }

  /** Whether a read may use this node's values, and the lookups that are under way. Call `onRead` with the same time first. */
  isTrusted(now: number): boolean {
    return now < this.#trustedUntil || this.doubt(now) === undefined
  }

  /** Returns the reason why this node doesn't trust its values. */
  doubt(now: number): string | undefined {
    if (!this.#hasJoined && !this.hasPeers)
      return "its discovery has not answered, or it is still looking for the other nodes"
    let until = Infinity
    let doubt: string | undefined
    // The loop goes on after a doubt, so that all members are asked to confirm at once.
    for (const member of this.#members.values()) {
      const { hasCache, isSilent, name } = member.seen
      if (hasCache) until = Math.min(until, member.leaseUntil)
      if (hasCache ? now < member.leaseUntil : !isSilent && this.#isConfirmed(member)) continue
      doubt ??=
        member.strangers.length > 0 && !isSilent
          ? `${name} is connected to a node with a cache that this node is not connected to`
          : `${name} does not answer`
    }
    if (doubt === undefined) this.#trustedUntil = until
    return doubt
  }

  #isConfirmed(member: Member): boolean {
    const since = member.unconfirmedSince
    if (since !== undefined && !this.#host.hasConfirmed(member.seen.name, since)) return false
    member.unconfirmedSince = undefined
    return true
  }

  /** Whether this node has been read recently enough to renew its leases. */
  isRenewing(now: number): boolean {
    return now - this.#readAt < this.#settings.lease * (this.#peers.size < manyPeers ? longRenewal : shortRenewal)
  }

  onRead(now: number): void {
    const wasRenewing = this.isRenewing(now)
    this.#readAt = now
    this.#noticePause(now)
    if (!wasRenewing) this.#renew(0, now)
  }

  onTick(now: number): void {
    this.#noticePause(now)
    this.#tickedAt = now
    if (this.isRenewing(now)) this.#renew(this.tickInterval * (this.#peers.size < manyPeers ? 0.5 : 1.5), now)
  }

  /** Asks the peers for a lease that haven't been asked for this long. */
  #renew(age: number, now: number): void {
    for (const peer of this.#peers.values()) if (now - peer.askedAt >= age) this.#request(peer, now)
  }

  /** Returns when this node last started or resumed. */
  resumedAt(now: number): number {
    return this.#hasPaused(now) ? now : this.#resumedAt
  }

  #hasPaused(now: number): boolean {
    return now - this.#tickedAt > this.#settings.lease
  }

  #noticePause(now: number): void {
    if (this.#hasPaused(now)) this.onPause(now)
  }

  /** Starts afresh after a time in which this node didn't run. The others may have declared it down, and dropped its leases. */
  onPause(now: number): void {
    this.#tickedAt = this.#resumedAt = now
    this.#trustedUntil = -Infinity
    this.#host.forget(undefined, all)
    for (const wait of this.#waits) wait.since = now
    for (const member of this.#members.values()) {
      member.leaseUntil = -Infinity
      member.unconfirmedSince = now
    }
    if (this.isRenewing(now)) this.#renew(0, now)
  }

  /** Notes that this node has tried the nodes from its discovery's first answer. */
  onJoined(): void {
    this.#hasJoined = true
  }

  /** Adds or updates a member. `isFresh` says that its metadata has only just arrived, with its link. */
  onMember(seen: Sighting, isFresh: boolean, now: number): void {
    const known = this.#members.get(seen.name)
    const member = known ?? {
      seen,
      unconfirmedSince: isFresh ? undefined : now,
      sent: 0,
      received: 0,
      answered: 0,
      askedAt: -Infinity,
      leaseUntil: -Infinity,
      grantedAt: -Infinity,
      strangers: []
    }
    if (member.seen.isSilent) member.unconfirmedSince = now
    member.seen = seen
    this.#members.set(seen.name, member)
    this.#trustedUntil = -Infinity
    if (known === undefined) this.#host.forget(undefined, all)
    const id = idOf(seen.instance)
    if (seen.hasCache && !this.#peers.has(id)) {
      // Skipping a frame tells it that it has missed writes, some of which may still commit.
      if (this.#knowsOfWrites) member.sent = ++this.#number
      this.#peers.set(id, member)
      this.#onRosterChanged(now)
    }
    this.#settle(now)
  }

  /** Removes a member that is down. */
  onDown(name: string, now: number): void {
    const grantedAt = this.#members.get(name)?.grantedAt ?? -Infinity
    this.#downLeasedUntil = Math.max(this.#downLeasedUntil, grantedAt + this.#settings.lease * waitFactor)
    this.onGone(name, true, now)
  }

  /** Removes a member. `mayHaveWritten` says that a write of it could still commit. */
  onGone(name: string, mayHaveWritten: boolean, now: number): void {
    const member = this.#members.get(name)
    if (member === undefined) return
    this.#members.delete(name)
    this.#knowsOfWrites ||= mayHaveWritten
    this.#host.forget(undefined, mayHaveWritten ? allInDoubt : all)
    if (!this.#peers.delete(idOf(member.seen.instance))) return
    this.#onRosterChanged(now)
    this.#settle(now)
  }

  /** Asks the new peers for a lease, and those whose strangers this node has now met. */
  #onRosterChanged(now: number): void {
    this.#roster = undefined
    if (!this.isRenewing(now)) return
    for (const peer of this.#peers.values()) {
      const hasMetAll = peer.strangers.length > 0 && peer.strangers.every((id) => this.#peers.has(id))
      if (hasMetAll) peer.strangers = []
      if (hasMetAll || peer.askedAt === -Infinity) this.#request(peer, now)
    }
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
    for (const items of this.hasPeers ? encodeItems(writes, this.#settings.maxFrameBytes - headBytes) : []) {
      number = this.#number + 1
      for (const peer of this.#peers.values()) this.#request(peer, now, items)
    }
    this.#waits.add({ number, since: now, done })
    this.#settle(now)
  }

  /** Ends the waits that have lasted long enough, and asks again in case a frame was lost. */
  onPoll(now: number): void {
    this.#noticePause(now)
    this.#settle(now)
    const [oldest] = this.#waits
    if (oldest === undefined) return
    for (const peer of this.#peers.values()) {
      const isDue = now - peer.askedAt >= this.tickInterval / 4
      if (isDue && holdsUp(peer, oldest)) this.#request(peer, now)
    }
  }

  #isHeldUp(wait: Wait, now: number): boolean {
    if (now < this.#downLeasedUntil) return true
    for (const peer of this.#peers.values()) if (holdsUp(peer, wait)) return true
    return false
  }

  #settle(now: number): void {
    for (const wait of this.#waits) {
      const isOverdue = now - wait.since >= this.#settings.lease * waitFactor
      if (!isOverdue && this.#isHeldUp(wait, now)) return
      this.#waits.delete(wait)
      for (const peer of this.#peers.values()) {
        if (isOverdue && holdsUp(peer, wait)) this.#host.onUnanswered(peer.seen.name)
        if (peer.strangers.length > 0) this.#request(peer, now, "", this.#fitting(peer.strangers.join("")))
      }
      wait.done()
    }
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

  #request(peer: Member, now: number, items = "", missed = ""): void {
    const [after, number] = [peer.sent, ++this.#number]
    const { digest } = this.#ownRoster()
    peer.sent = number
    peer.askedAt = now
    this.#host.send(peer.seen.name, encodeRequest({ number, after, at: Math.floor(now), digest, items, missed }))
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

  #onRequest(peer: Member, { at, digest, items, missed, number: request }: Request, now: number): void {
    for (const [name, key, isPrefix, isInDoubt] of items) {
      this.#knowsOfWrites ||= isInDoubt
      this.#host.forget(name, { key, isPrefix, isInDoubt })
    }
    for (const id of idsIn(missed)) {
      const stranger = this.#peers.get(id)
      if (stranger !== undefined) stranger.sent = ++this.#number
    }
    const own = this.#ownRoster()
    const roster = own.digest === digest ? "" : this.#fitting(own.ids)
    const [after, number] = [peer.sent, ++this.#number]
    peer.sent = number
    peer.grantedAt = now
    this.#host.send(peer.seen.name, encodeAnswer({ number, after, at, request, lease: this.#settings.lease, roster }))
  }

  #onAnswer(peer: Member, { at, lease, request, roster }: Answer, now: number): void {
    peer.answered = Math.max(peer.answered, request)
    const self = idOf(this.#settings.instance)
    peer.strangers = idsIn(roster).filter((id) => id !== self && !this.#peers.has(id))
    if (peer.strangers.length === 0 && at >= Math.floor(this.#resumedAt)) peer.leaseUntil = at + lease
    this.#settle(now)
  }
}
