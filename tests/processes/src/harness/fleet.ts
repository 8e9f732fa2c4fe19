/** The processes of a scenario, and the operations on them. None outlives the scenario. */
import { Conditions } from "@gc/harness/Conditions"
import type { AnswerTo } from "@gc/harness/Worker"
import * as Effect from "effect/Effect"
import * as Schedule from "effect/Schedule"
import type * as Scope from "effect/Scope"
import { randomBytes } from "node:crypto"
import { now } from "../clock.ts"
import type { Answers, CallOrder, Configuration, Order, Source } from "../messages.ts"
import { type Pair, pairs, sees } from "./histories.ts"
import { NodeProcess, type Program } from "./nodeProcess.ts"
import { HarnessError, type Slot } from "./slots.ts"

/** The time that each process has to leave at the end, in milliseconds. */
const leaveTimeout = 6_000

/** The default timeout for starts and answers, in milliseconds. It is generous, since no measurement depends on it. */
const defaultTimeout = 180_000

export class Fleet {
  readonly slots: ReadonlyArray<Slot>
  /** All processes that became nodes, in the order in which they joined. */
  readonly joined: Array<NodeProcess> = []
  /** Failures of processes that no scenario expects. */
  readonly problems: Array<string> = []
  /** The job of all nodes that join from now on. */
  job: Configuration["job"]
  /** The detector of all nodes that join from now on. */
  detector: Configuration["detector"]
  readonly #source: Source | undefined
  readonly #cookie = `hex:${randomBytes(32).toString("hex")}`
  readonly #running = new Set<NodeProcess>()
  readonly #conditions = new Conditions()

  constructor(slots: ReadonlyArray<Slot>, source?: Source) {
    this.slots = slots
    this.#source = source
  }

  /** The current nodes, in the order of the slots. */
  get live(): ReadonlyArray<NodeProcess> {
    return this.slots.flatMap(({ name }) => this.joined.findLast((each) => each.name === name && !each.isEnding) ?? [])
  }

