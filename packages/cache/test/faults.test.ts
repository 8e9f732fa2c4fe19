/**
 * Runs a few nodes through generated reads, writes and faults, against a database that commits a write whatever becomes of its
 * client. Every read is judged against the writes that had returned before it began. `maxAge` is a day, so that it can't hide a mistake.
 */
import { assert, describe, it } from "@effect/vitest"
import * as ClusterCache from "@gc/cache"
import { Address, Cluster, Discovery, Peer } from "@gc/core"
import { TestNodes } from "@gc/testkit"
import { Clock, Context, Effect, Exit, Fiber, Latch, Layer, Random, References, Scope, Stream } from "effect"
import { TestClock } from "effect/testing"

const keys = ["drinks/tea", "drinks/milk", "cake"]

/** The longest times of a lookup, a commit and the wait of a write, and the time after which a late commit has to show, in milliseconds. */
const [slowestLookup, slowestCommit, longestWait, settling] = [1_000, 2_000, 4_000, 8_000]

const between = (low: number, high: number) => Random.nextIntBetween(low, high)
const oneOf = <const A>(some: ReadonlyArray<A>) => Effect.map(between(0, some.length - 1), (index) => some[index]!)

interface Server {
  readonly host: string
  readonly node: TestNodes.TestNode
  /** Runs a fiber on the node's clock, so that it stands still while the node is paused, and once it has been killed. */
  readonly fork: (effect: Effect.Effect<unknown, unknown>) => Effect.Effect<unknown>
  cache: ClusterCache.ClusterCache<string, number, string> | undefined
  /** For each key, the oldest version with which it may answer a read that begins now. */
  readonly oldest: Map<string, number>
  isPaused: boolean
  isRead: boolean
  pauses: number
}

