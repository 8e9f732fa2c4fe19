/** Runs 3 to 20 nodes through generated reads, writes and faults, and looks for a read of an old value or a write that waits too long. */
import { assert, describe, it } from "@effect/vitest"
import { Address, Cluster, Discovery, Peer } from "@gc/core"
import { seeds } from "@gc/harness/size"
import type { TestNodes } from "@gc/testkit"
import { Context, Effect, Exit, Latch, Layer, Random, References, Scope, Stream } from "effect"
import {
  between,
  end,
  type Fixture,
  keys,
  longestWait,
  makeFixture,
  oneOf,
  pause,
  type Server,
  settling,
  slowestCommit
} from "./support/fixture.ts"

/** Starts a node that no other node lists, and whose discovery only answers once the latch opens. */
const startBehind = Effect.fnUntraced(function* ({ network, run, scope }: Fixture, answers: Latch.Latch) {
  const peers = [Peer.fromAddress(Address.make("memory", "a", 4370))]
  const looks = () => Stream.fromEffect(Effect.as(answers.await, { _tag: "Peers", source: "slow", peers } as const))
  const own = yield* Scope.fork(scope)
  const build = <A, E, R>(layer: Layer.Layer<A, E, R>) => run(Layer.buildWithScope(Layer.fresh(layer), own))
  const plugins = Layer.merge(network.layer("lost"), Layer.succeed(Discovery.Discovery, { name: "slow", looks }))
  const options = { cluster: "test", cookie: `hex:${"00".repeat(32)}`, node: "node@lost" }
  const services = yield* build(Layer.provide(Cluster.layer(options), plugins))
  const stop = run(Scope.close(own, Exit.void))
  yield* Scope.addFinalizer(scope, stop)
  const node: TestNodes.TestNode = {
    cluster: Context.get(services, Cluster.Cluster),
    build: (layer) => Effect.provideContext(build(layer), services),
    stop,
    kill: stop
  }
  return node
})

/** Replaces all servers but one with nodes that haven't opened the cache yet. */
const replaceOthers = Effect.fnUntraced(function* (fixture: Fixture, kept: Server) {
  if (kept.cache === undefined) yield* fixture.open(kept)
  const replace = Effect.fnUntraced(function* (server: Server) {
    yield* end(fixture, server, "stop")
    return yield* fixture.add(server.host, yield* fixture.start(server.host))
  })
  const others = yield* Effect.forEach(
    [...fixture.servers.values()].filter((each) => each !== kept),
    replace
  )
  yield* Effect.andThen(fixture.heal, fixture.pass(20_000))
  return others
})

/** A script joins, writes and leaves. */
const visit = Effect.fnUntraced(function* (fixture: Fixture) {
  const script = yield* fixture.add("script", yield* fixture.start("script"))
  yield* fixture.open(script)
  yield* Effect.replicateEffect(fixture.change(script, "answer"), 3)
  yield* fixture.pass(slowestCommit + longestWait)
  yield* end(fixture, script, "stop")
  yield* fixture.pass(400)
})

const reconnect = ({ run }: Fixture, one: Server, other: Server) =>
  run(Effect.eventually(one.node.cluster.connect(Peer.fromAddress(Address.make("memory", other.host, 4370)))))

