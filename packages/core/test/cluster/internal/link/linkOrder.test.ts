/** Two link tables, between which the test decides when each link's frames arrive. A message is known by its length. */
import { assert, describe, it } from "@effect/vitest"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Queue from "effect/Queue"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { setImmediate as turn } from "node:timers/promises"
import { LinkTable } from "../../../../src/cluster/internal/link/linkTable.ts"
import { frameCost } from "../../../../src/protocol/channel/sendWindow.ts"
import type { Identity } from "../../../../src/protocol/wire/identity.ts"
import { decodeLinkFrame, encodeLinkFrame, type LinkFrame } from "../../../../src/protocol/wire/linkFrames.ts"
import { piecesOf } from "../../../../src/transport/Transport.ts"

const name = "peer@host"
const meta: LinkFrame = { _tag: "Meta", version: 1, metadata: {} }
const nothing = () => {}

/** Lets the links write and read whatever they can. */
const quiet = Effect.replicateEffect(
  Effect.promise(() => turn()),
  6
)

const makeNode = Effect.fnUntraced(function* () {
  const [scope, clock] = [yield* Effect.scope, yield* Clock.Clock]
  const run = Effect.runForkWith(yield* Effect.context<never>())
  const fork = (effect: Effect.Effect<unknown, unknown>) =>
    run(Effect.forkIn(effect, scope, { startImmediately: true }))
  const seen = {
    received: [] as Array<number>,
    gaps: 0,
    since: NaN,
    breaks: 0,
    spans: [] as Array<unknown>,
    violations: [] as Array<string>,
    onDelivered: nothing
  }
  const table: LinkTable = new LinkTable(
    {
      now: () => clock.currentTimeMillisUnsafe(),
      onControl: (link, { _tag }) => (_tag === "Goaway" ? link.close() : table.onReady(link)),
      onMessage: (channel, _from, { length }, span) => {
        seen.spans.push(span)
        seen.received.push(length)
        channel.release(length + frameCost)
      },
      onDelivered: () => seen.onDelivered(),
      onViolation: (_link, reason) => seen.violations.push(reason)
    },
    2_000_000,
    fork,
    (_member, since) => Object.assign(seen, { gaps: seen.gaps + 1, since })
  )
  fork(Stream.runForEach(table.breaks.stream, () => Effect.sync(() => seen.breaks++)))
  const send = (length: number) => {
    const messages = [new Uint8Array(length)]
    table.linkTo(name)!.send("orders", { messages, cost: length + frameCost, settle: undefined, cancel: undefined })
  }
  /** Adds a link whose handshake is over at this end, and that isn't current yet. */
  const addEnd = Effect.gen(function* () {
    const inbox = yield* Queue.unbounded<Uint8Array>()
    const written: Array<Uint8Array> = []
    const link = table.make({
      remote: "memory://peer:1",
      remoteHost: Option.none(),
      proof: { _tag: "Plain" },
      receive: Queue.takeAll(inbox),
      send: (batch) => Effect.sync(() => void written.push(...batch.flatMap(piecesOf).map((it) => Buffer.concat(it)))),
      bytesReceived: () => 0,
      limitFrames: nothing
    })
    table.admit(link.id, { name, instance: "first" } as Identity)
    link.sendControl(meta)
    for (const effect of [link.writer, link.reader([])]) fork(effect)
    const receive = (frames: ReadonlyArray<Uint8Array>) => Effect.andThen(Queue.offerAll(inbox, frames), quiet)
    const retire = () => {
      link.sendControl({ _tag: "Goaway", reason: "replaced" })
      table.retire(link.id)
    }
    return { drop: () => table.drop(link), link, receive, retire, use: () => table.makeCurrent(link.id), written }
  })
  return Object.assign(seen, {
    addEnd,
    numbers: table.nextNumbers,
    send,
    write: (length: number) => Effect.suspend(() => (send(length), quiet))
  })
})

