import type { Decision, Identity, LinkFrame } from "@gc/core/protocol"
import { Flow } from "./flow.ts"
import type { Network } from "./network.ts"
import type { EventQueue } from "./queue.ts"

/** A message on a connection: one of the handshake, a frame, or the end. */
export type Message =
  | LinkFrame
  | { readonly _tag: "Hello" | "Challenge" | "Fin" | "Rst" }
  | { readonly _tag: "Auth"; readonly identity: Identity }
  | {
      readonly _tag: "Welcome"
      readonly identity: Identity
      readonly decision: Decision
      readonly retryAfterMs: number
    }
  | { readonly _tag: "Ready"; readonly decision: Decision; readonly knownGeneration: number }

/** The process that holds an end of a connection. */
export interface Owner {
  readonly host: number
  /** The address at which its node listens, if it has one. */
  readonly address?: string
  alive: boolean
  receive(end: End, message: Message): void
}

/** One end of a connection, and the state of TCP for the direction from here to the other end. */
export class End {
  readonly owner: Owner
  /** The number of the link for the node at this end. */
  readonly link: number
  readonly initiator: boolean
  /** The dial that opened the connection, at the initiator's end. */
  readonly dial: number
  /** The address of that dial. */
  dialed: string | undefined
  other: End
  /** Whether the owner still reads and writes. */
  open = true
  /** The progress of the handshake. */
  stage: "connecting" | "hello" | "auth" | "welcome" | "ready" | "open" = "connecting"
  /** Whether the node knows this link. */
  known = false
  /** Messages that have arrived while the owner processes an earlier one. */
  waiting: Array<Message> | undefined
  /** When the owner last wrote. Frames that it sends at the same time share one write. */
  wroteAt = -1
  /** The arrival of the last segment. Later ones cannot overtake it. */
  lastAt = 0
  /** Messages that were sent and have not arrived, in order. */
  readonly sending: Array<Message> = []
  /** Whether the path is closed, so that nothing arrives. */
  stuck = false
  stuckSince = 0
  /** Whether an end has changed its address: nothing arrives any more, and neither side notices. */
  dark = false
  /** Incremented when everything that has not arrived is sent again. */
  round = 0
  /** When acknowledgements stopped to arrive; −1 if they do. */
  unacknowledgedAt = -1
  /** Its packets, once the connection crosses a line with a queue. */
  flow: Flow | undefined

  constructor(owner: Owner, link: number, initiator: boolean, dial: number) {
    this.owner = owner
    this.link = link
    this.initiator = initiator
    this.dial = dial
    this.other = this
  }
}

const firstRetransmission = 200
const lastRetransmission = 120_000

/** Connections that behave like TCP: ordered, complete, and late if packets are lost. */
export class Streams {
  readonly #queue: EventQueue
  readonly #network: Network
  readonly #stuck = new Set<End>()
  #nextLink = 1
  /**
   * The number of sent messages, and of their bytes on the wire: TCP over IPv4 with timestamps, with one segment for
   * each.
   */
  sent = 0
  bytes = 0
  /** The HEARTBEATs and ACKs, the other frames, the writes that begin with one of those others, and the entries of PEERS. */
  readonly traffic = { heartbeats: 0, frames: 0, writes: 0, entries: 0 }
  /** Handshakes that reached AUTH, except those of a node with itself. */
  handshakes = 0
  /** The bytes in the payloads of DATA that have reached a process. */
  delivered = 0

