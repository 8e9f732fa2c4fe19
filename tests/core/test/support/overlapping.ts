/** Two real nodes that send to each other all the time, while their link is replaced by several that overlap. */
import * as Channel from "@gc/core/Channel"
import * as NodeName from "@gc/core/NodeName"
import * as Peer from "@gc/core/Peer"
import { TestDiscovery } from "@gc/testkit"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Random from "effect/Random"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { nameOf, on } from "./channels.ts"
import { arrivalsOn, dueGaps } from "./promptness.ts"
import { givenUp, wornOut } from "./stalling.ts"
import { type End, mappedAddressOf, unreliable } from "./unreliable.ts"
import { allSee, makeWorld, type TestNode, until } from "./world.ts"

export const changes = ["start", "restart", "renewal", "forced renewal", "reset", "reset at one end"] as const

export interface Situation {
  readonly seed: number
  readonly change: (typeof changes)[number]
  /** For how long after the change new connections stall and break. */
  readonly badFor: number
  /** The longest stall of a connection in one direction. */
  readonly maxStall: number
  /** Whether a node leaves in the middle of the change. Only the outcome at the other node is returned then. */
  readonly isLeaving?: boolean
  /** Whether the nodes stop sending at the last break, so that no later message reveals a loss. */
  readonly fallsSilent?: boolean
  /** Whether the readers often send a message as soon as they are woken. */
  readonly answers?: boolean
  /** How the nodes send. The default is `send`. */
  readonly way?: keyof typeof ways
}

type Way = (channel: Channel.ByteChannel, peer: NodeName.NodeName, message: Uint8Array) => Effect.Effect<boolean>

/** The ways to send a message. Each returns whether gc has accepted it for the peer. */
const ways = {
  send: (channel, peer, message) => Effect.isSuccess(channel.send(peer, message)),
  broadcast: (channel, peer, message) =>
    Effect.map(Effect.orDie(channel.broadcast(message)), (sent) => sent.includes(peer)),
  "to a stranger": (channel, _, message) => Effect.isSuccess(channel.send(NodeName.make("stranger@nowhere"), message)),
  "not at all": () => Effect.succeed(false)
} satisfies Record<string, Way>

const [smallSize, usualSize] = [16, 100]

/** Some of these need several pieces, and the last needs more than a channel's first credit. */
const largeSizes = [70_000, 200_000, 400_000]

/** A message says its number and its size, and all its other bytes follow from its number. */
const messageOf = (number: number, size: number): Uint8Array => {
  const message = Buffer.alloc(size, number % 251)
  message.writeUInt32BE(number, 0)
  message.writeUInt32BE(size, 4)
  return message
}

const numberOf = (message: Uint8Array): number => Buffer.from(message.subarray(0, 4)).readUInt32BE(0)

/** The channel of the message that begins with these bytes, or `undefined` if they are a later piece. */
const channelOf = (bytes: Uint8Array): string | undefined => {
  const size = bytes.length < 8 ? 0 : numberOf(bytes.subarray(4))
  return size === smallSize ? "small" : [usualSize, ...largeSizes].includes(size) ? "mixed" : undefined
}

/** Each part of a situation has random numbers of its own, so that a change in one leaves the others alone. */
const randomOf = (seed: string) =>
  Effect.map(Random.withSeed(Random.Random, seed), (generator) => () => generator.nextDoubleUnsafe())

/**
 * Sends on two channels, and records what is sent and what arrives. Once gc has accepted a message for the peer, those that
 * it refuses or leaves out count as sent too, so they need a gap.
 */