const makeFixture = Effect.fnUntraced(function* (seed: number) {
  const net = yield* TestNodes.make(["a", "b", "c"], {
    network: { seed, latency: "5 millis", jitter: "20 millis" },
    cluster: { drainTimeout: "100 millis" }
  })
  for (const host of ["new", "script", "lost"]) net.network.transport(host)
  const clock = yield* Clock.Clock
  const scope = yield* Effect.scope
  const now = () => clock.currentTimeMillisUnsafe()
  const versions = new Map(keys.map((key) => [key, 0]))
  const returned = new Map(versions)
  const servers = new Map<string, Server>()
  const problems: Array<string> = []
  const story: Array<string> = []
  const counts = { reads: 0, lookups: 0 }
  const state = { isolated: undefined as string | undefined }

  const lookupOf = (server: Server) => {
    const running = new Map<string, number>()
    return Effect.fnUntraced(function* (key: string) {
      const version = versions.get(key)!
      counts.lookups++
      if (running.get(key) === server.pauses && !server.isPaused)
        problems.push(`${server.host} ran two lookups of ${key}`)
      yield* Effect.acquireRelease(
        Effect.sync(() => running.set(key, server.pauses)),
        () => Effect.sync(() => running.delete(key))
      )
      yield* Effect.sleep(yield* oneOf([1, 1, 100, slowestLookup]))
      return (yield* between(1, 10)) === 1 ? yield* Effect.fail("no connection") : version
    })
  }

  const add = Effect.fnUntraced(function* (host: string, node: TestNodes.TestNode) {
    const services = yield* node.build(Layer.effectContext(Effect.context<never>()))
    const fork: Server["fork"] = (effect) =>
      Effect.forkIn(Effect.provideContext(effect, services), scope, { startImmediately: true })
    const server: Server = {
      host,
      node,
      fork,
      cache: undefined,
      oldest: new Map(returned),
      isPaused: false,
      isRead: true,
      pauses: 0
    }
    servers.set(host, server)
    return server
  })

  const open = Effect.fnUntraced(function* (server: Server) {
    const options = { name: "versions", maxAge: "1 day", lookup: lookupOf(server) } as const
    class Versions extends ClusterCache.Service<Versions>()("Versions", options) {}
    server.cache = Context.get(yield* server.node.build(Versions.layer), Versions)
  })

  const readOn = Effect.fnUntraced(function* ({ cache, fork, host, oldest }: Server) {
    if (cache === undefined) return
    for (const key of keys) {
      const [least, at] = [oldest.get(key)!, now()]
      const judge = (version: number): void => {
        counts.reads++
        if (version < least)
          problems.push(`at ${at}, ${host} read version ${version} of ${key} after ${least} had returned`)
      }
      yield* fork(Effect.map(cache.get(key), judge))
    }
  })

  const readAll = Effect.suspend(() =>
    Effect.forEach(
      [...servers.values()].filter(({ isPaused, isRead }) => isRead && !isPaused),
      readOn
    )
  )

  /** Lets time pass, during which the nodes keep reading. */
  const pass = Effect.fnUntraced(function* (millis: number) {
    for (let left = millis; left > 0; left -= 400) yield* Effect.andThen(readAll, TestClock.adjust(Math.min(left, 400)))
  })

  const lists = (one: Server, other: Server) =>
    Effect.map(one.node.cluster.members, (members) => members.some(({ name }) => name === other.node.cluster.self.name))

  /** The one exception: the two are on different sides of a split, and have declared each other down. */
  const areApart = Effect.fnUntraced(function* (writer: Server, reader: Server) {
    if ((writer.host === state.isolated) === (reader.host === state.isolated)) return false
    return !(yield* lists(writer, reader)) && !(yield* lists(reader, writer))
  })

  const onReturned = Effect.fnUntraced(function* (writer: Server, written: ReadonlyMap<string, number>) {
    const raise = (oldest: Map<string, number>) =>
      written.forEach((version, key) => oldest.set(key, Math.max(version, oldest.get(key)!)))
    raise(returned)
    for (const reader of servers.values()) if (!(yield* areApart(writer, reader))) raise(reader.oldest)
    yield* readAll
  })

  const commit = (changed: ReadonlyArray<string>, delay: number) =>
    Effect.sync(() => new Map(changed.map((key) => [key, versions.set(key, versions.get(key)! + 1).get(key)!]))).pipe(
      Effect.delay(delay),
      Effect.provideService(Clock.Clock, clock),
      Effect.forkIn(scope, { startImmediately: true })
    )

  const change = Effect.fnUntraced(function* (server: Server, end: "answer" | "fail" | "cancel") {
    const { cache, fork, host, pauses } = server
    if (cache === undefined) return
    const key = yield* oneOf(keys)
    const [given, changed] = yield* oneOf([
      [key, [key]],
      [key, [key]],
      [keys.slice(1), keys.slice(1)],
      [{ prefix: "drinks/" }, keys.slice(0, 2)]
    ])
    const [commitAt, givenUpAt] = [yield* oneOf([1, 1, 300, slowestCommit]), yield* between(1, slowestCommit)]
    let writtenAt = 0
    const write = Effect.gen(function* () {
      const committing = yield* commit(changed, commitAt)
      if (end === "fail") return yield* Effect.delay(Effect.fail("connection reset"), givenUpAt)
      const written = yield* Effect.tap(Fiber.join(committing), Effect.sleep(10))
      writtenAt = now()
      return written
    })
    const changing = Effect.gen(function* () {
      const written = yield* cache.change(given, write)
      // A process that is paused, has been killed or has warned that it left too early has no caller to return to.
      yield* Effect.sleep(1)
      if (servers.get(host) !== server) return
      if (now() - writtenAt > longestWait && server.pauses === pauses)
        problems.push(`${host} waited ${now() - writtenAt} ms`)
      yield* onReturned(server, written)
    })
    story.push(`${now()}: ${host} writes ${changed.join()} (${end})`)
    yield* fork(end === "cancel" ? Effect.timeout(changing, givenUpAt) : changing)
  })

  /** Lets time pass, during which the nodes read and write. */
  const work = Effect.fnUntraced(function* (millis: number, writers: ReadonlyArray<string> = [...servers.keys()]) {
    for (const end = now() + millis; now() < end;) {
      const server = servers.get(yield* oneOf(writers))!
      if (!server.isPaused)
        yield* change(server, yield* oneOf(["answer", "answer", "answer", "answer", "fail", "cancel"]))
      yield* pass(Math.min(end - now(), yield* between(1, 2_000)))
    }
  })

  const isHealed = Effect.map(
    Effect.suspend(() => Effect.forEach([...servers.values()], ({ node }) => node.cluster.members)),
    (views) => views.every((members) => members.length === servers.size && members.every((m) => m.state === "alive"))
  )

  const heal = Effect.gen(function* () {
    yield* net.network.heal
    while (!(yield* isHealed)) yield* pass(400)
    state.isolated = undefined
    for (const server of servers.values()) {
      server.isRead = true
      returned.forEach((version, key) => server.oldest.set(key, version))
    }
  })

  for (const [host, node] of Object.entries(net.nodes)) yield* open(yield* add(host, node))
  return {
    ...net,
    add,
    change,
    counts,
    heal,
    now,
    open,
    pass,
    problems,
    readOn,
    scope,
    servers,
    state,
    story,
    versions,
    work
  }
})