  /** Starts a process, which then waits for its configuration. */
  spawn(slot: Slot, program: Program = "node"): NodeProcess {
    const spawned: NodeProcess = new NodeProcess(program, slot.prefix, {
      onChange: () => this.#conditions.recheck(),
      onFailure: (problem) => {
        this.problems.push(problem)
        this.#conditions.recheck()
      }
    })
    this.#running.add(spawned)
    void spawned.ended.then(() => this.#running.delete(spawned))
    return spawned
  }

  /** Starts processes and waits until they have loaded their modules, so that no measurement includes that. */
  readonly prepare = (
    slots: ReadonlyArray<Slot>,
    program?: Program
  ): Effect.Effect<ReadonlyArray<NodeProcess>, HarnessError> =>
    Effect.gen({ self: this }, function* () {
      const spawned = slots.map((slot) => this.spawn(slot, program))
      yield* this.expect("processes to load", () => spawned.every(({ ready }) => ready))
      return spawned
    })

  /**
   * Makes a prepared process the node of a slot. With a `source`, of the fleet or given here, the node uses that alone. Otherwise it has
   * a static list of all others, and peer exchange.
   */
  join(member: NodeProcess, slot: Slot, source = this.#source): void {
    this.joined.push(member)
    member.join({
      cluster: "processes",
      cookie: this.#cookie,
      nodes: [{ name: slot.name, port: slot.port, ...(slot.everywhere !== true && { host: slot.host }) }],
      source: source ?? { by: "static", peers: this.slots.filter((each) => each !== slot).map(peerOf) },
      peerExchange: source === undefined,
      events: true,
      ...(this.detector !== undefined && { detector: this.detector }),
      ...(this.job !== undefined && { job: this.job })
    })
  }

  /** Runs several nodes in a prepared process. They report no events, and know only `peers`. */
  joinCrowd(member: NodeProcess, nodes: ReadonlyArray<Slot>, peers: ReadonlyArray<string>): void {
    member.join({
      cluster: "processes",
      cookie: this.#cookie,
      nodes: nodes.map(({ host, name, port }) => ({ name, host, port })),
      source: { by: "static", peers },
      peerExchange: false,
      events: false
    })
  }

  /** Starts the nodes of these slots at the same moment, and returns it. */
  readonly startAt = (slots: ReadonlyArray<Slot>, program?: Program): Effect.Effect<number, HarnessError> =>
    Effect.gen({ self: this }, function* () {
      const spawned = yield* this.prepare(slots, program)
      const at = now()
      for (const [index, member] of spawned.entries()) this.join(member, slots[index] as Slot)
      return at
    })

  /** Starts the nodes of all slots at the same moment, and returns it. */
  readonly start: Effect.Effect<number, HarnessError> = Effect.suspend(() => this.startAt(this.slots))

  /** Waits until all live nodes see each other as alive. */
  readonly mesh: Effect.Effect<void, HarnessError> = Effect.suspend(() =>
    this.expect("a full mesh", () => {
      const { live } = this
      return live.every((observer) => observer.listeningAt !== undefined && live.every((each) => sees(observer, each)))
    })
  )

  /** Starts all nodes, and waits for the full mesh. */
  readonly form: Effect.Effect<void, HarnessError> = Effect.suspend(() => Effect.andThen(this.start, this.mesh))

  /** Sends SIGKILL, and returns the time. */
  readonly kill = (victim: NodeProcess): Effect.Effect<number> => this.#signal(victim, "SIGKILL")

  /** Sends SIGTERM, at which the node leaves, and returns the time. */
  readonly terminate = (victim: NodeProcess): Effect.Effect<number> => this.#signal(victim, "SIGTERM")

  /** Sends SIGSTOP, and returns the time. */
  readonly freeze = (victim: NodeProcess): Effect.Effect<number> => this.#signal(victim, "SIGSTOP")

  /** Sends SIGCONT, and returns the time. */
  readonly thaw = (victim: NodeProcess): Effect.Effect<number> => this.#signal(victim, "SIGCONT")

  /** Blocks the event loop of a process, and waits until it runs again. */
  readonly block = (victim: NodeProcess, millis: number): Effect.Effect<void, HarnessError> =>
    Effect.asVoid(this.#askAll([victim], { order: "block", millis }))

  /** Pings all live nodes, and returns the latency of each in milliseconds. */
  readonly ping: Effect.Effect<ReadonlyArray<number>, HarnessError> = Effect.suspend(() => {
    const at = now()
    return Effect.map(this.#askAll(this.live, { order: "ping" }), (answers) =>
      answers.flatMap((answer) => (answer === undefined ? [] : answer.at - at))
    )
  })

  /** Waits until the live nodes have reported everything that has happened so far. */
  readonly flush: Effect.Effect<void, HarnessError> = Effect.suspend(() => Effect.asVoid(this.ping))

  /** Updates the `usage` of processes. */
  readonly readUsage = (members: ReadonlyArray<NodeProcess>): Effect.Effect<void, HarnessError> =>
    Effect.map(this.#askAll(members, { order: "usage" }), (answers) => {
      for (const [index, member] of members.entries()) member.usage = answers[index]
    })

  /** Opens more channels at all live nodes. */
  readonly openChannels = (channels: number): Effect.Effect<void, HarnessError> =>
    Effect.suspend(() => Effect.asVoid(this.#askAll(this.live, { order: "openChannels", channels })))

  /** Broadcasts a word on each of the channels that were opened last, and waits until all other nodes have received it. */
  readonly broadcast = (word: string, senders = this.live): Effect.Effect<void, HarnessError> => {
    const heard = ({ observer, subject }: Pair) => observer.heard.has(`${word} of ${subject.name}`)
    return Effect.andThen(
      this.#askAll(senders, { order: "broadcast", word }),
      this.expect(`"${word}" at all nodes`, () => pairs(this.live, senders).every(heard))
    )
  }

  /** Waits until a node knows exactly these hosts as the addresses of a member. */
  readonly expectHosts = (
    { observer, subject }: Pair,
    hosts: ReadonlyArray<string>
  ): Effect.Effect<void, HarnessError> => {
    const hostsOf = (addresses: ReadonlyArray<string> = []) => addresses.map((each) => new URL(each).hostname)
    return this.#askAll([observer], { order: "addresses" }).pipe(
      Effect.repeat({
        until: ([addresses]) => hostsOf(addresses?.[subject.name]).toSorted().join() === hosts.toSorted().join(),
        schedule: Schedule.spaced(50)
      }),
      Effect.timeoutOrElse({
        duration: defaultTimeout,
        orElse: () =>
          Effect.fail(new HarnessError({ what: `${observer.name} did not learn the addresses of ${subject.name}` }))
      }),
      Effect.asVoid
    )
  }

  /** Sends an order about calls to processes, and returns their answers. */
  readonly calls = <const O extends CallOrder>(members: ReadonlyArray<NodeProcess>, order: O) =>
    this.#askAll(members, order)

  /** Waits until a condition holds, and returns whether it did within `timeout` milliseconds. */
  readonly waitUntil = (holds: () => boolean, timeout: number): Effect.Effect<boolean> =>
    Effect.promise((signal) => this.#conditions.until(() => holds() || undefined, signal)).pipe(
      Effect.timeoutOrElse({ duration: timeout, orElse: () => Effect.succeed(false) })
    )

  /** Waits until a condition holds. Fails after the timeout, and when a process fails. */
  readonly expect = (what: string, holds: () => boolean, timeout = defaultTimeout): Effect.Effect<void, HarnessError> =>
    Effect.flatMap(
      this.waitUntil(() => this.problems.length > 0 || holds(), timeout),
      (held) => {
        if (this.problems.length > 0) return Effect.fail(new HarnessError({ what: this.problems.join("; ") }))
        if (held) return Effect.void
        return Effect.fail(new HarnessError({ what: `timed out after ${timeout / 1_000} s waiting for ${what}` }))
      }
    )

  /** Lets all processes leave, kills those that do not, and waits for their ends. */
  readonly end: Effect.Effect<void> = Effect.promise(() =>
    Promise.all([...this.#running].map((member) => member.leave(leaveTimeout)))
  )

  /** Sends an order to processes, and returns their answers. The answer is `undefined` where a process ends first. */
  #askAll<const O extends Order>(members: ReadonlyArray<NodeProcess>, order: O) {
    return Effect.suspend(() => {
      const answers: Array<AnswerTo<O, Answers> | undefined> = []
      for (const [index, member] of members.entries()) {
        void member.ask(order, defaultTimeout).then((answer) => {
          answers[index] = answer
          this.#conditions.recheck()
        })
      }
      const answered = () => members.every(({ outcome }, index) => answers[index] ?? outcome)
      return Effect.as(this.expect(`answers to "${order.order}"`, answered), answers)
    })
  }

  #signal(victim: NodeProcess, signal: NodeJS.Signals): Effect.Effect<number> {
    return Effect.sync(() => {
      const at = now()
      victim.signal(signal)
      return at
    })
  }
}

/** A slot as an entry of a static list. */
export const peerOf = ({ host, name, port }: Slot): string => `${name.split("@", 1)[0]}@${host}:${port}`

/** Makes a fleet that ends when the scope closes. */
export const makeFleet = (slots: ReadonlyArray<Slot>, source?: Source): Effect.Effect<Fleet, never, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.sync(() => new Fleet(slots, source)),
    ({ end }) => end
  )