const appOn = Effect.fnUntraced(function* (
  node: TestNode,
  peer: string,
  { answers, seed, way = "send" }: Situation,
  ends: ReadonlyArray<End>
) {
  const clock = yield* Clock.Clock
  const now = () => clock.currentTimeMillisUnsafe()
  const gaps: Array<{ since: number; at: number }> = []
  yield* Effect.forkScoped(
    Stream.runForEach(node.cluster.messageGaps, ({ since }) => Effect.sync(() => gaps.push({ since, at: now() })))
  )
  let isSending = false
  let hasReachedPeer = false
  const channels = yield* Effect.forEach(["small", "mixed"], (name) =>
    Effect.gen(function* () {
      const random = yield* randomOf(`${seed} ${node.name} ${name}`)
      const channel = yield* on(node, Channel.bytes(name))
      const sentAt = new Map<number, number>()
      const received: Array<{ number: number; at: number; isIntact: boolean }> = []
      const note = ({ message }: Channel.Message<Uint8Array>) => {
        const number = numberOf(message)
        received.push({ number, at: now(), isIntact: Buffer.compare(message, messageOf(number, message.length)) === 0 })
      }
      let count = 0
      const send = Effect.gen(function* () {
        const number = count++
        const size = name === "small" ? smallSize : random() < 0.15 ? largeSizes[Math.floor(3 * random())]! : usualSize
        const isAccepted = yield* ways[way](channel, nameOf({ ...node, name: peer }), messageOf(number, size))
        hasReachedPeer ||= isAccepted
        if (hasReachedPeer) sentAt.set(number, now())
      })
      const read = Effect.gen(function* () {
        for (const message of yield* channel.receive) note(message)
        if (answers === true && isSending && random() < 0.5) yield* send
      })
      yield* Effect.forkScoped(Effect.forever(read))
      const sendNext = Effect.suspend(() => Effect.andThen(Effect.sleep(Math.round(5 + 120 * random() ** 2)), send))
      return { name, received, sendNext, sentAt }
    })
  )
  const whileSending = (step: Effect.Effect<void>) =>
    Effect.whileLoop({ while: () => isSending, body: () => step, step: () => {} })
  const startSending = Effect.suspend(() => {
    isSending = true
    return Effect.forkScoped(Effect.forEach(channels, ({ sendNext }) => whileSending(sendNext), { concurrency: 2 }))
  })
  return { channels, ends, gaps, node, startSending, stopSending: Effect.sync(() => (isSending = false)) }
})

type App = Effect.Success<ReturnType<typeof appOn>>

/** Compares what one node has sent with what the other has received. A gap can begin late by the `delay` of the network. */
const outcomeOf = (sender: App, { channels, ends, gaps, node }: App, delay: number) => {
  const faults: Array<string> = []
  let [lost, delivered, worstDelay] = [0, 0, 0]
  const connections = arrivalsOn(ends)
  for (const { from, to } of dueGaps(ends)) {
    if (gaps.some(({ at }) => from <= at && at <= to)) continue
    faults.push(`late: ${node.name} has no gap between ${from} and ${to}, but ${JSON.stringify(gaps)}`)
  }
  for (const [index, { name, received }] of channels.entries()) {
    const missing = new Map(sender.channels[index]!.sentAt)
    const where = `on ${name} of ${node.name}`
    const arrivals = new Map<number, { at: number; longestWait: number }>()
    for (const ofConnection of connections) {
      let before = -1
      for (const { bytes, ...arrival } of ofConnection) {
        if (channelOf(bytes) !== name) continue
        const number = numberOf(bytes)
        // A sender that returns to a link begins its unfinished message again, so a number can repeat.
        if (number < before) faults.push(`written: ${number} follows ${before} in one connection ${where}`)
        arrivals.set(number, arrival)
        before = number
      }
    }
    for (const [place, { at, isIntact, number }] of received.entries()) {
      const before = received[place - 1]?.number ?? -1
      if (!isIntact) faults.push(`content: ${number} is not what was sent ${where}`)
      else if (number <= before) faults.push(`order: ${number} follows ${before} ${where}`)
      const { at: readAt, longestWait } = name === "small" ? arrivals.get(number)! : { at, longestWait: 0 }
      if (at - readAt > longestWait + 1) faults.push(`wait: ${number} was held for ${at - readAt} ms ${where}`)
      worstDelay = Math.max(worstDelay, at - (missing.get(number) ?? at))
      missing.delete(number)
    }
    for (const [number, time] of missing) {
      if (gaps.some(({ at, since }) => since <= time + delay && time <= at)) continue
      faults.push(`gap: ${number}, sent at ${time}, is missing ${where}, whose gaps are ${JSON.stringify(gaps)}`)
    }
    lost += missing.size
    delivered += received.length
  }
  return { delivered, faults, gaps: gaps.length, lost, warnings: [...sender.node.warnings], worstDelay }
}

