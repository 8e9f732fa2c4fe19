import { accepted, type Identity, limits, type Output, type Unproven, UnprovenConnections } from "@gc/core/protocol"
import { hostOf } from "./network.ts"
import type { SimNode } from "./node.ts"
import type { End, Message } from "./stream.ts"

type Verdict = Extract<Output, { readonly _tag: "Verdict" }>

/** The maximum number of unauthenticated connections from one host, as in a node. */
const maxPerHost = 8

/** An accepted connection before READY. */
class UnauthenticatedEnd implements Unproven {
  readonly host: string
  readonly end: End
  progress = 0
  heardAt: number

  constructor(end: End, now: number) {
    this.host = hostOf(end.other.owner.host)
    this.end = end
    this.heardAt = now
  }

  get isOver(): boolean {
    return !this.end.open || this.end.stage === "open"
  }
}

/** Runs the handshakes of one node on both sides: their messages and their duration, without the cryptography. */
export class Handshakes {
  readonly #node: SimNode
  readonly #unauthenticated = new UnprovenConnections<UnauthenticatedEnd>({ maxPerHost })
  readonly #waiting = new WeakMap<End, UnauthenticatedEnd>()
  #verdict: Verdict | undefined
  #busyUntil = 0
  /** The work that waits for the thread. The first entry is running. */
  readonly #due: Array<readonly [End, () => void]> = []
  /** The number of connections that made room for others. */
  evicted = 0

  constructor(node: SimNode) {
    this.#node = node
  }

  /** Called when the kernel has accepted a connection. */
  accept(end: End): void {
    const node = this.#node
    for (const each of this.#unauthenticated) if (each.isOver) this.#unauthenticated.delete(each)
    const waiting = new UnauthenticatedEnd(end, node.surroundings.queue.now)
    node.ends.set(end.link, end)
    end.stage = "hello"
    if (this.#unauthenticated.isCrowded(waiting.host)) return node.drop(end)
    const leaving = this.#unauthenticated.add(waiting)
    if (leaving !== undefined) {
      this.evicted++
      node.drop(leaving.end)
    }
    this.#waiting.set(end, waiting)
    node.later(limits.dialTimeout, () => {
      if (end.stage !== "open") node.drop(end)
    })
  }

  #progressed(end: End): void {
    const waiting = this.#waiting.get(end)
    if (waiting === undefined) return
    waiting.progress++
    waiting.heardAt = this.#node.surroundings.queue.now
  }

  hello(end: End): void {
    this.#progressed(end)
    this.#node.surroundings.streams.send(end, { _tag: "Challenge" })
  }

  auth(end: End, peer: Identity): void {
    this.#progressed(end)
    this.#work(end, () => this.#authenticated(end, peer))
  }

  welcome(end: End, welcome: Extract<Message, { readonly _tag: "Welcome" }>): void {
    this.#work(end, () => this.#welcomed(end, welcome))
  }

  ready(end: End, { decision, knownGeneration }: Extract<Message, { readonly _tag: "Ready" }>): void {
    const node = this.#node
    end.stage = "open"
    node.feed({ _tag: "Ready", link: end.link, decision, knownGeneration })
    if (decision === accepted) return
    end.known = false
    node.drop(end)
  }

  /** Receives the verdict of the node. On a dial, it is sent before all other outputs of the step. */
  verdict(verdict: Verdict): void {
    this.#verdict = verdict
    const { decision, knownGeneration, link } = verdict
    const end = this.#node.ends.get(link)
    if (end?.initiator !== true) return
    this.#node.surroundings.streams.send(end, { _tag: "Ready", decision, knownGeneration })
  }

  /** The remaining time of the current handshake on the thread. Timers fire between two handshakes. */
  get busyFor(): number {
    return Math.max(0, this.#busyUntil - this.#node.surroundings.queue.now)
  }

  /**
   * Runs work that occupies the thread, one piece after the other. Messages that arrive on the connection meanwhile
   * wait.
   */
  #work(end: End, run: () => void): void {
    end.waiting = []
    this.#due.push([end, run])
    if (this.#due.length === 1) this.#workOn()
  }

  #workOn(): void {
    const [next] = this.#due
    if (next === undefined) return
    const [end, run] = next
    const node = this.#node
    // A connection that this side has closed takes no more time.
    const work = end.open ? node.surroundings.network.handshakeWork : 0
    this.#busyUntil = node.surroundings.queue.now + work
    node.later(work, () => {
      run()
      const waiting = end.waiting ?? []
      end.waiting = undefined
      for (const message of waiting) node.take(end, message)
      this.#due.shift()
      this.#workOn()
    })
  }

  #authenticated(end: End, peer: Identity): void {
    if (!end.open) return
    const node = this.#node
    end.stage = "auth"
    const { host } = new URL(end.other.owner.address?.replace("tcp:", "http:") ?? "http://unknown")
    node.feed({ _tag: "Authenticated", link: end.link, peer, host: host.replace(/:\d+$/, "") })
    const { decision, knownGeneration, retryAfterMs } = this.#takeVerdict()
    end.known = decision === accepted
    const identity = { ...node.identity(0), ...(knownGeneration > 0 && { knownGeneration }) }
    node.surroundings.streams.send(end, { _tag: "Welcome", identity, decision, retryAfterMs })
    if (decision !== accepted) node.drop(end)
  }

  #welcomed(end: End, welcome: Extract<Message, { readonly _tag: "Welcome" }>): void {
    if (!end.open) return
    const node = this.#node
    node.dialer.answered(end.dial)
    end.stage = "open"
    end.known = true
    node.ends.set(end.link, end)
    const { decision, identity: peer, retryAfterMs } = welcome
    this.#verdict = undefined
    node.feed({ _tag: "Welcomed", dial: end.dial, link: end.link, peer, decision, retryAfterMs })
    const judged = this.#verdict as Verdict | undefined
    this.#verdict = undefined
    if (judged?.decision === accepted || !end.open) return
    end.known = false
    node.drop(end)
  }

  #takeVerdict(): Verdict {
    const verdict = this.#verdict
    if (verdict === undefined) throw new Error("the node gave no verdict")
    this.#verdict = undefined
    return verdict
  }
}
