/** A process of a scenario, with everything that it has reported. */
import { node } from "@gc/harness/Child"
import { now } from "@gc/harness/clock"
import type { Watcher } from "@gc/harness/Fleet"
import { asReleased } from "@gc/harness/lastRelease"
import { Worker } from "@gc/harness/Worker"
import type { Answers, Configuration, Order, Report, Sighting, Usage } from "../messages.ts"
import type { Span } from "./spans.ts"

const nodeProgram = new URL("../node/node.ts", import.meta.url)

const commands = {
  node: node(nodeProgram),
  released: asReleased(node(nodeProgram)),
  bare: node(new URL("../node/bare.ts", import.meta.url))
}

/** The program of a process: a node, a node of the last release, or Effect without gc. */
export type Program = keyof typeof commands

/** A process that becomes one incarnation of a node. */
export class NodeProcess extends Worker<Order, Answers, Report> {
  readonly #watcher: Watcher
  readonly #histories = new Map<string, Array<Sighting>>()
  /** Whether SIGSTOP has interrupted the job here. */
  #isJobStopped = false
  /** The incarnation of the node. */
  instance = ""
  ready = false
  listeningAt: number | undefined
  /** The number of its nodes that listen. */
  listening = 0
  /** The words received on all channels, with their senders: `hello of n1@127.0.0.1`. */
  readonly heard = new Set<string>()
  /** The spans in which it ran the job. A stopped process does not run it. */
  readonly spans: Array<Span> = []
  /** The times when handlers started and when they were interrupted, by call. */
  readonly handlers = { began: new Map<string, number>(), interrupted: new Map<string, number>() }
  /** The usage at the last `NodeFleet.readUsage`. */
  usage: Usage | undefined

  constructor(program: Program, prefix: ReadonlyArray<string>, watcher: Watcher) {
    super([...prefix, ...commands[program]], {
      onReport: (report) => {
        this.#onReport(report)
        watcher.onChange()
      },
      onFailure: ({ message }) => watcher.onFailure(message)
    })
    this.#watcher = watcher
    void this.ended.then(() => this.#onJob(false, now()))
  }

  /** Sends the configuration. The process takes the name of its first node. */
  join(configuration: Configuration): void {
    this.name = configuration.nodes[0]?.name ?? this.name
    this.tell({ order: "join", ...configuration })
  }

  /** The events about an incarnation, in order. */
  history(subject: NodeProcess): ReadonlyArray<Sighting> {
    return this.#histories.get(subject.instance) ?? []
  }

  /** All events, by the instance that they are about. */
  get histories(): ReadonlyMap<string, ReadonlyArray<Sighting>> {
    return this.#histories
  }

  get runsJob(): boolean {
    return this.spans.at(-1)?.to === Infinity
  }

  override signal(signal: NodeJS.Signals): void {
    super.signal(signal)
    if (signal === "SIGCONT" && this.#isJobStopped) this.#onJob(true, now())
    if (signal === "SIGCONT") this.#isJobStopped = false
    if (signal === "SIGSTOP") this.#isJobStopped = this.runsJob
    if (signal === "SIGSTOP" || signal === "SIGKILL") this.#onJob(false, now())
  }

  #onJob(runs: boolean, at: number): void {
    const last = this.spans.at(-1)
    if (runs) this.spans.push({ from: at, to: Infinity })
    else if (last?.to === Infinity) this.spans[this.spans.length - 1] = { from: last.from, to: at }
  }

  #onReport(report: Report): void {
    switch (report.event) {
      case "ready":
        this.ready = true
        return
      case "listening":
        this.instance = report.instance
        this.listeningAt = report.at
        this.listening++
        return
      case "seen": {
        const history = this.#histories.get(report.peerInstance)
        if (history === undefined) this.#histories.set(report.peerInstance, [report])
        else history.push(report)
        return
      }
      case "heard":
        this.heard.add(`${report.word} of ${report.peer}`)
        return
      case "job":
        return this.#onJob(report.runs, report.at)
      case "handler":
        this.handlers[report.interrupted ? "interrupted" : "began"].set(report.call, report.at)
        return
      case "log":
        return
      case "failed":
        return this.#watcher.onFailure(`${this.name}: ${report.message}`)
    }
  }
}