  constructor(queue: EventQueue, network: Network) {
    this.#queue = queue
    this.#network = network
    network.whenHealed(() => this.#retryAll())
  }

  /** Opens a connection. Returns the initiator's end. */
  connect(initiator: Owner, responder: Owner, dial: number): End {
    const link = this.#nextLink++
    const near = new End(initiator, link, true, dial)
    const far = new End(responder, link, false, -1)
    near.other = far
    far.other = near
    return near
  }

  send(end: End, message: Message): void {
    if (end.dark) return
    this.sent++
    this.bytes += sizeOf(message)
    this.#count(end, message)
    if (message._tag === "Auth" && end.owner.host !== end.other.owner.host) this.handshakes++
    if (end.sending.length === 0 && this.#network.hasLine(end.owner.host, end.other.owner.host))
      end.flow ??= new Flow(end, this.#queue, this.#network, () => this.#deliver(end))
    end.sending.push(message)
    if (end.flow !== undefined) return end.flow.write(streamBytesOf(message))
    if (end.stuck) return
    if (this.#isStuck(end)) this.#stick(end)
    else this.#transmit(end)
  }

  #count(end: End, message: Message): void {
    const { traffic } = this
    if (message._tag === "Heartbeat" || message._tag === "HeartbeatAck") traffic.heartbeats++
    else {
      traffic.frames++
      if (end.wroteAt !== this.#queue.now) traffic.writes++
      if (message._tag === "Peers" || message._tag === "MorePeers") traffic.entries += message.peers.length
    }
    end.wroteAt = this.#queue.now
  }

  #stick(end: End): void {
    end.stuck = true
    end.stuckSince = this.#queue.now
    this.#stuck.add(end)
  }

  /** Sends the next segment. */
  #transmit(end: End): void {
    const network = this.#network
    let at = this.#queue.now + network.delay()
    let wait = firstRetransmission
    while (network.isLost(end.owner.host, end.other.owner.host)) {
      at += wait
      wait = Math.min(lastRetransmission, wait * 2)
    }
    if (at < end.lastAt) at = end.lastAt
    end.lastAt = at
    this.#queue.push(at, this.#arrived, end, end.round)
  }

  /** Data flows for one retransmission timeout after the last acknowledgement. Then the window is closed. */
  #isStuck(end: End): boolean {
    const network = this.#network
    const { host } = end.owner
    const far = end.other.owner.host
    if (network.isCut(host, far)) return true
    if (!network.acknowledged || !network.isCut(far, host)) {
      end.unacknowledgedAt = -1
      return false
    }
    if (end.unacknowledgedAt < 0) end.unacknowledgedAt = this.#queue.now
    return this.#queue.now - end.unacknowledgedAt > firstRetransmission
  }

  /** The next segment arrives, unless the path was cut meanwhile. */
  readonly #arrived = (from: End, round: number): void => {
    if (from.dark || from.stuck || from.round !== round) return
    if (this.#network.isCut(from.owner.host, from.other.owner.host)) {
      this.#stick(from)
      return
    }
    this.#deliver(from)
  }

  #deliver(from: End): void {
    const message = from.sending.shift()
    if (message === undefined) return
    const { other: end } = from
    if (end.owner.alive && end.open) {
      if (message._tag === "Data") this.delivered += message.bytes.length
      end.owner.receive(end, message)
      return
    }
    const over = message._tag === "Fin" || message._tag === "Rst"
    if (!over && from.open && from.owner.alive) this.send(end, reset)
  }

  /** Drops the segments of a host that wait for a path. */
  forget(host: number): void {
    for (const end of this.#stuck) {
      if (end.owner.host !== host) continue
      end.sending.length = 0
      end.stuck = false
      end.round++
      this.#stuck.delete(end)
    }
  }

  #retryAll(): void {
    for (const end of this.#stuck) {
      let at = end.stuckSince
      let wait = firstRetransmission
      while (at < this.#queue.now) {
        at += wait
        wait = Math.min(lastRetransmission, wait * 2)
      }
      this.#queue.push(at, this.#retry, end, 0)
    }
  }

  readonly #retry = (end: End): void => {
    if (!end.stuck || this.#isStuck(end)) return
    end.stuck = false
    end.round++
    end.lastAt = 0
    this.#stuck.delete(end)
    for (let index = 0; index < end.sending.length; index++) this.#transmit(end)
  }
}

/**
 * The size of a frame on the wire in bytes: with its length prefix, TLS record and segment, and with its
 * acknowledgement.
 */
const sizeOf = (message: Message): number => {
  const record = 4 + 22 + 52 + 52
  switch (message._tag) {
    case "Heartbeat":
      return record + 10
    case "HeartbeatAck":
      return record + 5
    case "Check":
    case "Unanswered":
      return record + 21
    case "Vouch":
      return record + 10
    case "PeersDigest":
      return record + 17
    case "MorePeers":
    case "Peers":
      return record + 3 + 70 * message.peers.length
    case "Data":
      return record + 3 + message.bytes.length
    default:
      return record + 10
  }
}

/** The bytes of the messages of a handshake. Those of TLS count towards the first two. */
const handshakeBytes: Partial<Record<Message["_tag"], number>> = { Hello: 600, Challenge: 400, Auth: 250, Welcome: 250 }

/** The bytes that a message adds to the stream of TCP, without the headers of packets. */
const streamBytesOf = (message: Message): number => handshakeBytes[message._tag] ?? sizeOf(message) - 2 * 52

const reset: Message = { _tag: "Rst" }
