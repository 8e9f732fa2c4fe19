import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Queue from "effect/Queue"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { setImmediate as turn } from "node:timers/promises"
import type { Link } from "../../../../src/cluster/internal/link/link.ts"
import { LinkTable } from "../../../../src/cluster/internal/link/linkTable.ts"
import { frameCost } from "../../../../src/protocol/channel/sendWindow.ts"
import type { Outbound, Outcome } from "../../../../src/cluster/internal/link/outgoingChannels.ts"
import type { Identity } from "../../../../src/protocol/wire/identity.ts"
import { decodeLinkFrame, encodeLinkFrame, type LinkFrame } from "../../../../src/protocol/wire/linkFrames.ts"
import { type Connection, piecesOf } from "../../../../src/transport/Transport.ts"

const connection: Connection = {
  remote: "memory://peer:1",
  remoteHost: Option.none(),
  proof: { _tag: "Plain" },
  receive: Effect.never,
  send: () => Effect.void,
  bytesReceived: () => 0,
  limitFrames: () => {}
}

const peer = { name: "peer@host", instance: "first" } as Identity

const nothing = () => {}

/** A message without credit, so that its sender waits. */
const makeMessage = () => {
  const outcomes: Array<Outcome> = []
  const message: Outbound = {
    messages: [new Uint8Array(600_000)],
    cost: 600_000 + frameCost,
    span: undefined,
    settle: (outcome) => outcomes.push(outcome),
    cancel: undefined
  }
  return { message, outcomes }
}

/** A table without links, and the names in its reports of breaks and gaps. */
const emptyTable = Effect.gen(function* () {
  const context = yield* Effect.context<never>()
  const [breaks, gaps, messages]: [Array<string>, Array<string>, Array<number>] = [[], [], []]
  const table = new LinkTable(
    {
      now: () => 0,
      onControl: nothing,
      onMessage: (_channel, _from, bytes) => messages.push(bytes.length),
      onDelivered: nothing,
      onViolation: nothing
    },
    1_000_000,
    (effect) => Effect.runForkWith(context)(effect),
    (member) => gaps.push(member)
  )
  yield* Effect.forkChild(
    Stream.runForEach(table.breaks.stream, (name) => Effect.sync(() => breaks.push(name))),
    { startImmediately: true }
  )
  return { breaks, gaps, messages, table }
})

/** Acts as a link does when the POSITION of its peer arrives. */
const receivePosition = (table: LinkTable, link: Link): void => {
  link.order.continueAt(0, 0)
  table.onReady(link)
}

/** A current link, and a function that opens the next one. */
const linkInUse = Effect.gen(function* () {
  const { breaks, gaps, table } = yield* emptyTable
  const next = (): Link => {
    const link = table.make(connection)
    table.admit(link.id, peer)
    table.makeCurrent(link.id)
    return link
  }
  return { breaks, gaps, next, old: next(), table }
})

/** A current link with an unsent message, which is then retired. */
const giveUp = Effect.gen(function* () {
  const { next, old, table } = yield* linkInUse
  const { message, outcomes } = makeMessage()
  old.send("orders", message)
  table.retire(old.id)
  return { next, old, outcomes, table }
})

