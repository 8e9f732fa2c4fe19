/** The process of a runner, with everything that it has reported. */
import { node } from "@gc/harness/Child"
import { now } from "@gc/harness/clock"
import type { Watcher } from "@gc/harness/Fleet"
import { Worker } from "@gc/harness/Worker"
import { type Answers, incarnationOf, type Order, type Report, type Role } from "../messages.ts"

const program = new URL("../runner/runner.ts", import.meta.url)

/** The runner that answered last for a cart, and the time of its first answer. */
export interface Holder {
  readonly by: string
  readonly at: number
}

export class RunnerProcess extends Worker<Order, Answers, Report> {
  readonly #watcher: Watcher
  /** Its name in the journal. */
  incarnation = ""
  ready = false
  /** The runner that answered its last call, by cart. */
  readonly holders = new Map<string, Holder>()
  /** Its warnings and errors, each with the time of its arrival. */
  readonly logs: Array<string> = []
  /** The time at which it was killed or exited. */
  endedAt: number | undefined
  /** The spans in which SIGSTOP has held it. `to` is `Infinity` while one lasts. */
  readonly stops: Array<{ readonly from: number; to: number }> = []

  constructor(prefix: ReadonlyArray<string>, watcher: Watcher) {
    super([...prefix, ...node(program)], {
      onReport: (report) => {
        this.#onReport(report)
        watcher.onChange()
      },
      onFailure: ({ message }) => watcher.onFailure(message)
    })
    this.#watcher = watcher
    void this.ended.then(() => (this.endedAt ??= now()))
  }

  override signal(signal: NodeJS.Signals): void {
    const [at, stop] = [now(), this.stops.at(-1)]
    super.signal(signal)
    if (signal === "SIGKILL") this.endedAt ??= at
    if (signal === "SIGSTOP") this.stops.push({ from: at, to: Infinity })
    if (signal === "SIGCONT" && stop?.to === Infinity) stop.to = at
  }

  join(role: Role): void {
    this.name = role.name
    this.incarnation = incarnationOf(role.name, this.pid)
    this.tell({ order: "join", ...role })
  }

  #onReport(report: Report): void {
    switch (report.event) {
      case "ready":
        this.ready = true
        return
      case "answered":
        this.holders.set(report.cart, { by: report.by, at: report.at })
        return
      case "joined":
        return
      case "log":
        return void this.logs.push(`${Math.round(now())} ${this.incarnation}: ${report.message}`)
      case "failed":
        return this.#watcher.onFailure(`${this.name}: ${report.message}`)
    }
  }
}
