import * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import type { ClusterEvent } from "@gc/core/ClusterEvent"
import * as Discovery from "@gc/core/Discovery"
import { Entropy } from "@gc/core/unstable/Machine"
import * as Peer from "@gc/core/Peer"
import { Transport } from "@gc/core/Transport"
import { SimulatedNetwork, TestDiscovery } from "@gc/testkit"
import * as SeededEntropy from "@gc/testkit/unstable/SeededEntropy"
import * as Clock from "effect/Clock"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Logger from "effect/Logger"
import * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"

/** A key, because the test clock does not wait for the derivation of one from a passphrase. */
export const cookie = `hex:${"0123456789abcdef".repeat(4)}`

const port = 4370

export const addressOf = (host: string): Address.Address => Address.make("memory", host, port)

export const peersOf = (hosts: ReadonlyArray<string>): ReadonlyArray<Peer.Peer> =>
  hosts.map((host) => Peer.fromAddress(addressOf(host)))

/** An event as a string: `12 a Up b`, `40 a Down b (timeout)`. */
const line = (at: number, node: string, event: ClusterEvent): string => {
  const reason = event._tag === "Down" ? ` (${event.reason})` : ""
  return `${Math.round(at)} ${node} ${event._tag} ${event.member.name.split("@")[0]}${reason}`
}

/** One incarnation of a node. */
export interface TestNode {
  readonly name: string
  readonly host: string
  readonly cluster: Cluster.Service
  readonly events: ReadonlyArray<ClusterEvent>
  /** The texts of the warnings and errors that it has logged. */
  readonly warnings: ReadonlyArray<string>
  /** The seed of its random numbers, and its wall clock at the start. */
  readonly memory: { readonly seed: string; readonly startedAt: number }
  /** Closes its scope, so that it leaves. */
  readonly stop: Effect.Effect<void>
}

export interface Settings extends Partial<Cluster.Options> {
  /** Default: the name of the node. */
  readonly host?: string
  /** The hosts that discovery lists, or another discovery. */
  readonly peers?: ReadonlyArray<string> | Discovery.Source
  readonly transport?: Transport["Service"]
  /** Its timers and its monotonic time. Default: those of its host. */
  readonly timers?: Clock.Clock
  /** Starts with the instance and the generation of this node, as a copy of its machine does. */
  readonly memoryOf?: TestNode
}

/** Creates a simulated network with the test clock. All random numbers depend on the seed. */
export const makeWorld = Effect.fnUntraced(function* (options: Omit<SimulatedNetwork.Options, "onEvent"> = {}) {
  const counts = new Map<string, number>()
  const count = (key: string): void => void counts.set(key, (counts.get(key) ?? 0) + 1)
  const network = yield* SimulatedNetwork.make({
    latency: "1 millis",
    ...options,
    onEvent: ({ event, to }) => {
      count(event)
      if (event === "dialing") count(`${event} ${Address.parseUnsafe(to).host}`)
    }
  })
  const clock = yield* Clock.Clock
  const log: Array<string> = []
  const incarnations = new Map<string, number>()

  /** The offset of each host's wall clock, in milliseconds. */
  const wallOffsets = new Map<string, number>()

  const start = Effect.fnUntraced(function* (name: string, settings: Settings = {}) {
    const { host = name, memoryOf, peers = [], ...rest } = settings
    const { transport = network.transport(host, { port }), timers = network.clock(host), ...cluster } = rest
    const incarnation = (incarnations.get(name) ?? 0) + 1
    incarnations.set(name, incarnation)
    const scope = yield* Scope.fork(yield* Effect.scope)
    const source = "looks" in peers ? peers : (yield* TestDiscovery.make({ peers: peersOf(peers) })).source
    const wall = (): number => clock.currentTimeMillisUnsafe() + (wallOffsets.get(host) ?? 0)
    const memory = memoryOf?.memory ?? { seed: `${options.seed ?? 0} ${name} ${incarnation}`, startedAt: wall() }
    let isStarted = false
    const currentTimeMillisUnsafe = (): number => (isStarted ? wall() : memory.startedAt)
    const warnings: Array<string> = []
    const logger = Logger.make<unknown, void>(({ logLevel, message }) => {
      if (logLevel === "Warn" || logLevel === "Error") warnings.push(String(message))
    })
    const services = Context.make(Transport, transport).pipe(
      Context.add(
        Clock.Clock,
        Object.assign(timers, {
          currentTimeMillisUnsafe,
          currentTimeMillis: Effect.sync(currentTimeMillisUnsafe)
        })
      ),
      Context.add(Discovery.Discovery, source),
      Context.add(Entropy, SeededEntropy.make(memory.seed))
    )
    const service = yield* Cluster.make({ cluster: "test", node: `${name}@${name}`, cookie, ...cluster }).pipe(
      Effect.provideContext(services),
      Effect.withLogger(logger),
      Scope.provide(scope)
    )
    isStarted = true
    const events: Array<ClusterEvent> = []
    yield* Stream.runForEach(service.events, (event) =>
      Effect.sync(() => {
        events.push(event)
        log.push(line(clock.currentTimeMillisUnsafe(), name, event))
      })
    ).pipe(Effect.forkIn(scope))
    const node: TestNode = {
      name,
      host,
      cluster: service,
      events,
      warnings,
      memory,
      stop: Scope.close(scope, Exit.void)
    }
    return node
  })

  /** Starts several nodes that list each other. */
  const startAll = (names: ReadonlyArray<string>, settings: Settings = {}) =>
    Effect.forEach(names, (name) => start(name, { peers: names, ...settings }))

  /** Kills a node. The others only see its connections close. */
  const kill = (node: TestNode) => Effect.andThen(network.kill(node.host), node.stop)

  /** The number of dials, to all hosts or to one. */
  const dials = (host?: string): number => counts.get(host === undefined ? "dialing" : `dialing ${host}`) ?? 0
  const connections = (): number => counts.get("connected") ?? 0
  /** The number of writes to all connections. */
  const writes = (): number => counts.get("sent") ?? 0

  return { network, log, wallOffsets, start, startAll, kill, dials, connections, writes }
})

/** The names of a node's members, without hosts. */
export const seenBy = (node: TestNode): Effect.Effect<ReadonlyArray<string>> =>
  Effect.map(node.cluster.members, (members) => members.map((member) => member.name.split("@")[0] ?? "").toSorted())

/** Advances the clock in small steps until a condition holds, and returns the milliseconds. Throws after `limit`. */
export const until = Effect.fnUntraced(function* (
  what: string,
  condition: Effect.Effect<boolean>,
  limit = 60_000,
  stepMillis = 50
) {
  let passed = 0
  while (!(yield* condition)) {
    if (passed >= limit) throw new Error(`timeout after ${limit} ms: ${what}`)
    yield* TestClock.adjust(stepMillis)
    passed += stepMillis
  }
  return passed
})

/** Whether each of these nodes has exactly these members. */
export const allSee = (nodes: ReadonlyArray<TestNode>, names: ReadonlyArray<string>): Effect.Effect<boolean> =>
  Effect.map(Effect.forEach(nodes, seenBy), (views) => {
    const wanted = names.toSorted().join()
    return views.every((view) => view.join() === wanted)
  })

/** The events of a node about another one, in order: `["Up", "Down timeout"]`. */
export const eventsAbout = (node: TestNode, of: string): ReadonlyArray<string> =>
  node.events
    .filter((event) => event.member.name.startsWith(`${of}@`))
    .map((event) => (event._tag === "Down" ? `Down ${event.reason}` : event._tag))
