/** The processes of a cluster: they load first, then start their nodes together, and always end. */
import { node } from "@gc/harness/Child"
import { freePorts } from "@gc/harness/ports"
import { Worker } from "@gc/harness/Worker"
import { homeOf } from "../builds.ts"
import { now } from "../clock.ts"
import { compiled } from "./compiled.ts"
import type { Subject } from "./subjects.ts"
import type { Answers, Order, Report, Slot, Usage } from "./roles/role.ts"

/** The timeout until all processes have loaded, in milliseconds. It is enough for 50 processes on two busy CPUs. */
const loadTimeout = 120_000

/** The timeout for an immediate answer, in milliseconds. */
const answerTimeout = 20_000

export interface GroupOptions {
  readonly contestant: Subject
  /** The number of nodes in each process. */
  readonly nodes: ReadonlyArray<number>
  /** Whether processes run gc as published, from rivals/node_modules, instead of its sources. */
  readonly published: boolean
  readonly signal: AbortSignal
}

export class Process extends Worker<Order, Answers, Report> {
  readonly slots: ReadonlyArray<Slot>
  hasLoaded = false

  constructor(
    { contestant: subject, published }: GroupOptions,
    slots: ReadonlyArray<Slot>,
    fail: (error: Error) => void
  ) {
    const program = published ? compiled(subject.program, homeOf(subject)) : subject.program
    const onReport = (report: Report): void => {
      if (report.report === "failed") return fail(new Error(`${this.name} failed: ${report.message}`))
      for (const slot of this.slots) Object.assign(slot, report.identity !== undefined && { identity: report.identity })
      this.hasLoaded = true
    }
    super(
      node(program, ...(subject.args ?? [])),
      { onFailure: fail, onReport },
      { env: { HOME: process.env["HOME"], NODE_COMPILE_CACHE: undefined }, name: `process of ${subject.name}` }
    )
    this.slots = slots
  }
}

export class ProcessGroup {
  readonly processes: ReadonlyArray<Process>
  /** The time of the first start. */
  readonly spawnedAt: number
  readonly #failed: Promise<never>

  private constructor(processes: ReadonlyArray<Process>, spawnedAt: number, failed: Promise<never>) {
    this.processes = processes
    this.spawnedAt = spawnedAt
    this.#failed = failed
  }

  /** All nodes, in order. */
  get slots(): ReadonlyArray<Slot> {
    return this.processes.flatMap(({ slots }) => slots)
  }

  /** Starts processes, passes them to `use`, and ends them. */
  static async use<A>(options: GroupOptions, use: (group: ProcessGroup) => Promise<A>): Promise<A> {
    options.signal.throwIfAborted()
    const ports = await freePorts(options.nodes.reduce((sum, each) => sum + each, 0))
    const problem = Promise.withResolvers<never>()
    problem.promise.catch(() => {})
    const abort = (): void => problem.reject(options.signal.reason)
    options.signal.addEventListener("abort", abort)
    const spawnedAt = now()
    let number = 0
    const processes = options.nodes.map((nodes) => {
      const slots = Array.from({ length: nodes }, () => ({ name: `n${number + 1}`, port: ports[number++] as number }))
      return new Process(options, slots, problem.reject)
    })
    const group = new ProcessGroup(processes, spawnedAt, problem.promise)
    try {
      await group.#race(
        Promise.all(processes.map((each) => each.until("it loaded", () => each.hasLoaded, loadTimeout)))
      )
      return await group.#race(use(group))
    } finally {
      await Promise.all(processes.map((each) => each.kill()))
      options.signal.removeEventListener("abort", abort)
    }
  }

  /** Tells processes to start their nodes, and returns the time. */
  start(processes: ReadonlyArray<Process> = this.processes): number {
    const at = now()
    for (const each of processes) each.tell({ order: "start", nodes: each.slots, slots: this.slots })
    return at
  }

  /**
   * Waits until all nodes of `processes` see all of `up` and none of `gone`. Returns the time since when this holds, or `undefined` after
   * the timeout.
   */
  async sees(
    processes: ReadonlyArray<Process>,
    { up = [], gone = [] }: { readonly up?: ReadonlyArray<Process>; readonly gone?: ReadonlyArray<Process> },
    timeout: number
  ): Promise<number | undefined> {
    const names = (some: ReadonlyArray<Process>) => some.flatMap(({ slots }) => slots.map(({ name }) => name))
    const order = { order: "watch", up: names(up), gone: names(gone) } as const
    return this.#latest(processes.map((each) => each.ask(order, timeout)))
  }

  /** Waits until each process has received a number of messages since its start, and returns the time. */
  async receive(processes: ReadonlyArray<Process>, messages: (to: Process) => number, timeout: number) {
    return this.#latest(processes.map((each) => each.ask({ order: "received", messages: messages(each) }, timeout)))
  }

  async usage(processes: ReadonlyArray<Process>): Promise<ReadonlyArray<Usage>> {
    const answers = await this.#race(Promise.all(processes.map((each) => each.ask({ order: "usage" }, answerTimeout))))
    return answers.map((answer) => {
      if (answer === undefined) throw new Error('a process did not answer "usage"')
      return answer
    })
  }

  /** The CPU time of all processes since their start, in seconds. */
  async cpuSeconds(): Promise<number> {
    return (await this.usage(this.processes)).reduce((sum, { cpuMillis }) => sum + cpuMillis / 1_000, 0)
  }

  /** Returns the function that counts an event of gc in all processes, until now. */
  async events(): Promise<(event: string) => number> {
    const all = await this.#race(
      Promise.all(this.processes.map((each) => each.ask({ order: "events" }, answerTimeout)))
    )
    if (all.includes(undefined)) throw new Error('a process did not answer "events"')
    return (event) => all.reduce((sum, each) => sum + (each?.[event] ?? 0), 0)
  }

  /** Waits, but fails when a process does. */
  async sleep(millis: number): Promise<void> {
    await this.#race(new Promise((resolve) => setTimeout(resolve, millis)))
  }

  async #latest(answers: ReadonlyArray<Promise<Answers["watch"] | undefined>>): Promise<number | undefined> {
    const received = await this.#race(Promise.all(answers))
    return received.reduce<number | undefined>(
      (last, answer) => (last === undefined || answer === undefined ? undefined : Math.max(last, answer.at)),
      0
    )
  }

  #race<A>(promise: Promise<A>): Promise<A> {
    return Promise.race([this.#failed, promise])
  }
}