const makePair = Effect.fnUntraced(function* () {
  const [sender, receiver] = [yield* makeNode(), yield* makeNode()]
  const addLink = Effect.gen(function* () {
    const [near, far] = [yield* sender.addEnd, yield* receiver.addEnd]
    const forth = Effect.flatMap(quiet, () => far.receive(near.written.splice(0)))
    const back = Effect.flatMap(quiet, () => near.receive(far.written.splice(0)))
    return { back, exchange: Effect.replicateEffect(Effect.andThen(forth, back), 6), far, forth, near }
  })
  return { addLink, receiver, sender }
})

describe("messages over links that overlap", () => {
  it.effect("keep their order if two links lose, and the later one arrives first", () =>
    Effect.gen(function* () {
      const { addLink, receiver, sender } = yield* makePair()
      const [low, high, winner] = [yield* addLink, yield* addLink, yield* addLink]
      for (const [index, { near }] of [low, high, winner].entries()) {
        near.use()
        yield* sender.write(index + 1)
        if (near !== winner.near) near.retire()
      }
      winner.far.use()
      for (const { far, forth } of [high, low]) {
        far.retire()
        yield* forth
      }
      yield* winner.forth
      assert.deepStrictEqual([receiver.received, receiver.gaps], [[1, 2, 3], 0])
    })
  )

  it.effect("keep their order and stay whole if the sender leaves a link in mid-message, and returns to it", () =>
    Effect.gen(function* () {
      const { addLink, receiver, sender } = yield* makePair()
      const [old, between, winner] = [yield* addLink, yield* addLink, yield* addLink]
      old.near.use()
      old.near.retire()
      old.near.drop()
      yield* sender.write(1)
      yield* sender.write(300_000)
      between.near.use()
      between.far.use()
      yield* between.exchange
      yield* sender.write(2)
      between.near.retire()
      winner.near.use()
      yield* sender.write(3)
      between.far.retire()
      winner.far.use()
      yield* Effect.all([winner.exchange, between.forth, old.forth])
      assert.deepStrictEqual([receiver.received, receiver.gaps], [[1, 300_000, 2, 3], 0])
    })
  )

  it.effect("are dropped with a gap if their link becomes current after later ones were delivered", () =>
    Effect.gen(function* () {
      const { addLink, receiver, sender } = yield* makePair()
      const [abandoned, later] = [yield* addLink, yield* addLink]
      abandoned.near.use()
      yield* sender.write(1)
      abandoned.near.drop()
      later.near.use()
      yield* sender.write(2)
      later.far.use()
      yield* later.forth
      assert.deepStrictEqual(receiver.received, [])
      yield* TestClock.adjust("1 second")
      later.far.retire()
      abandoned.far.use()
      yield* abandoned.forth
      yield* TestClock.adjust("1 second")
      assert.deepStrictEqual([receiver.received, receiver.gaps], [[2], 1])
      assert.isFalse(abandoned.far.link.usable)
    })
  )

  it.effect("are reported if the sender has dropped them, although every link ended cleanly and none follows", () =>
    Effect.gen(function* () {
      const { addLink, receiver, sender } = yield* makePair()
      const old = yield* addLink
      old.near.use()
      old.far.use()
      yield* sender.write(300_000)
      old.far.retire()
      yield* Effect.andThen(old.forth, old.near.receive([encodeLinkFrame({ _tag: "Goaway", reason: "replaced" })]))
      old.far.link.onEndOfStream()
      old.far.drop()
      yield* TestClock.adjust("3 seconds")
      const next = yield* addLink
      next.near.use()
      next.far.use()
      yield* next.forth
      assert.deepStrictEqual(receiver.received, [])
      assert.include(receiver, { gaps: 1, since: 0 })
    })
  )

  it.effect("are reported from the time of the link that last delivered, as a gap and as a break", () =>
    Effect.gen(function* () {
      const { addLink, receiver, sender } = yield* makePair()
      const stalled = yield* addLink
      stalled.near.use()
      stalled.far.use()
      yield* Effect.andThen(sender.write(1), stalled.forth)
      yield* sender.write(2)
      yield* TestClock.adjust("3 seconds")
      const next = yield* addLink
      next.near.use()
      next.far.use()
      yield* Effect.andThen(sender.write(3), next.forth)
      yield* Effect.andThen(TestClock.adjust("1 second"), quiet)
      assert.deepStrictEqual(receiver.received, [1, 3])
      assert.include(receiver, { gaps: 1, since: 0, breaks: 1 })
    })
  )

  it.effect("are reported from the end of the last link if they were dropped while there was none", () =>
    Effect.gen(function* () {
      const { addLink, receiver, sender } = yield* makePair()
      const old = yield* addLink
      old.near.use()
      old.far.use()
      old.near.retire()
      yield* Effect.andThen(old.forth, sender.write(1))
      yield* TestClock.adjust("3 seconds")
      old.near.drop()
      const next = yield* addLink
      const position: LinkFrame = { _tag: "Position", number: 1, first: 1 }
      next.far.use()
      yield* next.far.receive([meta, position].map(encodeLinkFrame))
      assert.include(receiver, { gaps: 1, since: 0 })
    })
  )

  it.effect.each(["sender", "receiver"])("cause no gap or wait if the %s gives up a link without a loss", (who) =>
    Effect.gen(function* () {
      const { addLink, receiver, sender } = yield* makePair()
      const old = yield* addLink
      old.near.use()
      old.far.use()
      yield* Effect.andThen(sender.write(1), old.forth)
      old[who === "sender" ? "near" : "far"].retire()
      yield* old.exchange
      for (const end of [old.near, old.far]) {
        end.link.onEndOfStream()
        end.drop()
      }
      const [next] = [yield* addLink, yield* addLink]
      next.near.use()
      next.far.use()
      yield* Effect.andThen(sender.write(2), next.forth)
      assert.deepStrictEqual([receiver.received, receiver.gaps], [[1, 2], 0])
    })
  )

  it.effect("don't wait for a stalled handshake to bring those that a reset has lost", () =>
    Effect.gen(function* () {
      const { addLink, receiver, sender } = yield* makePair()
      const old = yield* addLink
      old.near.use()
      old.far.use()
      yield* sender.write(1)
      old.near.drop()
      old.far.drop()
      const [next] = [yield* addLink, yield* addLink]
      next.near.use()
      next.far.use()
      yield* Effect.andThen(sender.write(2), next.forth)
      assert.deepStrictEqual([receiver.received, receiver.gaps], [[2], 1])
    })
  )

  it.effect("don't inherit the span of a discarded message", () =>
    Effect.gen(function* () {
      const node = yield* makeNode()
      const end = yield* node.addEnd
      const position: LinkFrame = { _tag: "Position", number: 0, first: 0 }
      const data = (length: number, more: boolean): LinkFrame => ({
        _tag: "Data",
        id: 0,
        more,
        bytes: new Uint8Array(length)
      })
      const span: LinkFrame = { _tag: "Span", id: 0, traceId: "1".repeat(32), spanId: "2".repeat(16) }
      const begun = [meta, position, { _tag: "Channel", id: 0, name: "orders" } as const, span, data(60_000, true)]
      yield* end.receive([...begun, position, data(1, false)].map(encodeLinkFrame))
      assert.deepStrictEqual([node.received, node.spans], [[1], [undefined]])
    })
  )
})

