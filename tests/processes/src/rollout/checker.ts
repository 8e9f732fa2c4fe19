/** Judges the history of a rollout. A rollout has no faults, so nothing is excused. */
import { TopicLedger } from "@gc/harness/TopicLedger"
import { Broadcasts, requiredBroadcasts } from "./broadcasts.ts"
import { Errands, requiredErrands } from "./errands.ts"
import { type Api, apis, type Build, directions, type Fact, type Id, runInterval, type Work } from "./history.ts"

export interface Process {
  readonly id: Id
  readonly name: string
  readonly api: Api
  readonly build: Build
  state: "running" | "leaving" | "ended"
  isCandidate: boolean
  isQuiet: boolean
  hasFiltered: boolean
  /** The peers that it has seen come, and not go. */
  readonly members: Set<Id>
  /** Its copy of the presence. */
  readonly entries: Map<Id, number>
  /** The number in its own entry. */
  announced: number
  /** How much of each kind of work it has begun. */
  readonly begun: Record<Work, number>
  /** Its calls that have no outcome yet. */
  readonly openCalls: Set<number>
  /** Its calls for which a handler has run. */
  readonly servedCalls: Set<number>
  /** The ledger's number for each of its messages. */
  readonly messages: Map<number, number>
  /** The publishers from which it has received a message. */
  readonly heard: Set<Id>
  subscription?: ReturnType<TopicLedger["subscribe"]>
  /** The publishers that had ended when it was told to leave. All their messages are due. */
  outlived?: ReadonlySet<object>
}

interface Run {
  readonly by: Process
  readonly due: number
  hasEnded: boolean
}

/** The counts that have to be above 0. */
const required = [
  ...["calls", "messages", "updates of entries", "handovers"].flatMap((what) =>
    apis.flatMap((api) => directions.map((direction) => `${api}: ${what} from ${direction}`))
  ),
  ...["old", "new"].map((build) => `calls that ${build} nodes finished while leaving`),
  ...directions.map((direction) => `handovers of the job from ${direction}`),
  ...requiredBroadcasts,
  ...requiredErrands
]

