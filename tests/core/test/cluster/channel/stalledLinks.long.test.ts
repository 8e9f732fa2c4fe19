/**
 * Two nodes send numbers to each other while they change from one link to another, and one direction of a link stalls.
 * The numbers have to arrive in order, a gap has to follow every loss, and a presence has to agree in the end.
 */
import { assert, describe, it } from "@effect/vitest"
import * as Channel from "@gc/core/Channel"
import * as Peer from "@gc/core/Peer"
import * as Presence from "@gc/core/Presence"
import { limits } from "@gc/core/protocol"
import { seeds } from "@gc/harness/size"
import type * as Clock from "effect/Clock"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Random from "effect/Random"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { nameOf, on } from "../../support/channels.ts"
import { stalling, wornOut } from "../../support/stalling.ts"
import { addressOf, allSee, makeWorld, type TestNode, until } from "../../support/world.ts"

const hosts = ["a", "b"] as const
type Host = (typeof hosts)[number]

/** The link that `a` dials is the winner. The loser is the one that `b` dials, or the one that is replaced. */
const roles = ["winner", "loser"] as const
const changes = [
  "a double dial",
  "a double dial after a reset",
  "a replacement",
  "a replacement by both nodes"
] as const

/** From the start of the change, `frame` frames of a link reach the node `to`. The next one is held for `lasts` milliseconds. */
interface Stall {
  readonly link: (typeof roles)[number]
  readonly to: Host
  readonly frame: number
  readonly lasts: number
}

interface Situation {
  readonly change: (typeof changes)[number]
  readonly stalls: ReadonlyArray<Stall>
  readonly pause?: { readonly host: Host; readonly at: number; readonly lasts: number } | undefined
  /** For how long the nodes send. */
  readonly sendsFor: number
}

/** Each direction has two or three frames of the handshake, then META, and then the first frames of channels. */
const frames = [0, 1, 2, 3, 4, 9]
const latency = 10

const lengthOf = (stalls: ReadonlyArray<Stall>) => stalls.reduce((sum, { lasts }) => sum + lasts, 0)

/** Opens a channel and a presence, and records what happens on them. */
const appOn = Effect.fnUntraced(function* (node: TestNode, peer: TestNode, clock: Clock.Clock) {
  const channel = yield* on(node, Channel.make("numbers", Schema.Int))
  const presence = yield* on(node, Presence.make("latest", Schema.Int))
  const publication = yield* presence.publish(node.name, 0)
  const now = () => clock.currentTimeMillisUnsafe()
  const sentAt = new Map<number, number>()
  const received: Array<number> = []
  const gaps: Array<{ since: number; at: number }> = []
  const record = <A>(stream: Stream.Stream<A>, note: (element: A) => unknown) =>
    Effect.forkScoped(Stream.runForEach(stream, (element) => Effect.sync(() => note(element))))
  yield* record(channel.messages, ({ message }) => received.push(message))
  yield* record(node.cluster.messageGaps, ({ since }) => gaps.push({ since, at: now() }))
  let count = 0
  const sendNext = Effect.gen(function* () {
    const number = ++count
    yield* publication.update(number)
    if (yield* Effect.isSuccess(channel.send(nameOf(peer), number))) sentAt.set(number, now())
  })
  const sendFor = Effect.fnUntraced(function* (millis: number) {
    const end = now() + millis
    while (now() < end) yield* Effect.andThen(clock.sleep(Duration.millis(count < 9 ? 15 : 150)), sendNext)
  })
  const entries = Effect.map(presence.entries, (all) => all.map(({ key, value }) => `${key} ${value}`).toSorted())
  return { node, sentAt, received, gaps, sendNext, sendFor, entries }
})

/**
 * Plays a situation, checks what always has to hold, and returns the numbers of messages and gaps. A node can't know when
 * a frame was sent, so a gap may begin too late by `maxDelay`, the time that the last frame before it was on its way.
 */
