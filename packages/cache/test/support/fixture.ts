/**
 * A cluster with a cache in virtual time, against a database that commits a write whatever becomes of its client. Every read is
 * judged against the writes that had returned before it began. `maxAge` is a day, so that it can't hide a mistake.
 */
import * as ClusterCache from "@gc/cache"
import { TestNodes } from "@gc/testkit"
import { Clock, Context, Effect, Fiber, Layer, Random } from "effect"
import { TestClock } from "effect/testing"

export const keys = ["drinks/tea", "drinks/milk", "cake"]

/** Nobody writes this key, so it is only looked up again if a node has given up its values. */
const steadyKey = "bread"

/** The longest times of a lookup, a commit and the wait of a write, and the time after which a late commit has to show, in milliseconds. */
const slowestLookup = 1_000
export const [slowestCommit, longestWait, settling] = [2_000, 11_000, 8_000]

export const between = (low: number, high: number) => Random.nextIntBetween(low, high)
export const oneOf = <const A>(some: ReadonlyArray<A>) =>
  Effect.map(between(0, some.length - 1), (index) => some[index]!)

export interface Server {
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
  /** The times at which it has looked up the key that nobody writes. */
  readonly reloads: Array<number>
}

/** The nodes a, b and c have a cache, and so do two in three of the others. */
export const makeFixture = Effect.fnUntraced(function* (seed: number, size: number) {
  const hosts = Array.from({ length: size }, (_, index) => "abc"[index] ?? `n${index}`)
  const net = yield* TestNodes.make(hosts, {
    network: { seed, latency: "5 millis", jitter: "20 millis" },
    cluster: { drainTimeout: "1 second" }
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
  /** The writes that have returned, with the times at which they had committed and returned. */
  const waits: Array<{ host: string; from: number; to: number }> = []
  const counts = { reads: 0, lookups: 0 }
  const state = { isolated: undefined as string | undefined }

  const lookupOf = (server: Server) => {
    const running = new Map<string, number>()
    return Effect.fnUntraced(function* (key: string) {
      if (key === steadyKey) return server.reloads.push(now())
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
      pauses: 0,
      reloads: []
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
    yield* fork(cache.get(steadyKey))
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

  const stateOf = (one: Server, other: Server) =>
    Effect.map(
      one.node.cluster.members,
      (members) => members.find(({ name }) => name === other.node.cluster.self.name)?.state
    )
  const lists = (one: Server, other: Server) => Effect.map(stateOf(one, other), (seen) => seen !== undefined)
  const reaches = (one: Server, other: Server) =>
    Effect.map(stateOf(one, other), (seen) => seen !== undefined && seen !== "unreachable")

  /** The one exception: the writer, and every member on its side of a split, has lost a reader that kept running. */
  const areApart = Effect.fnUntraced(function* (writer: Server, reader: Server) {
    const sideOf = ({ host }: Server) => host === state.isolated
    if (sideOf(writer) === sideOf(reader) || reader.isPaused) return false
    for (const each of servers.values())
      if (sideOf(each) === sideOf(writer) && (yield* reaches(each, reader))) return false
    return !(yield* lists(writer, reader))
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
      // A process that is paused, has been killed or has left too early has no caller to return to.
      yield* Effect.sleep(1)
      if (servers.get(host) !== server) return
      if (now() - writtenAt > longestWait && server.pauses === pauses)
        problems.push(`${host} waited ${now() - writtenAt} ms`)
      waits.push({ host, from: writtenAt, to: now() })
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

  for (const [index, host] of hosts.entries()) {
    const server = yield* add(host, net.nodes[host]!)
    if (index < 3 || index % 3 !== 0) yield* open(server)
  }
  return {
    ...net,
    add,
    change,
    counts,
    heal,
    lists,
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
    waits,
    work
  }
})

export type Fixture = Effect.Success<ReturnType<typeof makeFixture>>

export const pause = Effect.fnUntraced(function* (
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

export const end = Effect.fnUntraced(function* ({ servers }: Fixture, server: Server, how: "kill" | "stop") {
  servers.delete(server.host)
  yield* server.node[how]
})
