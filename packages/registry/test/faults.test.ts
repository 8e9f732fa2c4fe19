/** Runs three nodes whose clocks are hours apart through generated connections, calls, streams and faults. */
import { assert, describe, it } from "@effect/vitest"
import { Cluster } from "@gc/core/Cluster"
import * as Registry from "@gc/registry"
import { TestNodes } from "@gc/testkit"
import { Effect, Exit, Option, Random, References, Schema, Scope, Stream } from "effect"
import { TestClock } from "effect/testing"
import { openOn, withClock } from "./support/registries.ts"

const hosts = ["a", "b", "c"] as const
const keys = ["lamp", "door"]
const hour = 3_600_000

const between = (low: number, high: number) => Random.nextIntBetween(low, high)
const oneOf = <A>(some: ReadonlyArray<A>) => Effect.map(between(0, some.length - 1), (index) => some[index]!)

interface Connection {
  readonly key: string
  readonly server: object
  readonly scope: Scope.Closeable
  endedBy?: string
}

interface Command {
  /** The caller and the key. */
  readonly line: string
  readonly server: object
  readonly isRepeatable: boolean
  readonly ids: Array<string>
  outcome?: "answered" | "mayHaveRun" | "notRun"
}

/** A stream, or a call that doesn't wait for a holder. */
interface Visit {
  readonly server: object
  readonly items: Array<readonly [connection: number, index: number]>
  hasEnded: boolean
}

/** The inputs of a stream and of such a call. Those of commands aren't negative. */
const [follow, peek] = [-1, -2]
const streamLength = 8