describe("between a clean end and the next link", () => {
  type Numbers = LinkTable["nextNumbers"]
  it.effect.each([
    { what: "a broadcast", gaps: 1, act: (numbers: Numbers) => numbers.onBroadcast() },
    { what: "a refused send", gaps: 1, act: (numbers: Numbers) => numbers.onRefused(name) },
    { what: "a refused send to another node", gaps: 0, act: (numbers: Numbers) => numbers.onRefused("other@host") },
    { what: "silence", gaps: 0, act: nothing }
  ])("$what causes $gaps gaps, although no message follows", ({ act, gaps }) =>
    Effect.gen(function* () {
      const { addLink, receiver, sender } = yield* makePair()
      const old = yield* addLink
      old.near.use()
      old.far.use()
      sender.numbers.onBroadcast()
      old.far.retire()
      yield* old.exchange
      old.far.link.onEndOfStream()
      for (const end of [old.near, old.far]) end.drop()
      act(sender.numbers)
      const next = yield* addLink
      yield* quiet
      next.near.use()
      next.far.use()
      yield* next.forth
      assert.strictEqual(receiver.gaps, gaps)
    })
  )
})

describe("POSITION", () => {
  it.effect("waits for a message on the first link, and is written immediately on a later one", () =>
    Effect.gen(function* () {
      const node = yield* makeNode()
      const [first, second] = [yield* node.addEnd, yield* node.addEnd]
      const tagsOn = ({ written }: typeof first) => written.map((frame) => decodeLinkFrame(frame).value?._tag)
      yield* quiet
      first.use()
      yield* quiet
      assert.deepStrictEqual(tagsOn(first), ["Meta"])
      yield* node.write(1)
      assert.deepStrictEqual(tagsOn(first), ["Meta", "Position", "Channel", "Data"])
      second.use()
      yield* quiet
      assert.deepStrictEqual(tagsOn(second), ["Meta", "Position"])
    })
  )
})