const play = Effect.fnUntraced(function* (situation: Situation, maxDelay = latency) {
  const { change, pause, sendsFor, stalls } = situation
  const { dials, network, start } = yield* makeWorld({ latency })
  const pending = new Set(stalls)
  let hasBegun = false
  const startNode = (host: Host) => {
    const transport = stalling(network.transport(host, { port: 4370 }), network.clock(host), (isDialed) => {
      const link = isDialed === (host === "a") ? "winner" : "loser"
      let count = 0
      return () => {
        if (!hasBegun) return 0
        const frame = count++
        const stall = [...pending].find((each) => each.link === link && each.to === host && each.frame === frame)
        return stall !== undefined && pending.delete(stall) ? stall.lasts : 0
      }
    })
    return start(host, { transport })
  }
  const a = yield* startNode("a")
  // Nodes that start together also check their links together, so both dial a replacement.
  yield* TestClock.adjust(change === "a replacement" ? 130 : 0)
  const b = yield* startNode("b")
  yield* Effect.addFinalizer(() =>
    Effect.andThen(Effect.forkChild(Effect.all([a.stop, b.stop])), TestClock.adjust("20 seconds"))
  )
  const apps = [yield* appOn(a, b, network.clock("a")), yield* appOn(b, a, network.clock("b"))] as const
  const dial = (from: TestNode, to: TestNode) =>
    Effect.forkScoped(Effect.eventually(Effect.delay(from.cluster.connect(Peer.fromAddress(addressOf(to.host))), 1)))

  yield* dial(b, a)
  if (change === "a double dial") yield* dial(a, b)
  else yield* TestClock.adjust("6 seconds")
  if (change === "a double dial after a reset") yield* network.cut("a", "b")
  if (change.startsWith("a replacement")) {
    const hasDialed = Effect.sync(() => dials("b") > 0)
    yield* Effect.scoped(Effect.andThen(wornOut, until("a dials again", hasDialed, 5_000, latency)))
  }
  hasBegun = true
  for (const app of apps) yield* Effect.forkScoped(app.sendFor(sendsFor))
  if (pause !== undefined) {
    yield* TestClock.adjust(pause.at)
    yield* network.pause(pause.host)
    yield* TestClock.adjust(pause.lasts)
    // A process that resumes finishes what it was doing before it reads its sockets.
    yield* apps[hosts.indexOf(pause.host)].sendNext
    yield* TestClock.adjust(1)
    yield* network.resume(pause.host)
  }
  yield* TestClock.adjust(sendsFor + lengthOf(stalls))
  yield* until("both are members", allSee([a, b], hosts))
  yield* TestClock.adjust("6 seconds")

  const about = JSON.stringify(situation)
  let lost = 0
  for (const [{ sentAt }, { gaps, node, received }] of [apps, apps.toReversed()]) {
    const ordered = [...new Set(received)].toSorted((x, y) => x - y)
    assert.strictEqual(received.join(), ordered.join(), `the order on ${node.name} in ${about}`)
    for (const [number, time] of sentAt) {
      if (received.includes(number)) continue
      lost++
      const isReported = gaps.some(({ at, since }) => since <= time + maxDelay && time <= at)
      assert.isTrue(isReported, `no gap on ${node.name} covers ${time}: ${JSON.stringify(gaps)} in ${about}`)
    }
  }
  assert.deepStrictEqual(yield* apps[0].entries, yield* apps[1].entries, `the presence in ${about}`)
  return {
    lost,
    gaps: apps.flatMap(({ gaps }) => gaps).length,
    received: apps.flatMap(({ received }) => received).length
  }
}, Effect.scoped)

describe.each(changes)("during %s", (change) => {
  // If the winner's last frame of the handshake is late, the loser carries messages first.
  const slowWinner: Stall = { link: "winner", to: "b", frame: 2, lasts: 300 }
  const rows = roles.flatMap((link) =>
    hosts.flatMap((to) => frames.flatMap((frame) => [400, 2_500].map((lasts) => ({ link, to, frame, lasts }))))
  )
  it.effect.each(rows)("messages keep their order if frame $frame of the $link to $to takes $lasts ms", (stall) =>
    Effect.gen(function* () {
      const { gaps, lost, received } = yield* play({ change, stalls: [stall, slowWinner], sendsFor: 3_500 })
      assert.isAbove(received, 0)
      if (stall.lasts > limits.retire && stall.link === "loser") return
      assert.strictEqual(lost, 0)
      assert.strictEqual(gaps, change === "a double dial after a reset" ? 2 : 0)
    })
  )
})

describe("when two links overlap", () => {
  it.effect("the messages of a late loser arrive if nothing has overtaken them", () =>
    Effect.gen(function* () {
      const stalls: ReadonlyArray<Stall> = [
        { link: "loser", to: "b", frame: 2, lasts: 3_000 },
        { link: "winner", to: "b", frame: 2, lasts: 600 },
        { link: "winner", to: "b", frame: 4, lasts: 3_000 }
      ]
      assert.include(yield* play({ change: "a double dial", stalls, sendsFor: 1_000 }), { lost: 0 })
    })
  )

  it.effect("a gap follows the message that a paused sender writes to a link which its peer has closed", () =>
    Effect.gen(function* () {
      const { lost } = yield* play({
        change: "a double dial after a reset",
        stalls: [{ link: "winner", to: "b", frame: 2, lasts: 2_500 }],
        pause: { host: "a", at: 2_000, lasts: 4_000 },
        sendsFor: 7_000
      })
      assert.isAbove(lost, 0)
    })
  )

  it.effect("a gap follows the messages of a sender that learns late that its link was replaced", () =>
    Effect.gen(function* () {
      const stalls: ReadonlyArray<Stall> = [
        { link: "loser", to: "a", frame: 0, lasts: 2_500 },
        { link: "winner", to: "a", frame: 2, lasts: 2_500 }
      ]
      assert.isAbove((yield* play({ change: "a replacement", stalls, sendsFor: 3_500 })).lost, 0)
    })
  )
})

const oneOf = <A>(choices: ReadonlyArray<A>) =>
  Effect.map(Random.next, (share) => choices[Math.floor(share * choices.length)]!)

const anyStall = Effect.all({
  link: oneOf(roles),
  to: oneOf(hosts),
  frame: oneOf([...frames, 2, 2]),
  lasts: Random.nextIntBetween(20, 4_500)
})

const anyPause = Effect.all({
  host: oneOf(hosts),
  at: Random.nextIntBetween(0, 3_000),
  lasts: Random.nextIntBetween(500, 4_000)
})

const anySituation: Effect.Effect<Situation> = Effect.all({
  change: oneOf(changes),
  stalls: Effect.flatMap(oneOf([2, 3, 4]), (count) => Effect.replicateEffect(anyStall, count)),
  pause: Effect.flatMap(anyPause, (pause) => oneOf([pause, undefined])),
  sendsFor: Random.nextIntBetween(1_000, 7_000)
})

describe("in random situations", () => {
  it.effect.each(seeds("1-40,371,593", 2_000))(
    "messages keep their order with several stalls and a pause, seed %i",
    (seed) =>
      Effect.flatMap(Random.withSeed(anySituation, seed), (situation) =>
        play(situation, latency + lengthOf(situation.stalls))
      )
  )
})
