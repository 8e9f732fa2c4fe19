import { assert, it } from "@effect/vitest"
import * as Topics from "@gc/core/Topics"
import { seeds } from "@gc/harness/size"
import { type Received, TopicLedger } from "@gc/harness/TopicLedger"
import { TestNodes } from "@gc/testkit"
import * as SeededEntropy from "@gc/testkit/unstable/SeededEntropy"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { on, pass, quietly } from "../support/topics.ts"

const hosts = ["a", "b", "c"] as const
type Host = (typeof hosts)[number]
const names = ["x", "y"]

interface Run {
  readonly name: string
  readonly node: TestNodes.TestNode
  readonly topics: Topics.Topics<number>
}

const seeded = (seed: number) => {
  const { bytes } = SeededEntropy.make(seed)
  /** Returns an integer from 0 to `max`. */
  const int = (max: number) => Buffer.from(bytes(4)).readUInt32BE() % (max + 1)
  return { int, bool: () => int(1) === 1, pick: <A>(list: ReadonlyArray<A>) => list[int(list.length - 1)]! }
}

/** Publishes and subscribes on real nodes through cuts, partitions, pauses, kills and deploys. Every fifth seed only has deploys. */
const run = Effect.fnUntraced(function* (seed: number) {
  const random = seeded(seed)
  const isQuiet = seed % 5 === 0
  const world = yield* TestNodes.make(hosts, { network: { seed, latency: "5 millis", jitter: "20 millis" } })
  const { network } = world
  const ledger = new TopicLedger()
  const runs = {} as { [H in Host]: Run }
  const subscriptions: Array<{ owner: Run; record: Received; fiber: Fiber.Fiber<void, unknown>; isOpen: boolean }> = []
  const open = Effect.fnUntraced(function* (host: Host, node: TestNodes.TestNode) {
    runs[host] = { name: node.cluster.self.name, node, topics: yield* on(node, Topics.make("t", Schema.Finite)) }
  })
  const publish = (owner: Run, topic: string) => owner.topics.publish(topic, ledger.publish(owner, topic))
  const subscribe = Effect.fnUntraced(function* (owner: Run) {
    const { onGap, onMessage, onReady, record } = ledger.subscribe(random.pick(names))
    const reading = Effect.flatMap(owner.topics.subscribe(record.topic), (events) => {
      onReady()
      return Stream.runForEach(events, (event) =>
        Effect.sync(() => (event._tag === "Gap" ? onGap(event.from) : onMessage(event.message)))
      )
    })
    const fiber = yield* Effect.forkScoped(Effect.scoped(reading), { startImmediately: true })
    subscriptions.push({ owner, record, fiber, isOpen: true })
  })
  const end = (chosen: typeof subscriptions) => {
    for (const subscription of chosen) subscription.isOpen = false
    return Fiber.interruptAll(chosen.map(({ fiber }) => fiber))
  }
  let paused: Host | undefined
  const mend = Effect.gen(function* () {
    if (paused !== undefined) yield* network.resume(paused)
    paused = undefined
    yield* network.heal
  })
  const replace = Effect.fnUntraced(function* (host: Host) {
    yield* end(subscriptions.filter(({ owner }) => owner === runs[host]))
    yield* mend
    yield* isQuiet || random.bool() ? runs[host].node.stop : runs[host].node.kill
    // Two runs that start in the same millisecond would have the same generation.
    yield* pass(20)
    const node = yield* world.start(host)
    if (isQuiet) yield* world.run(node.cluster.awaitMembers(hosts.length))
    yield* open(host, node)
    if (isQuiet) yield* pass(200)
  })
  const causeFault = (host: Host) => {
    const others = hosts.filter((each) => each !== host)
    const [other, dice] = [random.pick(others), random.int(19)]
    if (dice < 6) return network.cut(host, other)
    if (dice < 9) return network.partition([[host], others])
    if (dice < 11) return network.blackhole(random.bool() ? [host, other] : { from: host, to: other })
    if (dice < 13) return paused === undefined ? network.pause((paused = host)) : Effect.void
    return dice < 16 ? network.heal : pass(random.int(9_000))
  }

  for (const host of hosts) yield* open(host, world.nodes[host])
  yield* pass(200)
  for (let step = 0; step < 150; step++) {
    const host = random.pick(hosts.filter((each) => each !== paused))
    const dice = random.int(99)
    if (dice < 40) for (let count = 0; count < 4; count++) yield* publish(runs[host], random.pick(names))
    else if (dice < 52) yield* subscribe(runs[host])
    else if (dice < 60) yield* end(subscriptions.filter(({ isOpen }) => isOpen && random.int(3) === 0))
    else if (dice < 88) yield* pass(1 + random.int(30))
    else if (dice < 90) yield* replace(host)
    else if (!isQuiet) yield* causeFault(host)
  }
  yield* mend
  for (let count = 0; count < (isQuiet ? 1 : 8); count++) yield* pass(5_000)
  const calmFrom = ledger.published.length
  for (const host of hosts) for (const topic of names) yield* publish(runs[host], topic)
  for (let count = 0; count < 3; count++) yield* pass(200)

  for (const { node } of Object.values(runs)) assert.lengthOf(yield* node.cluster.members, hosts.length)
  for (const { isOpen, record } of subscriptions) {
    if (isOpen) assert.isDefined(record.readyAt, "every subscription is in place")
    if (isQuiet)
      assert.isEmpty(
        record.entries.filter((entry) => "gap" in entry),
        "a rolling deploy causes no gap"
      )
    const isComplete = (publisher: object) => isOpen && (isQuiet || Object.values<object>(runs).includes(publisher))
    assert.deepStrictEqual(ledger.check(record, isComplete, calmFrom), [])
  }
  assert.isNotEmpty(subscriptions.flatMap(({ record }) => record.entries))
}, quietly)

it.effect.each(seeds("1-30,930751"))(
  "topics deliver each message or report a gap on a network with faults, seed %i",
  (seed) => run(seed)
)