describe("while links change", () => {
  it.effect("a reader that is woken by a change of links can't overtake the unsent messages", () =>
    Effect.gen(function* () {
      const { addLink, receiver, sender } = yield* makePair()
      const [old, next] = [yield* addLink, yield* addLink]
      old.far.use()
      receiver.send(9)
      old.near.use()
      yield* old.back
      yield* sender.write(600_000)
      yield* sender.write(2)
      sender.onDelivered = () => {
        if (sender.received.splice(0).length > 0) sender.send(3)
      }
      for (const end of ["near", "far"] as const) {
        old[end].retire()
        next[end].use()
      }
      yield* Effect.all([old.forth, next.exchange])
      assert.deepStrictEqual(receiver.received, [600_000, 2, 3])
    })
  )

  it.effect("a successor that loses while it is in use still delivers its messages", () =>
    Effect.gen(function* () {
      const { addLink, receiver, sender } = yield* makePair()
      const [old, successor] = [yield* addLink, yield* addLink]
      old.far.use()
      old.far.drop()
      successor.near.use()
      successor.far.retire()
      yield* Effect.andThen(sender.write(1), successor.forth)
      assert.deepStrictEqual(receiver.received, [1])
    })
  )

  it.effect("the gap of a broken link is reported even if the next link breaks after its first frame", () =>
    Effect.gen(function* () {
      const { addLink, receiver } = yield* makePair()
      const old = yield* addLink
      old.far.use()
      old.far.drop()
      const next = yield* addLink
      next.far.use()
      yield* next.forth
      next.far.drop()
      assert.strictEqual(receiver.gaps, 1)
    })
  )
})

describe("a peer breaks the protocol", () => {
  const position: LinkFrame = { _tag: "Position", number: 0, first: 0 }
  const channel: LinkFrame = { _tag: "Channel", id: 0, name: "orders" }
  const data: LinkFrame = { _tag: "Data", id: 0, more: false, bytes: new Uint8Array(1) }
  it.effect.each([
    { what: "DATA before POSITION", frames: [meta, channel, data] },
    { what: "POSITION before META", frames: [position] },
    { what: "a 17th POSITION", frames: [meta, ...Array.from({ length: 17 }, () => position)] }
  ])("if it sends $what", ({ frames }) =>
    Effect.gen(function* () {
      const node = yield* makeNode()
      yield* (yield* node.addEnd).receive(frames.map(encodeLinkFrame))
      assert.lengthOf(node.violations, 1)
      assert.include(node.violations[0], "POSITION")
    })
  )
})
