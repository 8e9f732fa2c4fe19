/** The common part of the processes of all subjects: it handles orders, and records which nodes each node sees. */
import { now } from "../../clock.ts"

/** A node with its port. `identity` is the id by which others dial it, if its process reports one. */
export interface Slot {
  readonly name: string
  readonly port: number
  readonly identity?: string
}

/** An order to a process. `watch` is answered when all its nodes see the nodes `up`. */
export type Order =
  | { readonly order: "start"; readonly nodes: ReadonlyArray<Slot>; readonly slots: ReadonlyArray<Slot> }
  | { readonly order: "watch"; readonly up: ReadonlyArray<string> }
  | { readonly order: "usage" }

/** The resources that a process has used since its start. */
export interface Usage {
  /** A time of `clock.ts`. */
  readonly at: number
  readonly cpuMillis: number
  readonly rssBytes: number
}

/** The answers by the names of the orders. */
export interface Answers {
  readonly watch: true
  readonly usage: Usage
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
}

/** A running node. */
export interface Running {
  readonly leave: () => Promise<void>
}

/** Starts one node. */
export type Start = (self: Slot, slots: ReadonlyArray<Slot>, observer: Observer) => Promise<Running>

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
  readonly #running: Array<Running> = []
  /** For each node, the names of the nodes that it sees, including its own. */
  readonly #seen: Array<Set<string>> = []
  /** Answers the order `watch` if its condition holds. */
  #check = (): void => {}

  constructor(start: Start) {
    this.#start = start
  }

  async handle(order: Received): Promise<void> {
    switch (order.order) {
      case "start":
        await Promise.all(order.nodes.map((slot) => this.#startNode(slot, order.slots)))
        return
      case "watch":
        this.#check = () => {
          if (!this.#seen.every((seen) => order.up.every((name) => seen.has(name)))) return
          this.#check = () => {}
          answer(order.id, true)
        }
        this.#check()
        return
      case "usage": {
        const { system, user } = process.cpuUsage()
        const rssBytes = process.memoryUsage.rss()
        answer(order.id, { at: now(), cpuMillis: (user + system) / 1_000, rssBytes })
        return
      }
      case "leave":
        await Promise.all(this.#running.map((running) => running.leave()))
        process.exit(0)
    }
  }

  async #startNode(self: Slot, slots: ReadonlyArray<Slot>): Promise<void> {
    const seen = new Set([self.name])
    this.#seen.push(seen)
    const up = (peer: string): void => {
      seen.add(peer)
      this.#check()
    }
    this.#running.push(await this.#start(self, slots, { up, gone: (peer) => void seen.delete(peer) }))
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