export class Checker {
  readonly processes = new Map<Id, Process>()
  /** The latest run of the schedule of each API. */
  readonly runs = new Map<Api, Run>()
  /** The violations so far. `verdict` adds those that only the whole history shows. */
  readonly violations: Array<string> = []
  readonly errands = new Errands((what, amount) => this.#count(what, amount))
  readonly broadcasts = new Broadcasts((what) => this.#count(what))
  readonly #counts = new Map(["calls", "messages", "gaps", "runs", "downs"].map((what) => [what, 0]))
  readonly #ledger = new TopicLedger()
  /** The process that started the job last, and whether it is still running it. */
  #job: { readonly leader: Process; isRunning: boolean } | undefined

  get hasLeader(): boolean {
    return this.#job?.isRunning === true
  }

  get live(): ReadonlyArray<Process> {
    return [...this.processes.values()].filter(({ state }) => state !== "ended")
  }

  /** What is missing before all live processes are candidates, and have exactly each other as members and in the presence. */
  get unsettled(): ReadonlyArray<string> {
    const { live } = this
    const ids = live.map(({ id }) => id)
    const differences = (by: Id, what: string, known: ReadonlyArray<Id>) => [
      ...ids.filter((id) => id !== by && !known.includes(id)).map((id) => `${by} lacks the ${what} ${id}`),
      ...known.filter((id) => !ids.includes(id)).map((id) => `${by} still has the ${what} ${id}`)
    ]
    return live.flatMap(({ entries, id, isCandidate, members }) => [
      ...(isCandidate ? [] : [`${id} is no candidate`]),
      ...differences(id, "member", [...members]),
      ...differences(id, "entry of", [...entries.keys()])
    ])
  }

  /** The required counts that are still 0. */
  get tooLittle(): ReadonlyArray<string> {
    return required.filter((what) => !this.#counts.has(what)).map((what) => `too little: no ${what}`)
  }

  /** The entries of the presence that are older than their owner's. There are none soon after the traffic has stopped. */
  get staleEntries(): ReadonlyArray<string> {
    return this.live.flatMap(({ entries, id }) =>
      [...entries]
        .filter(([owner, n]) => n !== this.#process(owner).announced)
        .map(([owner]) => `${id} has an old entry of ${owner}`)
    )
  }

  /** The subscriptions that have broken a guarantee, if everything that has been published has had time to arrive. */
  get brokenSubscriptions(): ReadonlyArray<string> {
    return [...this.processes.values()].flatMap(({ id, outlived, subscription }) =>
      subscription === undefined
        ? []
        : this.#ledger
            .check(subscription.record, (publisher) => outlived?.has(publisher) ?? true, Infinity)
            .map((problem) => `topics: at ${id}, ${problem}`)
    )
  }

  read(fact: Fact): void {
    if (fact.is === "started") return this.#start(fact)
    const self = this.#process(fact.by)
    switch (fact.is) {
      case "terminated":
        self.state = "leaving"
        self.outlived = new Set([...this.processes.values()].filter(({ state }) => state === "ended"))
        return
      case "ended":
        this.#check(self.state === "leaving" && fact.how === "exit code 0", `process: ${self.id} ended: ${fact.how}`)
        self.state = "ended"
        return
      case "seen": {
        const { event, peer } = fact
        const isRight = event === "up" || (event === "left" && this.#process(peer).state !== "running")
        this.#check(isRight, `members: ${self.id} saw ${event} of ${peer}`)
        if (event === "down") this.#count("downs")
        return void (event === "up" ? self.members.add(peer) : self.members.delete(peer))
      }
      case "calling":
        return void self.openCalls.add(fact.n)
      case "serving":
        return void self.begun[fact.what]++
      case "served": {
        const caller = this.#process(fact.caller)
        this.#check(!caller.servedCalls.has(fact.n), `calls: call ${fact.n} of ${caller.id} ran twice`)
        caller.servedCalls.add(fact.n)
        if (self.state === "leaving" && caller !== self) {
          this.#count(`calls that ${self.build} nodes finished while leaving`)
        }
        return this.#countBetween("calls", caller, self)
      }
      case "answered": {
        const isRight = fact.answer === fact.n && self.servedCalls.has(fact.n)
        this.#check(isRight, `calls: call ${fact.n} of ${self.id} got the answer of another`)
        self.openCalls.delete(fact.n)
        return this.#count("calls")
      }
      case "failed":
        self.openCalls.delete(fact.n)
        return this.#check(false, `calls: call ${fact.n} of ${self.id} failed with ${fact.error}`)
      case "subscribed":
        self.subscription = this.#ledger.subscribe(fact.topic)
        return self.subscription.onReady()
      case "publishing":
        return void self.messages.set(fact.n, this.#ledger.publish(self, fact.topic))
      case "received": {
        const publisher = this.#process(fact.from)
        const message = publisher.messages.get(fact.n)
        if (message === undefined) return this.#check(false, `topics: ${self.id} received what nobody published`)
        self.subscription?.onMessage(message)
        self.heard.add(publisher.id)
        this.#count("messages")
        return this.#countBetween("messages", publisher, self)
      }
      case "gap":
        self.subscription?.onGap(fact.node)
        return this.#count("gaps")
      case "filtered":
        self.hasFiltered = true
        return
      case "quiet":
        self.isQuiet = true
        return
      case "announcing":
        self.announced = fact.n
        return
      case "entry":
        return this.#onEntry(self, this.#process(fact.owner), fact.n)
      case "candidate":
        self.isCandidate = true
        return
      case "running":
        return this.#onRun(self, fact.due)
      case "leading":
        return this.#onLeading(self, fact.isLeading)
      case "broadcasting":
      case "heard": {
        const violation = this.broadcasts.read(self, this.#process(fact.from), fact)
        if (violation !== undefined) this.violations.push(violation)
        return
      }
      case "asking":
      case "handled":
      case "returned":
      case "changed": {
        const violation = this.errands.read(self, fact)
        if (violation !== undefined) this.violations.push(violation)
        return
      }
      case "ran": {
        const run = this.runs.get(self.api)
        if (run?.by === self) run.hasEnded = true
      }
    }
  }

  /** Judges the history as a whole. Call it after the last fact. */
  verdict(): { readonly counts: Readonly<Record<string, number>>; readonly violations: ReadonlyArray<string> } {
    const unanswered = [...this.processes.values()].flatMap(({ id, openCalls }) =>
      [...openCalls].map((n) => `calls: call ${n} of ${id} never ended`)
    )
    return {
      counts: { processes: this.processes.size, ...Object.fromEntries(this.#counts) },
      violations: [
        ...this.violations,
        ...unanswered,
        ...this.errands.unfinished,
        ...this.broadcasts.unheard,
        ...this.unsettled,
        ...this.staleEntries,
        ...this.brokenSubscriptions,
        ...this.tooLittle
      ]
    }
  }

  #start({ api, build, by: id, name }: Extract<Fact, { is: "started" }>): void {
    this.processes.set(id, {
      id,
      name,
      api,
      build,
      state: "running",
      isCandidate: false,
      isQuiet: false,
      hasFiltered: false,
      members: new Set(),
      entries: new Map(),
      announced: 0,
      begun: { calls: 0, streams: 0, workflows: 0 },
      openCalls: new Set(),
      servedCalls: new Set(),
      messages: new Map(),
      heard: new Set()
    })
  }

  #onEntry(self: Process, owner: Process, n: number | undefined): void {
    if (n === undefined) {
      // A node that leaves loses the entries of all the others.
      const isLeaving = owner.state !== "running" || self.state !== "running"
      this.#check(isLeaving, `presence: ${self.id} lost the entry of ${owner.id}`)
      return void self.entries.delete(owner.id)
    }
    const before = self.entries.get(owner.id)
    const isRight = n >= (before ?? 0) && n <= owner.announced
    this.#check(isRight, `presence: ${self.id} got the wrong value ${n} of ${owner.id}`)
    self.entries.set(owner.id, n)
    if (before !== undefined && n > before) this.#countBetween("updates of entries", owner, self)
  }

  #onRun(by: Process, due: number): void {
    const last = this.runs.get(by.api)
    this.runs.set(by.api, { by, due, hasEnded: false })
    this.#count("runs")
    if (last === undefined) return
    this.#check(due > last.due, `schedule: ${by.id} repeated the run ${due}`)
    this.#check(due <= last.due + runInterval, `schedule: ${by.id} skipped the run ${last.due + runInterval}`)
    this.#check(last.hasEnded, `schedule: ${by.id} started a run before ${last.by.id} had finished one`)
    if (last.by !== by) this.#count("handovers")
    this.#countBetween("handovers", last.by, by)
  }

  #onLeading(self: Process, isLeading: boolean): void {
    const last = this.#job
    if (!isLeading) {
      this.#check(self.state === "leaving", `job: ${self.id} stopped it without leaving`)
      if (last?.leader === self) last.isRunning = false
      return
    }
    this.#job = { leader: self, isRunning: true }
    if (last === undefined) return
    this.#check(!last.isRunning, `job: ${self.id} started it before ${last.leader.id} had stopped`)
    if (last.leader.build !== self.build) this.#count(`handovers of the job from ${last.leader.build} to ${self.build}`)
  }

  #process(id: Id): Process {
    const process = this.processes.get(id)
    if (process === undefined) throw new Error(`the history names ${id}, which has not started`)
    return process
  }

  #check(holds: boolean, violation: string): void {
    if (!holds) this.violations.push(violation)
  }

  #count(what: string, amount = 1): void {
    this.#counts.set(what, (this.#counts.get(what) ?? 0) + amount)
  }

  #countBetween(what: string, from: Process, to: Process): void {
    if (from.build !== to.build) this.#count(`${to.api}: ${what} from ${from.build} to ${to.build}`)
  }
}
