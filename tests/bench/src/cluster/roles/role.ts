/**
 * The common part of the processes of all subjects: it handles orders, and records when each node sees the others. Each `at` is a time
 * of `clock.ts`.
 */
import { now } from "../../clock.ts"

/** A node with its port. `identity` is the id by which others dial it, if its process reports one. */
export interface Slot {
  readonly name: string
  readonly port: number
  readonly identity?: string
}

/**
 * An order to a process. `watch` is answered when all its nodes see the nodes `up`, but not the nodes `gone`; `received`, when it has
 * received so many messages since the start.
 */
export type Order =
  | { readonly order: "start"; readonly nodes: ReadonlyArray<Slot>; readonly slots: ReadonlyArray<Slot> }
  | { readonly order: "watch"; readonly up: ReadonlyArray<string>; readonly gone: ReadonlyArray<string> }
  | { readonly order: "usage" }
  | { readonly order: "events" }
  | { readonly order: "received"; readonly messages: number }
  | { readonly order: "broadcast"; readonly messages: number; readonly bytes: number }

interface Since {
  readonly at: number
}

/** The resources that a process has used since its start. */
export interface Usage extends Since {
  readonly cpuMillis: number
  readonly rssBytes: number
}

/** How often each event of `gc_events_total` has happened to the nodes of a process. */
export type Events = Readonly<Record<string, number>>

/** The answers by the names of the orders. */
export interface Answers {
  readonly watch: Since
  readonly received: Since
  readonly broadcast: Since
  readonly usage: Usage
  readonly events: Events
}

export type Report =
  | { readonly report: "loaded"; readonly identity?: string }
  | { readonly report: "failed"; readonly message: string }

/** An order as received. It has an id if it is answered. */
type Received = (Order | { readonly order: "leave" }) & { readonly id?: number }

/** Handlers for the events of a node. */
export interface Observer {
  readonly up: (peer: string) => void
  readonly gone: (peer: string) => void
  readonly received: (messages: number) => void
}

/** A running node. */
export interface Running {
  readonly leave: () => Promise<void>
  /** Sends messages to all other nodes. */
  readonly broadcast?: (messages: number, bytes: number) => Promise<void>
  /** Counts the events of all nodes of the process. */
  readonly events?: () => Events
}

/** Starts one node. */
export type Start = (self: Slot, slots: ReadonlyArray<Slot>, observer: Observer) => Promise<Running>

/** The peers that a node has seen: whether they are up, and since when. */
type Seen = Map<string, { readonly up: boolean; readonly at: number }>

const latest = (times: ReadonlyArray<number>): number => times.reduce((a, b) => Math.max(a, b), 0)

const send = (report: Report): void => {
  process.send?.(report)
}

const answer = (id: number | undefined, answer: Answers[keyof Answers]): void => {
  process.send?.({ id, answer })
}

const fail = (error: unknown): void => {
  send({ report: "failed", message: error instanceof Error ? (error.stack ?? error.message) : String(error) })
}

class Handler {
  readonly #start: Start
  readonly #nodes: Array<{ readonly name: string; readonly seen: Seen; readonly running: Running }> = []
  readonly #seen: Array<{ readonly name: string; readonly seen: Seen }> = []
  /** The orders that wait for a condition. Each function returns whether it has answered. */
  #waiting: Array<() => boolean> = []
  #received = 0
  #receivedAt = 0

  constructor(start: Start) {
    this.#start = start
  }

  async handle(order: Received): Promise<void> {
    switch (order.order) {
      case "start":
        await Promise.all(order.nodes.map((slot) => this.#startNode(slot, order.slots)))
        return
      case "watch":
        this.#answerWhen(this.#holdsSince(order.up, order.gone), order.id)
        return
      case "received":
        this.#answerWhen(() => (this.#received >= order.messages ? this.#receivedAt : undefined), order.id)
        return
      case "usage": {
        const { system, user } = process.cpuUsage()
        const rssBytes = process.memoryUsage.rss()
        answer(order.id, { at: now(), cpuMillis: (user + system) / 1_000, rssBytes })
        return
      }
      case "events":
        answer(order.id, this.#nodes[0]?.running.events?.() ?? {})
        return
      case "broadcast": {
        const at = now()
        await this.#nodes[0]?.running.broadcast?.(order.messages, order.bytes)
        answer(order.id, { at })
        return
      }
      case "leave":
        await Promise.all(this.#nodes.map(({ running }) => running.leave()))
        process.exit(0)
    }
  }

  async #startNode(self: Slot, slots: ReadonlyArray<Slot>): Promise<void> {
    const seen: Seen = new Map()
    this.#seen.push({ name: self.name, seen })
    const onChange = (up: boolean) => (peer: string) => {
      if (peer === self.name || (seen.get(peer)?.up ?? false) === up) return
      seen.set(peer, { up, at: now() })
      this.#check()
    }
    const received = (messages: number): void => {
      this.#received += messages
      this.#receivedAt = now()
      this.#check()
    }
    const running = await this.#start(self, slots, { up: onChange(true), gone: onChange(false), received })
    this.#nodes.push({ name: self.name, seen, running })
  }

  #answerWhen(holds: () => number | undefined, id: number | undefined): void {
    this.#waiting.push(() => {
      const at = holds()
      if (at === undefined) return false
      answer(id, { at })
      return true
    })
    this.#check()
  }

  #check(): void {
    if (this.#waiting.length > 0) this.#waiting = this.#waiting.filter((hasAnswered) => !hasAnswered())
  }

  /** Returns the time since when all of it holds. Checks first what was missing last time, since that is usually still missing. */
  #holdsSince(up: ReadonlyArray<string>, gone: ReadonlyArray<string>): () => number | undefined {
    let missing = (): boolean => false
    return () => {
      if (missing()) return undefined
      const since: Array<number> = []
      for (const { name, seen } of this.#seen) {
        for (const peer of up) {
          if (peer === name) continue
          missing = () => seen.get(peer)?.up !== true
          if (missing()) return undefined
          since.push(seen.get(peer)?.at ?? 0)
        }
        for (const peer of gone) {
          missing = () => seen.get(peer)?.up !== false
          if (missing()) return undefined
          since.push(seen.get(peer)?.at ?? 0)
        }
      }
      return latest(since)
    }
  }
}

/** Runs the program of a process. */
export const serve = async (start: Start, identity?: string): Promise<void> => {
  const handler = new Handler(start)
  process.on("message", (order: Received) => {
    handler.handle(order).catch(fail)
  })
  // The benchmark has ended.
  process.on("disconnect", () => process.exit(1))
  send({ report: "loaded", ...(identity !== undefined && { identity }) })
}