describe("a link that is being closed", () => {
  it.effect("closes after a second, and passes its unsent messages to a new link within 5 s", () =>
    Effect.gen(function* () {
      const { next, old, outcomes, table } = yield* giveUp
      yield* TestClock.adjust("1 second")
      assert.isFalse(old.usable)
      table.drop(old)
      yield* TestClock.adjust("3 seconds")
      assert.deepStrictEqual(outcomes, [])
      assert.strictEqual(old.unsent.messages, 1)
      const successor = next()
      assert.strictEqual(successor.unsent.messages, 1)
      yield* TestClock.adjust("10 seconds")
      assert.deepStrictEqual(outcomes, [])
      assert.strictEqual(table.linkTo(peer.name), successor)
    })
  )

  it.effect("keeps its messages in order when a sender resumes with the next link", () =>
    Effect.gen(function* () {
      const { next, old, table } = yield* linkInUse
      const send = (length: number, settle?: () => void): void => {
        const messages = [new Uint8Array(length)]
        const cost = length + frameCost
        table.linkTo(peer.name)?.send("orders", { messages, cost, span: undefined, settle, cancel: undefined })
      }
      yield* Effect.forkChild(old.writer, { startImmediately: true })
      send(100_000)
      send(200_000, () => send(3))
      yield* Effect.yieldNow
      send(2)
      const [[, unsent] = []] = next().takeUnsent()
      assert.deepStrictEqual(
        unsent?.map(({ messages }) => messages[0]?.length),
        [200_000, 2, 3]
      )
    })
  )

  it.effect("reports its messages as lost after 5 s without another link", () =>
    Effect.gen(function* () {
      const { outcomes, table } = yield* giveUp
      yield* TestClock.adjust("4 seconds")
      assert.deepStrictEqual(outcomes, [])
      yield* TestClock.adjust("1 second")
      assert.deepStrictEqual(outcomes, ["lost"])
      assert.isUndefined(table.linkTo(peer.name))
    })
  )

  it.effect("is reported as broken a second time if messages sent after it closed are lost", () =>
    Effect.gen(function* () {
      const { old, table } = yield* giveUp
      const broken: Array<string> = []
      yield* Effect.forkChild(
        Stream.runForEach(table.breaks.stream, (name) => Effect.sync(() => broken.push(name))),
        { startImmediately: true }
      )
      yield* TestClock.adjust("1 second")
      table.drop(old)
      assert.deepStrictEqual(broken, [peer.name])
      const outcomes: Array<Outcome> = []
      table.linkTo(peer.name)?.send("questions", {
        messages: [new Uint8Array(10)],
        cost: 10 + frameCost,
        settle: (outcome) => outcomes.push(outcome),
        cancel: undefined
      })
      assert.deepStrictEqual(outcomes, ["sent"])
      yield* TestClock.adjust("4 seconds")
      assert.deepStrictEqual(broken, [peer.name, peer.name])
    })
  )
})

describe("a link that carried messages in place of a closed one", () => {
  it.effect("is still usable if another link becomes the current one before it does", () =>
    Effect.gen(function* () {
      const { old, table } = yield* linkInUse
      const [second, third] = [table.make(connection), table.make(connection)]
      for (const { id } of [second, third]) table.admit(id, peer)
      table.drop(old)
      assert.strictEqual(table.linkTo(peer.name), third)
      table.makeCurrent(second.id)
      table.retire(second.id)
      table.makeCurrent(third.id)
      assert.isTrue(third.usable)
    })
  )
})

describe("a link that ends during its handshake", () => {
  const handshaking = (table: LinkTable): Link => {
    const link = table.make(connection)
    table.admit(link.id, peer)
    return link
  }

  it.effect("reports neither a broken link nor a message gap, because it has carried no message", () =>
    Effect.gen(function* () {
      const { breaks, gaps, table } = yield* emptyTable
      const [givenUp, kept] = [handshaking(table), handshaking(table)]
      table.drop(givenUp)
      table.makeCurrent(kept.id)
      table.onReady(kept)
      table.drop(handshaking(table))
      table.onReady(kept)
      yield* TestClock.adjust("1 second")
      assert.deepStrictEqual({ breaks, gaps }, { breaks: [], gaps: [] })
    })
  )

  it.effect("keeps the message gap of the peer's next run", () =>
    Effect.gen(function* () {
      const { gaps, table } = yield* emptyTable
      const toNextRun = (): Link => {
        const link = table.make(connection)
        table.admit(link.id, { ...peer, instance: "second" })
        table.makeCurrent(link.id)
        receivePosition(table, link)
        return link
      }
      const toDeadRun = handshaking(table)
      table.drop(toNextRun())
      table.drop(toDeadRun)
      toNextRun()
      assert.deepStrictEqual(gaps, [peer.name])
    })
  )

  it.effect.each(["before", "after"])("reports a message gap if it began %s the previous link closed cleanly", (when) =>
    Effect.gen(function* () {
      const { gaps, next, old, table } = yield* linkInUse
      const early = when === "before" ? handshaking(table) : undefined
      const goaway = encodeLinkFrame({ _tag: "Goaway", reason: "replaced" })
      yield* Effect.forkChild(old.reader([goaway]), { startImmediately: true })
      assert.isTrue(old.isReadToEnd)
      table.drop(old)
      table.drop(early ?? handshaking(table))
      receivePosition(table, next())
      assert.deepStrictEqual(gaps, [peer.name])
    })
  )
})

