/** The processes of a cluster: they load first, then start their nodes together, and always end. */
import { node } from "@gc/harness/Child"
import { freePorts } from "@gc/harness/ports"
import { Worker } from "@gc/harness/Worker"
import { homeOf } from "../builds.ts"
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
      node(program),
      { onFailure: fail, onReport },
      { env: { HOME: process.env["HOME"], NODE_COMPILE_CACHE: undefined }, name: `process of ${subject.name}` }
    )
    this.slots = slots
  }
}

export class ProcessGroup {
  readonly processes: ReadonlyArray<Process>
  readonly #failed: Promise<never>

  private constructor(processes: ReadonlyArray<Process>, failed: Promise<never>) {
    this.processes = processes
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
    let number = 0
    const processes = options.nodes.map((nodes) => {
      const slots = Array.from({ length: nodes }, () => ({ name: `n${number + 1}`, port: ports[number++] as number }))
      return new Process(options, slots, problem.reject)
    })
    const group = new ProcessGroup(processes, problem.promise)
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

  /** Starts all nodes, and returns whether each has seen all others within the timeout. */
  async form(timeout: number): Promise<boolean> {
    const { processes, slots } = this
    for (const each of processes) each.tell({ order: "start", nodes: each.slots, slots })
    const order = { order: "watch", up: slots.map(({ name }) => name) } as const
    return !(await this.#race(Promise.all(processes.map((each) => each.ask(order, timeout))))).includes(undefined)
  }

  async usage(processes: ReadonlyArray<Process>): Promise<ReadonlyArray<Usage>> {
    const answers = await this.#race(Promise.all(processes.map((each) => each.ask({ order: "usage" }, answerTimeout))))
    return answers.map((answer) => {
      if (answer === undefined) throw new Error('a process did not answer "usage"')
      return answer
    })
  }

  /** Waits, but fails when a process does. */
  async sleep(millis: number): Promise<void> {
    await this.#race(new Promise((resolve) => setTimeout(resolve, millis)))
  }

  #race<A>(promise: Promise<A>): Promise<A> {
    return Promise.race([this.#failed, promise])
  }
}