const runFaults = Effect.fnUntraced(function* (seed: number) {
  const { network, nodes, start } = yield* TestNodes.make(hosts, {
    network: { seed, latency: "5 millis", jitter: "20 millis" },
    cluster: { drainTimeout: "1 second" }
  })
  const scope = yield* Effect.scope
  const connections: Array<Connection> = []
  const commands: Array<Command> = []
  const visits: Array<Visit> = []
  const starts: Array<number> = []
  const problems: Array<string> = []
  const story: Array<string> = []

  const open = Effect.fnUntraced(function* (node: TestNodes.TestNode, host: string) {
    const offset = (yield* between(0, 5)) * hour
    story.push(`${host} is ${offset / hour} hours ahead`)
    const making = Registry.make("devices", {
      input: Schema.Int,
      output: Schema.Int,
      yields: Schema.Tuple([Schema.Int, Schema.Int])
    })
    const cluster = withClock(node.cluster, () => offset)
    const { services, value } = yield* openOn(node, Effect.provideService(making, Cluster, cluster))
    // This fiber stands still once its node has been killed, because it runs on that node's clock.
    const fork = (effect: Effect.Effect<unknown, unknown>) =>
      Effect.forkIn(Effect.provideContext(effect, services), scope, { startImmediately: true })
    return { node, fork, registry: value }
  })
  const servers = new Map<string, Effect.Success<ReturnType<typeof open>>>()
  for (const host of hosts) servers.set(host, yield* open(nodes[host], host))
  const stopping = new Set<object>()
  const isLive = ({ server }: { readonly server: object }) => [...servers.values()].some((each) => each === server)

  const connect = Effect.fnUntraced(function* (host: string, key: string) {
    const server = servers.get(host)!
    // Otherwise, the previous connection stays open, as it does when a phone changes networks.
    const previous = connections.findLast((each) => each.key === key)
    if (previous !== undefined && isLive(previous) && (yield* Random.nextBoolean))
      yield* Scope.close(previous.scope, Exit.void)
    const connection: Connection = { key, server, scope: Scope.makeUnsafe() }
    connections.push(connection)
    story.push(`${key} connects to ${host}`)
    const delay = yield* oneOf([0, 0, 30, 500])
    const own = connections.length
    const handler = (number: number, { id }: Registry.CallContext) => {
      if (number === peek) return Effect.succeed(own)
      if (number === follow) {
        return Stream.mapEffect(Stream.range(0, streamLength - 1), (index) =>
          Effect.as(Effect.sleep(delay), [own, index] as const)
        )
      }
      if (commands[number]!.ids.push(id) === 1) starts.push(number)
      return delay === 0 ? Effect.succeed(number) : Effect.as(Effect.sleep(delay), number)
    }
    const holding = Effect.gen(function* () {
      const held = yield* Scope.provide(server.registry.hold(key, handler), connection.scope)
      connection.endedBy = yield* held.ended
      const isNewest = connections.findLast((each) => each.key === key) === connection
      if (isNewest && connection.endedBy === "replaced") problems.push(`the newest hold of ${key} has lost`)
    })
    yield* server.fork(holding)
  })

  const read = Effect.fnUntraced(function* (host: string, key: string) {
    const server = servers.get(host)!
    const visit: Visit = { server, items: [], hasEnded: false }
    visits.push(visit)
    const options = { wait: yield* Random.nextBoolean, repeatable: yield* Random.nextBoolean, timeout: 5_000 }
    const reading = Stream.runForEach(server.registry.stream(key, follow, options), (item) =>
      Effect.sync(() => visit.items.push(item))
    )
    const onExit = (exit: Exit.Exit<void, unknown>) => {
      visit.hasEnded = true
      if (Exit.hasDies(exit)) problems.push(`a stream from ${key} has died`)
      if (Exit.isSuccess(exit) && visit.items.length !== streamLength) problems.push(`a stream from ${key} ended early`)
    }
    yield* server.fork(Effect.map(Effect.exit(reading), onExit))
  })

  let sessions = 0
  /** Calls a key that has been held in this very instant, or never. Only a verdict on its holder may hide it. */
  const lookUp = Effect.fnUntraced(function* (host: string, holderHost: string) {
    const [server, holder, key] = [servers.get(host)!, servers.get(holderHost)!, `session-${sessions++}`]
    const isHeld = yield* Random.nextBoolean
    if (isHeld) yield* holder.fork(Scope.provide(holder.registry.hold(key, Effect.succeed), scope))
    const visit: Visit = { server, items: [], hasEnded: false }
    visits.push(visit)
    const isMember = Effect.map(server.node.cluster.members, (all) =>
      all.some(({ name }) => name === holder.node.cluster.self.name)
    )
    const calling = Effect.gen(function* () {
      const wasMember = yield* isMember
      const found = server.registry.call(key, peek, { wait: false, timeout: 20_000 })
      const outcome = yield* Effect.match(found, { onSuccess: () => "found", onFailure: ({ reason }) => reason._tag })
      visit.hasEnded = true
      const isMissed = isHeld && outcome === "NotHeld" && isLive({ server: holder }) && !stopping.has(holder)
      if (isMissed && wasMember && (yield* isMember)) problems.push(`${host} has missed ${key} on ${holderHost}`)
      if (!isHeld && outcome !== "NotHeld" && !stopping.has(server))
        problems.push(`${host} got ${outcome} for the unknown ${key}`)
    })
    yield* server.fork(calling)
  })

  const call = Effect.fnUntraced(function* (host: string, key: string) {
    const server = servers.get(host)!
    const command: Command = { line: `${host} ${key}`, server, isRepeatable: yield* Random.nextBoolean, ids: [] }
    const number = commands.push(command) - 1
    const timeout = yield* oneOf([300, 20_000, 20_000, 20_000])
    const calling = Effect.match(server.registry.call(key, number, { repeatable: command.isRepeatable, timeout }), {
      onSuccess: (answer) => {
        command.outcome = "answered"
        if (answer !== number) problems.push(`call ${number} got the answer ${answer}`)
      },
      onFailure: ({ mayHaveRun }) => void (command.outcome = mayHaveRun ? "mayHaveRun" : "notRun")
    })
    yield* server.fork(calling)
    return command
  })

  /** Lets about 200 ms pass, which is more than the delay of a message. The nodes keep calling meanwhile. */
  const work = Effect.gen(function* () {
    const [host, key] = [yield* oneOf(hosts), yield* oneOf(keys)]
    for (const millis of [0, 10, 20, 40, 130, 0]) {
      yield* call(host, key)
      yield* call(yield* oneOf(hosts), yield* oneOf(keys))
      if (millis === 10) yield* read(yield* oneOf(hosts), yield* oneOf(keys))
      if (millis === 40) yield* lookUp(yield* oneOf(hosts), yield* oneOf(hosts))
      yield* TestClock.adjust(millis)
    }
  })

  const isHealed = Effect.map(
    Effect.suspend(() => Effect.forEach(servers.values(), ({ node }) => node.cluster.members)),
    (views) => views.every((members) => members.length === hosts.length && members.every((m) => m.state === "alive"))
  )
  const heal = Effect.gen(function* () {
    yield* network.heal
    do yield* TestClock.adjust("1 second")
    while (!(yield* isHealed))
  })

  const move = Effect.gen(function* () {
    yield* connect(yield* oneOf(hosts), yield* oneOf(keys))
    yield* work
  })

  yield* heal
  for (let step = 0; step < 10; step++) {
    const host = yield* oneOf(hosts)
    const fault = yield* oneOf(["move", "move", "move", "cut", "cut", "split", "kill", "stop"] as const)
    story.push(`${fault} ${host}`)
    if (fault === "move") yield* move
    else if (fault === "cut") {
      for (const other of hosts) if (other !== host) yield* network.cut(host, other)
      yield* work
    } else if (fault === "split") {
      yield* network.partition([[host]])
      yield* work
      yield* TestClock.adjust(yield* oneOf([0, 15_000]))
      yield* Effect.repeat(move, { times: 2 })
      yield* heal
    } else {
      stopping.add(servers.get(host)!)
      yield* servers.get(host)!.node[fault]
      servers.set(host, yield* open(yield* start(host), host))
      yield* heal
    }
    yield* work
  }

  // Each device whose newest connection has gone with its server connects again.
  for (const key of keys) {
    const newest = connections.findLast((each) => each.key === key)
    if (newest === undefined || !isLive(newest)) yield* connect(yield* oneOf(hosts), key)
  }
  yield* TestClock.adjust("21 seconds")
  for (const key of keys) {
    const all = connections.filter((each) => each.key === key)
    const holders = all.filter((each) => isLive(each) && each.endedBy === undefined)
    if (holders.length !== 1 || holders[0] !== all.at(-1)) problems.push(`the newest isn't the one holder of ${key}`)
    for (const [host, { registry }] of servers) {
      const found = Option.getOrElse(yield* registry.holderOf(key), () => "")
      if (servers.get(found.slice("node@".length)) !== all.at(-1)?.server)
        problems.push(`${host} finds ${key} on ${found}`)
      const command = yield* call(host, key)
      yield* read(host, key)
      yield* TestClock.adjust("1 second")
      if (command.ids.length !== 1) problems.push(`${host} can't call ${key}`)
    }
  }

  yield* TestClock.adjust("5 seconds")

  for (const [number, command] of commands.entries()) {
    const { ids, isRepeatable, outcome } = command
    const most = outcome === "notRun" ? 0 : isRepeatable ? 3 : 1
    if (ids.length > most) problems.push(`call ${number} (${outcome}) ran ${ids.length} times`)
    if (new Set(ids).size > 1) problems.push(`call ${number} has changed its ID`)
    if (outcome === undefined && isLive(command)) problems.push(`call ${number} never ended`)
  }
  for (const visit of visits) {
    const { hasEnded, items } = visit
    if (!hasEnded && isLive(visit)) problems.push("a stream or a lookup never ended")
    if (items.some(([from, index], at) => from !== items[0]![0] || index !== at))
      problems.push(`a stream has the items ${items.join(" ")}`)
  }
  if (!visits.some(({ items }) => items.length === streamLength)) problems.push("no stream was complete")
  const ids = starts.map((number) => commands[number]!.ids[0])
  if (new Set(ids).size < ids.length) problems.push("two calls share an ID")
  const latest = new Map<string, number>()
  for (const number of starts) {
    const { line, outcome } = commands[number]!
    if (outcome !== "answered") continue
    if (number < (latest.get(line) ?? -1)) problems.push(`call ${number} started after call ${latest.get(line)}`)
    latest.set(line, number)
  }
  assert.deepStrictEqual(problems, [], `${problems.join("; ")}, after: ${story.join("; ")}`)
})

describe("a registry, once the faults have stopped", () => {
  it.effect.each(Array.from({ length: 20 }, (_, seed) => seed))(
    "has the newest holder for each key, has run no call twice or out of order, and has missed no hold or item (seed %i)",
    (seed) => runFaults(seed).pipe(Random.withSeed(seed), Effect.provideService(References.MinimumLogLevel, "None")),
    30_000
  )
})
