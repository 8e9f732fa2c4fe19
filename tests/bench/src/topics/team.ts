/** The processes of one subject: those that publish, those that subscribe, and the broker if it has one. */
import { type Child, node } from "@gc/harness/Child"
import { freePort } from "@gc/harness/ports"
import { sum } from "@gc/harness/statistics"
import { Worker } from "@gc/harness/Worker"
import { randomBytes } from "node:crypto"
import { once } from "node:events"
import { connect, type Socket } from "node:net"
import { setTimeout } from "node:timers/promises"
import { hooksOf } from "../builds.ts"
import { now } from "../clock.ts"
import { ask, askAll } from "../cluster/workers.ts"
import type { Answers, Order } from "../roles/topics/program.ts"
import { cpuOf } from "./brokers.ts"
import type { Subject } from "./subjects.ts"

type Process = Worker<Order, Answers>

/** CPU times in microseconds. If all nodes publish, their time is that of the subscribers. */
export type Cpu = Readonly<Record<"publisher" | "subscribers" | "broker", number>>

export interface Shape {
  /** The number of subscribing nodes. */
  readonly nodes: number
  /** Whether these nodes take turns in publishing. Otherwise, one more node publishes. */
  readonly allPublish: boolean
  /** If set, each message is for one of this many users, whose topics are spread over the nodes. */
  readonly users?: number
}

const program = new URL("../roles/topics/program.ts", import.meta.url)

/** The time within which a message has to arrive, in milliseconds. */
const timeout = 60_000

/** Nodes that only subscribe share up to this many processes. */
const maxProcesses = 4

/** So do more than this many nodes with users. Any other publisher has a process of its own. */
const maxSeparateNodes = 10

export class Team {
  readonly subject: Subject
  readonly shape: Shape
  /** The process of each publishing node. */
  readonly publishers: ReadonlyArray<Process>
  readonly subscribers: ReadonlyArray<Process>
  /** The number of messages that the publishers have been told to publish. */
  published = 0
  #broker: Child | undefined
  /** A connection to each publishing node, on which a byte is a request to publish. */
  readonly #requests: Array<Socket> = []

  constructor(subject: Subject, shape: Shape, isPublished: boolean) {
    const { allPublish, nodes, users = 0 } = shape
    const [command = "", ...args] = node(program, subject.client, `${allPublish ? nodes : 1}`, `${users}`)
    const spawn = (role: string): Process => {
      const hooks = isPublished ? ["--import", hooksOf(subject)] : []
      return new Worker([command, ...hooks, ...args], {}, { name: `${role} of ${subject.name}` })
    }
    const length = allPublish && (users === 0 || nodes <= maxSeparateNodes) ? nodes : Math.min(nodes, maxProcesses)
    this.subject = subject
    this.shape = shape
    this.subscribers = Array.from({ length }, () => spawn("subscriber"))
    this.publishers = allPublish
      ? Array.from({ length: nodes }, (_, at) => this.subscribers[at % length] as Process)
      : [spawn("publisher")]
  }

  get processes(): ReadonlyArray<Process> {
    return [...new Set([...this.publishers, ...this.subscribers])]
  }

  /** The first publishing process, which also makes the calls. */
  get publisher(): Process {
    return this.publishers[0] as Process
  }

  /** Connects the processes, and waits until the messages of all publishers reach all subscribers. */
  async connect(): Promise<void> {
    const { allPublish, nodes } = this.shape
    const secret = randomBytes(32).toString("hex")
    let address = await this.#startBroker()
    if (!allPublish) address = await ask(this.publisher, { order: "bePublisher", broker: address, secret })
    for (let index = 0; index < nodes; index++) {
      const host = this.subscribers[index % this.subscribers.length] as Process
      if (allPublish) address = await ask(host, { order: "beMember", address, index, secret })
      else await ask(host, { order: "beSubscriber", address, index, secret })
    }
    for (const [place, host] of this.publishers.entries()) {
      const port = await ask(host, { order: "acceptRequests", place })
      // A process that ends is reported by the next order to it.
      const socket = connect({ host: "127.0.0.1", port, noDelay: true }).on("error", () => {})
      this.#requests.push(socket)
      await once(socket, "connect")
    }
    for (const end = now() + timeout; now() < end; await setTimeout(allPublish ? 200 : 20)) {
      await askAll([...new Set(this.publishers)], { order: "probe" })
      if (!(await askAll(this.subscribers, { order: "isProbed" })).includes(false)) return
    }
    throw this.publisher.problem(`did not reach its subscribers within ${timeout / 1_000} s`)
  }

  /** Has the next messages published as fast as possible, `perTurn` of them in each turn of an event loop. */
  publish(count: number, perTurn: number): Promise<unknown> {
    const shares = this.publishers.map(() => 0)
    for (let told = 0; told < count; told++) (shares[this.#takeTurn()] as number)++
    return Promise.all(
      this.publishers.map((each, place) => ask(each, { order: "publish", count: shares[place] ?? 0, perTurn, place }))
    )
  }

  /** Sends a request, for which the next message is published. */
  request(): void {
    this.#requests[this.#takeTurn()]?.write("!")
  }

  /** Waits until all subscribers have received `total` messages since their start. */
  async receive(total = this.published): Promise<void> {
    await Promise.all(
      this.subscribers.map(async (subscriber) => {
        if (await subscriber.ask({ order: "received", total }, timeout)) return
        throw subscriber.problem(`did not receive ${total} messages within ${timeout / 1_000} s`)
      })
    )
  }

  async cpu(): Promise<Cpu> {
    const times = await askAll(this.processes, { order: "cpu" })
    const publisher = this.shape.allPublish ? 0 : (times[0] ?? 0)
    const broker = this.#broker === undefined ? 0 : cpuOf(this.#broker)
    return { publisher, subscribers: sum(times) - publisher, broker }
  }

  /** The number of writes to sockets so far, without those of the broker. They are only counted with users. */
  async writes(): Promise<number> {
    return this.shape.users === undefined ? 0 : sum(await askAll(this.processes, { order: "writes" }))
  }

  async kill(): Promise<void> {
    for (const socket of this.#requests) socket.destroy()
    await Promise.all([...this.processes, this.#broker].map(async (each) => each?.kill()))
  }

  /** Counts a message, and returns the index of the node that has to publish it. */
  #takeTurn(): number {
    return this.published++ % this.publishers.length
  }

  /** Returns the address of the broker, or an empty string if the subject has none. */
  async #startBroker(): Promise<string> {
    const { broker } = this.subject
    if (broker === undefined) return ""
    const port = await freePort()
    this.#broker = await broker.start(port)
    return `127.0.0.1:${port}`
  }
}