/** Plays a situation, and returns what each of the two nodes has seen. */
export const play = Effect.fnUntraced(function* (situation: Situation) {
  const { badFor, change, fallsSilent, isLeaving, maxStall, seed } = situation
  const [random, randomForStalls] = [yield* randomOf(`${seed}`), yield* randomOf(`${seed} stalls`)]
  const latency = 1 + Math.floor(30 * random())
  const { dials, network, start } = yield* makeWorld({ latency, jitter: random() < 0.5 ? latency : 0, seed })
  let isBad = false
  let longestStall = 0
  /** Each direction has two or three frames of the handshake, and META follows. */
  const delaysOf = () => {
    const stalledFrame = isBad ? [0, 1, 2, 2, 2, 2, 3, 4, 6, 12][Math.floor(10 * randomForStalls())] : -1
    const stall = Math.round(maxStall * randomForStalls() ** 2)
    if (isBad) longestStall = Math.max(longestStall, stall)
    let frame = 0
    return () => (frame++ === stalledFrame ? stall : 0)
  }
  const hostOf = (host: string) => unreliable(network.transport(host, { port: 4370 }), network.clock(host), delaysOf)
  const hosts = { a: hostOf("a"), b: hostOf("b") }
  const running: Array<TestNode> = []
  const startApp = Effect.fnUntraced(function* (host: "a" | "b", peer: string) {
    const { source } = yield* TestDiscovery.make({ peers: [Peer.fromAddress(mappedAddressOf(peer))] })
    const node = yield* start(host, { transport: hosts[host].transport, peers: source })
    running.push(node)
    return yield* appOn(node, peer, situation, hosts[host].ends)
  })
  const resetOneEnd = Effect.suspend(() => {
    const ends = [...hosts.a.ends, ...hosts.b.ends].filter(({ closedAt }) => closedAt === Infinity)
    return ends[Math.floor(ends.length * random())]?.reset ?? Effect.void
  })

  isBad = change === "start" && badFor > 0
  const a = yield* startApp("a", "b")
  yield* TestClock.adjust(random() < 0.5 ? 0 : Math.floor(3 * latency * random()))
  let b = yield* startApp("b", "a")
  if (change !== "start") yield* TestClock.adjust(6_000 + Math.floor(1_000 * random()))
  isBad = badFor > 0
  if (change === "restart") {
    yield* Effect.forkChild(b.node.stop)
    yield* TestClock.adjust(500)
    b = yield* startApp("b", "a")
  }
  yield* Effect.addFinalizer(() =>
    Effect.andThen(Effect.forkChild(Effect.forEach(running, ({ stop }) => stop)), TestClock.adjust("20 seconds"))
  )
  const sending = [yield* a.startSending, yield* b.startSending]
  if (change !== "start" && change !== "restart") yield* TestClock.adjust(300)
  if (change === "reset") yield* network.cut("a", "b")
  if (change === "reset at one end") yield* resetOneEnd
  if (change.endsWith("renewal")) {
    const before = dials()
    const hasDialed = Effect.sync(() => dials() > before)
    yield* Effect.scoped(
      Effect.andThen(change === "renewal" ? wornOut : givenUp, until("a node dials again", hasDialed, 5_000, latency))
    )
  }
  for (let passed = 0; passed < badFor;) {
    const wait = Math.round(badFor * random() ** 2)
    yield* TestClock.adjust(wait)
    passed += wait
    yield* random() < 0.15 ? network.cut("a", "b") : resetOneEnd
  }
  isBad = false
  const delay = 4 * latency + longestStall
  if (isLeaving === true) {
    const [leaver, other] = random() < 0.5 ? [a, b] : [b, a]
    yield* TestClock.adjust(Math.round(12 * latency * random()))
    yield* Effect.all([leaver.stopSending, other.stopSending, Effect.forkChild(leaver.node.stop)])
    yield* TestClock.adjust("15 seconds")
    return [outcomeOf(leaver, other, delay)]
  }
  if (fallsSilent === true) yield* Effect.all([a.stopSending, b.stopSending])
  yield* TestClock.adjust(1_500 + maxStall)
  yield* until("both are members", allSee([a.node, b.node], ["a", "b"]))
  yield* TestClock.adjust(500)
  yield* Effect.all([a.stopSending, b.stopSending])
  yield* TestClock.adjust("15 seconds")
  yield* Fiber.interruptAll(sending)
  return [outcomeOf(b, a, delay), outcomeOf(a, b, delay)]
}, Effect.scoped)

/** A situation on a bad network. Most begin with a reset. */
export const badSituation = (seed: number): Situation => ({
  seed,
  change: (["reset", "reset", "reset at one end", "renewal", "start"] as const)[seed % 5]!,
  badFor: [1_000, 3_000, 6_000][seed % 3]!,
  maxStall: [700, 1_700, 4_000, 6_000][seed % 4]!,
  way: seed % 7 < 2 ? "broadcast" : "send"
})