type Fixture = Effect.Success<ReturnType<typeof makeFixture>>

const pause = Effect.fnUntraced(function* (
  { network, readOn }: Fixture,
  server: Server,
  meanwhile: Effect.Effect<unknown, unknown>
) {
  server.isPaused = true
  server.pauses++
  yield* Effect.andThen(network.pause(server.host), meanwhile)
  // The requests that have waited may be handled before any frame or timer.
  yield* readOn(server)
  server.isPaused = false
  server.pauses++
  yield* network.resume(server.host)
})

const end = Effect.fnUntraced(function* ({ servers }: Fixture, server: Server, how: "kill" | "stop") {
  servers.delete(server.host)
  yield* server.node[how]
})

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
  "a link that only one end has given up": Effect.fnUntraced(function* ({ network, run, work }, one, other) {
    yield* network.blackhole([one.host, other.host])
    yield* one.node.cluster.disconnect(other.node.cluster.self.name)
    yield* work(5_000, [one.host])
    yield* network.heal
    yield* run(Effect.eventually(one.node.cluster.connect(Peer.fromAddress(Address.make("memory", other.host, 4370)))))
  }),
  "slow link": Effect.fnUntraced(function* ({ network, pass, work }, one, other) {
    yield* network.latency({ latency: yield* between(500, 2_800) }, [one.host, other.host])
    yield* work(6_000)
    yield* network.blackhole([one.host, other.host])
    yield* work(3_000, [one.host])
    yield* network.latency({ latency: 5 }, [one.host, other.host])
    yield* pass(3_000)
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

const runFaults = Effect.fnUntraced(function* (seed: number) {
  const fixture = yield* makeFixture(seed)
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
    const served = yield* run(Effect.forEach(keys, (key) => Effect.eventually(cache!.get(key)), { concurrency: 3 }))
    const stored = [...versions.values()]
    if (served.join() !== stored.join()) problems.push(`${host} serves ${served.join()} instead of ${stored.join()}`)
  }
  assert.deepStrictEqual(problems, [], story.join("; "))
  // A cache that never trusted its values would pass too.
  assert.isBelow(counts.lookups, 0.7 * counts.reads)
})

describe("a cache under faults", () => {
  it.effect.each(Array.from({ length: 4 * names.length }, (_, seed) => seed))(
    "answers no read with a value that a returned write has replaced (seed %i)",
    (seed) => runFaults(seed).pipe(Random.withSeed(seed), Effect.provideService(References.MinimumLogLevel, "None"))
  )
})