describe("three changes of metadata in one turn of the event loop", () => {
  const meta = (version: number): LinkFrame => ({ _tag: "Meta", version, metadata: {} })

  /** Returns the frames that `act` makes one of `size` links write: the version of each META, and the tags of others. */
  const writtenBy = Effect.fnUntraced(function* (size: number, act: (table: LinkTable, link: Link) => void) {
    const { table } = yield* emptyTable
    const written: Array<number | string> = []
    const send: Connection["send"] = (batch) =>
      Effect.sync(() => {
        for (const bytes of batch) {
          const frame = bytes instanceof Uint8Array ? decodeLinkFrame(bytes) : undefined
          written.push(
            frame?.ok !== true ? "Data" : frame.value._tag === "Meta" ? frame.value.version : frame.value._tag
          )
        }
      })
    const [link] = Array.from({ length: size }, (_, index) => {
      const each = table.make({ ...connection, send })
      table.admit(each.id, { ...peer, name: `p${index}@host` })
      table.makeCurrent(each.id)
      return each
    }) as [Link]
    act(table, link)
    yield* Effect.forkChild(link.writer, { startImmediately: true })
    return written
  })

  it.effect.each([
    [15, [1, 2, 3]],
    [16, [3]]
  ] as const)("are sent, by a node with %i links, as the versions %j", ([size, versions]) =>
    Effect.gen(function* () {
      const written = yield* writtenBy(size, (table, { id }) => {
        for (const version of [1, 2, 3]) table.sendControl(id, meta(version))
      })
      assert.deepStrictEqual(written, [...versions, "Position"])
    })
  )

  it.effect("are not overtaken by an ACK or a message that follows one of them", () =>
    Effect.gen(function* () {
      const written = yield* writtenBy(16, (table, link) => {
        table.sendControl(link.id, meta(1))
        table.sendControl(link.id, { _tag: "HeartbeatAck", seq: 1 })
        table.sendControl(link.id, meta(2))
        link.send("orders", {
          messages: [new Uint8Array(1)],
          cost: 1 + frameCost,
          settle: undefined,
          cancel: undefined
        })
        table.sendControl(link.id, meta(3))
      })
      assert.deepStrictEqual(written, [1, "HeartbeatAck", 3, "Position", "Channel", "Data"])
    })
  )
})

describe("a link to one run of a peer, when a link to another run becomes current", () => {
  /** Returns the lengths of the messages that arrive over the first link. It sends one before the second link, if `isEarly`, and one after. */
  const arrivals = Effect.fnUntraced(function* (isEarly: boolean) {
    const [near, far] = [yield* emptyTable, yield* emptyTable]
    const frames = yield* Queue.unbounded<Uint8Array>()
    const link = near.table.make({ ...connection, receive: Queue.takeAll(frames) })
    near.table.admit(link.id, peer)
    yield* Effect.forkChild(link.reader([]), { startImmediately: true })
    const send: Connection["send"] = (batch) =>
      Effect.asVoid(
        Queue.offerAll(
          frames,
          batch.flatMap(piecesOf).map((pieces) => Buffer.concat(pieces))
        )
      )
    const sender = far.table.make({ ...connection, send })
    sender.takeOver(undefined)
    yield* Effect.forkChild(sender.writer, { startImmediately: true })
    const greetAndSend = (length: number) => {
      near.table.makeCurrent(link.id)
      sender.sendControl({ _tag: "Meta", version: 1, metadata: {} })
      return sendOne(length)
    }
    const sendOne = (length: number) => {
      sender.send("orders", { ...makeMessage().message, messages: [new Uint8Array(length)], cost: length + frameCost })
      return Effect.replicateEffect(
        Effect.promise(() => turn()),
        10
      )
    }
    if (isEarly) yield* greetAndSend(1)
    const other = near.table.make(connection)
    near.table.admit(other.id, { ...peer, instance: "second" })
    near.table.makeCurrent(other.id)
    yield* isEarly ? sendOne(2) : greetAndSend(2)
    return near.messages
  })

  it.effect("drops its further messages", () => Effect.map(arrivals(true), (got) => assert.deepStrictEqual(got, [1])))

  it.effect("delivers its messages if it was still in its handshake, and then becomes current itself", () =>
    Effect.map(arrivals(false), (got) => assert.deepStrictEqual(got, [2]))
  )
})