/** Each fault happens to one server, and some also concern a second. `heal` follows. */
const faults: Record<string, (fixture: Fixture, one: Server, other: Server) => Effect.Effect<unknown, unknown>> = {
  busy: Effect.fnUntraced(function* (fixture, one) {
    for (let count = 0; count < 4; count++) yield* pause(fixture, one, fixture.work(yield* between(20, 1_500)))
  }),
  pause: Effect.fnUntraced(function* (fixture, one) {
    yield* fixture.change(one, "answer")
    yield* fixture.pass(yield* oneOf([0, 12, 312]))
    yield* pause(fixture, one, fixture.work(yield* oneOf([2_500, 4_000, 5_000, 12_000])))
    yield* fixture.change(one, "answer")
  }),
  "pause and a script": (fixture, one) => pause(fixture, one, Effect.andThen(fixture.pass(8_000), visit(fixture))),
  deploy: Effect.fnUntraced(function* (fixture, one) {
    yield* fixture.work(1_000, [one.host])
    yield* end(fixture, one, yield* oneOf(["kill", "stop"]))
    yield* fixture.work(yield* oneOf([0, 3_000]))
    yield* fixture.open(yield* fixture.add(one.host, yield* fixture.start(one.host)))
  }),
  "lost frames": Effect.fnUntraced(function* ({ network, work }, one, other) {
    yield* network.blackhole([one.host, other.host])
    yield* work(yield* between(100, 5_000), [one.host])
    yield* network.cut(one.host, other.host)
  }),
  "broken link": Effect.fnUntraced(function* ({ network, work }, one, other) {
    yield* network.blackhole([one.host, other.host])
    yield* work(yield* oneOf([5_000, 15_000]))
  }),
  // As behind a firewall that refuses connections, one end gives up long before the other.
  "a link that only one end has given up": Effect.fnUntraced(function* (fixture, one, other) {
    const { network, work } = fixture
    yield* network.blackhole([one.host, other.host])
    yield* one.node.cluster.disconnect(other.node.cluster.self.name)
    yield* work(5_000, [one.host])
    yield* network.heal
    yield* reconnect(fixture, one, other)
  }),
  // A server that has just paused doesn't vouch for anyone, but still reaches both ends.
  "a broken link beside busy servers": Effect.fnUntraced(function* (fixture, one, other) {
    const { network, servers, work } = fixture
    yield* network.blackhole([one.host, other.host])
    const isRefused = yield* Random.nextBoolean
    if (isRefused) yield* one.node.cluster.disconnect(other.node.cluster.self.name)
    const rest = [...servers.values()].filter((each) => each !== one && each !== other)
    const pauseAll = (meanwhile: Effect.Effect<unknown, unknown>) =>
      rest.reduce((inner, each) => pause(fixture, each, inner), meanwhile)
    const turn = yield* oneOf([600, 1_500, 2_500])
    for (let passed = 0; passed < 18_000; passed += turn)
      yield* Effect.andThen(pauseAll(work(turn, [one.host])), fixture.pass(60))
    if (isRefused) yield* Effect.andThen(network.heal, reconnect(fixture, one, other))
  }),
  "a refused link of the only node with a cache": Effect.fnUntraced(function* (fixture, one) {
    const [first, second] = yield* replaceOthers(fixture, one)
    yield* fixture.network.blackhole([one.host, first!.host])
    yield* first!.node.cluster.disconnect(one.node.cluster.self.name)
    if (yield* Random.nextBoolean) yield* one.node.cluster.disconnect(first!.node.cluster.self.name)
    yield* Effect.andThen(fixture.open(first!), fixture.work(25_000, [first!.host, one.host]))
    yield* Effect.andThen(fixture.network.heal, reconnect(fixture, first!, one))
    yield* fixture.open(second!)
  }),
  "slow link": Effect.fnUntraced(function* ({ network, pass, work }, one, other) {
    yield* network.latency({ latency: yield* between(500, 2_800) }, [one.host, other.host])
    yield* work(6_000)
    yield* network.blackhole([one.host, other.host])
    yield* work(3_000, [one.host])
    yield* network.latency({ latency: 5 }, [one.host, other.host])
    yield* pass(3_000)
  }),
  // The others lose the writer, which learns nothing of that from the one that it can't reach.
  "a writer that is declared down beside a broken or slow link": Effect.fnUntraced(function* (fixture, one, other) {
    const { network, pass, work } = fixture
    const link = [one.host, other.host] as const
    yield* (yield* Random.nextBoolean) ? network.blackhole(link) : network.latency({ latency: 2_800 }, link)
    yield* pause(fixture, one, work(yield* oneOf([8_000, 12_000])))
    yield* work(15_000, [one.host])
    yield* Effect.andThen(network.latency({ latency: 5 }, link), pass(3_000))
  }),
  "a writer that takes seconds to return from being down": Effect.fnUntraced(function* (fixture, one, other) {
    const { network, pass, work } = fixture
    yield* network.blackhole([one.host, other.host])
    yield* pause(fixture, one, work(8_000))
    const rest = [...fixture.servers.keys()].filter((host) => host !== one.host && host !== other.host)
    for (const host of rest) yield* network.latency({ latency: 600 }, [one.host, host])
    yield* pass(4_500)
    for (const host of rest) yield* network.latency({ latency: 5 }, [one.host, host])
    yield* work(15_000, [one.host])
  }),
  split: Effect.fnUntraced(function* (fixture, one) {
    fixture.state.isolated = one.host
    yield* fixture.network.partition([[one.host]])
    yield* fixture.work(yield* oneOf([5_000, 15_000]))
  }),
  // Nobody can know of the writes of a node that has ended in isolation, until its replacement joins.
  "death behind a split": Effect.fnUntraced(function* (fixture, one) {
    fixture.state.isolated = one.host
    yield* fixture.network.partition([[one.host]])
    yield* Effect.andThen(fixture.pass(25_000), fixture.work(3_000, [one.host]))
    yield* end(fixture, one, "kill")
    yield* fixture.pass(slowestCommit)
    yield* fixture.network.heal
    const replacement = yield* fixture.add(one.host, yield* fixture.start(one.host))
    yield* Effect.all([fixture.heal, fixture.pass(1_000), fixture.open(replacement)])
  }),
  "a newcomer that misses a node": Effect.fnUntraced(function* (fixture, one) {
    yield* fixture.network.blackhole(["new", one.host])
    const newcomer = yield* fixture.add("new", yield* fixture.start("new"))
    yield* fixture.open(newcomer)
    yield* fixture.work(8_000, ["new", "new", one.host])
    yield* Effect.andThen(fixture.heal, end(fixture, newcomer, "stop"))
  }),
  "a script that misses a node": Effect.fnUntraced(function* (fixture, one) {
    one.isRead = yield* Random.nextBoolean
    yield* fixture.network.blackhole(["script", one.host])
    yield* visit(fixture)
  }),
  "pause of the only node with a cache": Effect.fnUntraced(function* (fixture, one) {
    const [first, second] = yield* replaceOthers(fixture, one)
    const write = Effect.andThen(fixture.change(first!, "answer"), fixture.pass(slowestCommit + 100))
    yield* pause(fixture, one, Effect.all([fixture.open(first!), write, fixture.readOn(one), fixture.pass(200), write]))
    yield* fixture.open(second!)
  }),
  "broken link of the only node with a cache": Effect.fnUntraced(function* (fixture, one) {
    const [first, second] = yield* replaceOthers(fixture, one)
    yield* Effect.andThen(fixture.network.blackhole([one.host, first!.host]), fixture.open(first!))
    yield* Effect.andThen(fixture.work(10_000, [first!.host]), fixture.open(second!))
  }),
  "a discovery that doesn't answer": Effect.fnUntraced(function* (fixture) {
    const answers = Latch.makeUnsafe()
    const lost = yield* fixture.add("lost", yield* startBehind(fixture, answers))
    yield* fixture.open(lost)
    yield* fixture.work(yield* oneOf([5_000, 35_000]), ["a", "b", "c"])
    yield* Effect.all([answers.open, fixture.heal, end(fixture, lost, "stop")])
  })
}

