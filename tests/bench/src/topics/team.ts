/** The processes of one subject: a publisher, two subscribers, and the broker if it has one. */
import { type Child, node } from "@gc/harness/Child"
import { freePort } from "@gc/harness/ports"
import { sum } from "@gc/harness/statistics"
import { Worker } from "@gc/harness/Worker"
import { randomBytes } from "node:crypto"
import { setTimeout } from "node:timers/promises"
import { hooksOf } from "../builds.ts"
import { now } from "../clock.ts"
import { ask, askAll } from "../cluster/workers.ts"
import type { Answers, Order } from "../roles/topics/program.ts"
import { cpuOf, startBroker, untilReady } from "./brokers.ts"
import type { Subject } from "./subjects.ts"

type Process = Worker<Order, Answers>

/** CPU times in microseconds. */
export type Cpu = Readonly<Record<"publisher" | "subscribers" | "broker", number>>

const program = new URL("../roles/topics/program.ts", import.meta.url)

/** The time within which a message has to arrive, in milliseconds. */
const timeout = 60_000

export class Team {
  readonly subject: Subject
  readonly publisher: Process
  readonly subscribers: ReadonlyArray<Process>
  /** The number of messages that the publisher has been told to publish. */
  published = 0
  #broker: Child | undefined

  constructor(subject: Subject, isPublished: boolean) {
    const [command = "", ...args] = node(program, subject.client)
    const hooks = isPublished ? ["--import", hooksOf(subject)] : []
    const spawn = (role: string): Process =>
      new Worker([command, ...hooks, ...args], {}, { name: `${role} of ${subject.name}` })
    this.subject = subject
    this.publisher = spawn("publisher")
    this.subscribers = [spawn("first subscriber"), spawn("second subscriber")]
  }

  get processes(): ReadonlyArray<Process> {
    return [this.publisher, ...this.subscribers]
  }

  /** Connects the processes, and waits until messages reach both subscribers. */
  async connect(): Promise<void> {
    const secret = randomBytes(32).toString("hex")
    const address = await ask(this.publisher, { order: "bePublisher", broker: await this.#startBroker(), secret })
    for (const [index, subscriber] of this.subscribers.entries()) {
      const name = `subscriber-${index + 1}`
      await ask(subscriber, { order: "beSubscriber", address, answersCalls: index === 0, name, secret })
    }
    for (const end = now() + timeout; now() < end; await setTimeout(20)) {
      await ask(this.publisher, { order: "probe" })
      if (!(await askAll(this.subscribers, { order: "isProbed" })).includes(false)) return
    }
    throw this.publisher.problem(`did not reach its subscribers within ${timeout / 1_000} s`)
  }

  /** Waits until both subscribers have received `total` messages since their start. */
  async receive(total = this.published): Promise<void> {
    await Promise.all(
      this.subscribers.map(async (subscriber) => {
        if (await subscriber.ask({ order: "received", total }, timeout)) return
        throw subscriber.problem(`did not receive ${total} messages within ${timeout / 1_000} s`)
      })
    )
  }

  async cpu(): Promise<Cpu> {
    const [publisher = 0, ...subscribers] = await askAll(this.processes, { order: "cpu" })
    return { publisher, subscribers: sum(subscribers), broker: this.#broker === undefined ? 0 : cpuOf(this.#broker) }
  }

  async kill(): Promise<void> {
    await Promise.all([...this.processes, this.#broker].map(async (each) => each?.kill()))
  }

  /** Returns the address of the broker, or an empty string if the subject has none. */
  async #startBroker(): Promise<string> {
    const { broker } = this.subject
    if (broker === undefined) return ""
    const port = await freePort()
    this.#broker = startBroker(broker, port)
    await untilReady(this.#broker, broker)
    return `127.0.0.1:${port}`
  }
}
