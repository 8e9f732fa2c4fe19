/** The processes of a scenario, and the operations on them. None outlives the scenario. */
import { now } from "@gc/harness/clock"
import { defaultTimeout, Fleet } from "@gc/harness/Fleet"
import { HarnessError, peerOf, type Slot } from "@gc/harness/slots"
import type { AnswerTo } from "@gc/harness/Worker"
import * as Effect from "effect/Effect"
import * as Schedule from "effect/Schedule"
import type * as Scope from "effect/Scope"
import type { Answers, CallOrder, Configuration, Order, Source } from "../messages.ts"
import { type Pair, pairs, sees } from "./histories.ts"
import { NodeProcess, type Program } from "./nodeProcess.ts"

/** The time that each process has to leave at the end, in milliseconds. */
const leaveTimeout = 6_000

export class NodeFleet extends Fleet<NodeProcess> {
  /** The job of all nodes that join from now on. */
  job: Configuration["job"]
  /** The detector of all nodes that join from now on. */
  detector: Configuration["detector"]
  /** The nodes in the static list of all nodes that join from now on. Default: all. */
  listed: ReadonlyArray<Slot> = this.slots
  readonly #source: Source | undefined

  constructor(slots: ReadonlyArray<Slot>, source?: Source) {
    super(slots, leaveTimeout)
    this.#source = source
  }

  /** Starts processes and waits until they have loaded their modules, so that no measurement includes that. */
  readonly prepare = (
    slots: ReadonlyArray<Slot>,
    program: Program = "node"
  ): Effect.Effect<ReadonlyArray<NodeProcess>, HarnessError> =>
    this.load(slots, ({ prefix }, watcher) => new NodeProcess(program, prefix, watcher))

  /**
   * Makes a prepared process the node of a slot. With a `source`, of the fleet or given here, the node uses that alone. Otherwise it has
   * a static list of the others in `listed`, and peer exchange.
   */
  join(member: NodeProcess, slot: Slot, source = this.#source): void {
    this.joined.push(member)
    member.join({
      cluster: "processes",
      cookie: this.cookie,
      nodes: [{ name: slot.name, port: slot.port, ...(slot.everywhere !== true && { host: slot.host }) }],
      source: source ?? { by: "static", peers: this.listed.filter((each) => each !== slot).map(peerOf) },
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
      cookie: this.cookie,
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

  /** Sends an order to processes, and returns their answers. The answer is `undefined` where a process ends first. */
  #askAll<const O extends Order>(members: ReadonlyArray<NodeProcess>, order: O) {
    return Effect.suspend(() => {
      const answers: Array<AnswerTo<O, Answers> | undefined> = []
      for (const [index, member] of members.entries()) {
        void member.ask(order, defaultTimeout).then((answer) => {
          answers[index] = answer
          this.conditions.recheck()
        })
      }
      const answered = () => members.every(({ outcome }, index) => answers[index] ?? outcome)
      return Effect.as(this.expect(`answers to "${order.order}"`, answered), answers)
    })
  }
}

/** Makes a fleet that ends when the scope closes. */
export const makeFleet = (slots: ReadonlyArray<Slot>, source?: Source): Effect.Effect<NodeFleet, never, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.sync(() => new NodeFleet(slots, source)),
    ({ close }) => close
  )