const names = Object.keys(faults)

/** Each fault is first tried with each of these sizes in turn. From 17 nodes on, most pairs don't watch each other. */
const sizes = [3, 3, 3, 5, 20, 4, 9, 17]

const runFaults = Effect.fnUntraced(function* (seed: number) {
  const fixture = yield* makeFixture(seed, sizes[Math.floor(seed / names.length) % sizes.length]!)
  const { counts, pass, problems, run, servers, story, versions } = fixture
  for (const name of [names[seed % names.length]!, yield* oneOf(names)]) {
    yield* pass(yield* oneOf([1_500, 6_000]))
    const [one, other] = yield* Random.shuffle(servers.values())
    story.push(`${fixture.now()}: ${name} of ${one!.host}, with ${other!.host}`)
    yield* faults[name]!(fixture, one!, other!)
    yield* Effect.andThen(fixture.heal, pass(longestWait + slowestCommit))
  }
  yield* pass(settling)

  for (const { cache, host } of servers.values()) {
    if (cache === undefined) continue
    const served = yield* run(Effect.forEach(keys, (key) => Effect.eventually(cache.get(key)), { concurrency: 3 }))
    const stored = [...versions.values()]
    if (served.join() !== stored.join()) problems.push(`${host} serves ${served.join()} instead of ${stored.join()}`)
  }
  assert.deepStrictEqual(problems, [], story.join("; "))
  // A cache that never trusted its values would pass too.
  assert.isBelow(counts.lookups, 0.7 * counts.reads)
})

/** The seeds that try each fault once with each size from one index up to another. */
const rounds = (from: number, to: number): string => `${from * names.length}-${to * names.length - 1}`

describe("a cache under faults", () => {
  it.effect.each(seeds(`${rounds(0, 2)},${rounds(3, 4)}`, rounds(0, 2 * sizes.length)))(
    "answers no read with a value that a returned write has replaced (seed %i)",
    (seed) => runFaults(seed).pipe(Random.withSeed(seed), Effect.provideService(References.MinimumLogLevel, "None"))
  )
})
