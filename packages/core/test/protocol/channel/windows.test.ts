import { describe, expect, it } from "vitest"
import { eachMessage, messageRunAt } from "../../../src/protocol/channel/messageRun.ts"
import { ReceiveBudget, ReceiveWindow } from "../../../src/protocol/channel/receiveWindow.ts"
import {
  type DataFrames,
  defaultMaxMessageSize,
  frameCost,
  initialWindow,
  maxLinkExtra,
  worthSending
} from "../../../src/protocol/channel/sendWindow.ts"
import { concat } from "../../../src/protocol/wire/bytes.ts"
import { withPrefix } from "../../../src/protocol/wire/frames.ts"
import { dataHead, decodeLinkFrame } from "../../../src/protocol/wire/linkFrames.ts"
import { outgoing, Sender } from "./sendModel.ts"

const data = (channel: number, length: number, more = false) =>
  withPrefix(concat(dataHead(channel, more), new Uint8Array(length)))

const receiver = (budget = new ReceiveBudget(1_000_000)) => new ReceiveWindow(0, budget)

describe("a run of consecutive whole messages in a chunk", () => {
  const two = concat(data(3, 5), data(3, 0))
  const run = { count: 2, cost: 5 + 2 * frameCost, end: two.length }

  it.for([
    ["the end of the chunk", new Uint8Array(0)],
    ["another channel", data(4, 1)],
    ["a piece", data(3, 1, true)],
    ["an incomplete frame", data(3, 9).subarray(0, -1)],
    ["a frame that is too long", data(3, 97)]
  ] as const)("ends before %s", ([, next]) => {
    expect(messageRunAt(concat(two, next), 0, 3, 100, 1_000)).toEqual(run)
    expect(messageRunAt(concat(two, next), two.length, 3, 100, 1_000)).toBeUndefined()
  })

  it("includes only as many messages as the available credit allows", () => {
    expect(messageRunAt(two, 0, 3, 100, run.cost)).toEqual(run)
    expect(messageRunAt(two, 0, 3, 100, run.cost - 1)?.count).toBe(1)
    expect(messageRunAt(two, 0, 3, 100, frameCost + 4)).toBeUndefined()
  })

  it("passes the start and end of each payload to eachMessage", () => {
    const shown: Array<number> = []
    eachMessage(concat(two, data(4, 1)), 0, run, (start, end) => shown.push(start, end))
    expect(shown).toEqual([8, 13, 21, 21])
  })
})

describe("the receiving half of a channel", () => {
  it("forgets discarded pieces, and gives their credit and their memory back", () => {
    const budget = new ReceiveBudget(200_000)
    const [window, ...others] = [receiver(budget), receiver(budget), receiver(budget)] as const
    const piece = new Uint8Array(190_000)
    for (const each of [window, ...others]) each.receive(piece, 0, piece.length, true)
    window.discardPieces()
    expect(others.map((each) => each.credit())).toEqual([piece.length + frameCost, piece.length + frameCost])
    expect(window.credit()).toBe(piece.length + frameCost)
    window.receive(Uint8Array.of(1), 0, 1, true)
    expect(window.receive(Uint8Array.of(2), 0, 1, false)).toEqual(Uint8Array.of(1, 2))
  })

  it("is exhausted once the sender lacks the credit for the smallest piece", () => {
    const window = receiver()
    window.accept({ count: 1, cost: initialWindow - worthSending - frameCost, end: 0 })
    expect(window.isExhausted).toBe(false)
    window.accept({ count: 1, cost: 1, end: 0 })
    expect(window.isExhausted).toBe(true)
  })

  it("accepts a run of messages until it has to grant credit, and counts it like single ones", () => {
    const window = receiver()
    expect(window.room).toBe(initialWindow / 2 - 1)
    window.accept({ count: 3, cost: window.room, end: 0 })
    expect([window.room, window.credit(), window.received, window.isDrained]).toEqual([0, 0, 3, false])
    window.receive(new Uint8Array(0), 0, 0, false)
    const cost = initialWindow / 2 - 1 + frameCost
    expect([window.credit(), window.received]).toEqual([cost, 4])
    window.consumed(cost)
    expect(window.isDrained).toBe(true)
  })

  it("accepts a run up to the sender's remaining credit while a whole window is unread", () => {
    const window = receiver()
    window.accept({ count: 1, cost: initialWindow / 2, end: 0 })
    window.credit()
    window.accept({ count: 1, cost: initialWindow / 2, end: 0 })
    expect(window.room).toBe(initialWindow / 2)
  })

  it("accepts no run of messages, and is not drained, in the middle of a message", () => {
    const window = receiver()
    window.receive(new Uint8Array(1), 0, 1, true)
    expect([window.room, window.isDrained, window.isWhole]).toEqual([0, false, false])
  })

  it("returns a borrowed message as a view", () => {
    const chunk = Uint8Array.of(1, 2, 3, 4, 5).subarray(1)
    const message = receiver().receive(chunk, 1, 3, false, chunk.buffer) as Uint8Array
    expect([...message]).toEqual([3, 4])
    expect(message.buffer).toBe(chunk.buffer)
  })

  it("keeps the chunk instead of copying a message that fills at least a quarter of it", () => {
    const budget = new ReceiveBudget(1_000)
    const chunk = new Uint8Array(400)
    expect([receiver(budget).copy(chunk, 8, 107).buffer === chunk.buffer, budget.keepsChunk]).toEqual([false, false])
    expect([receiver(budget).copy(chunk, 4, 400).buffer === chunk.buffer, budget.keepsChunk]).toEqual([true, false])
    expect([receiver(budget).copy(chunk, 8, 108).buffer === chunk.buffer, budget.keepsChunk]).toEqual([true, true])
  })

  it("returns its extra credit to the link's budget when the channel ends", () => {
    const budget = new ReceiveBudget(1_000_000)
    const window = receiver(budget)
    window.accept({ count: 1, cost: initialWindow, end: 0 })
    window.consumed(initialWindow)
    expect(window.credit()).toBe(2 * initialWindow)
    for (let extra = initialWindow; extra < maxLinkExtra; extra += initialWindow) budget.lendWindow()
    expect(budget.lendWindow()).toBe(false)
    window.end()
    expect([budget.lendWindow(), budget.lendWindow()]).toEqual([true, false])
  })

  it("grants extra credit only once for each full window that is read", () => {
    const window = receiver()
    window.accept({ count: 1, cost: initialWindow, end: 0 })
    window.consumed(initialWindow)
    expect([window.credit(), window.credit(), window.credit()]).toEqual([2 * initialWindow, 0, 0])
  })

  it("shares memory among unread messages, and gives it up once all are read", () => {
    const window = receiver()
    const memoryOfNext = () => (window.receive(new Uint8Array(1_000), 0, 100, false) as Uint8Array).buffer
    const [, second, third] = Array.from({ length: 3 }, memoryOfNext)
    window.consumed(3 * (100 + frameCost))
    const [, later] = Array.from({ length: 2 }, memoryOfNext)
    expect([third === second, later === second]).toEqual([true, false])
  })

  it("keeps the message count unsigned above 2^31", () => {
    const window = receiver()
    window.accept({ count: 2 ** 31, cost: 0, end: 0 })
    window.receive(new Uint8Array(0), 0, 0, false)
    expect(window.received).toBe(2 ** 31 + 1)
  })
})

describe("the sending half of a channel", () => {
  it("stops before a piece that is longer than the caller accepts", () => {
    const window = new Sender()
    window.push(outgoing(10, 11))
    expect([window.fill([], Infinity, 10), window.waiting]).toEqual([14, 1])
  })

  it("sends a SPAN frame before each traced message, but not before its further pieces", () => {
    const window = new Sender()
    const span = { traceId: "1".repeat(32), spanId: "2".repeat(16) }
    window.push(outgoing(1))
    window.push({ ...outgoing(2, 70_000), span })
    const frames: Array<DataFrames | Uint8Array> = []
    window.fill(frames, Infinity)
    const spanFrame = { ok: true, value: { _tag: "Span", id: 7, ...span } }
    const sent = frames.map((frame) => (frame instanceof Uint8Array ? decodeLinkFrame(frame) : frame[1].length))
    expect(sent).toEqual([1, spanFrame, 2, spanFrame, 65_536, 4_464])
  })

  it("counts a message as sent once its last piece is", () => {
    const window = new Sender()
    window.push(outgoing(1, 70_000))
    expect([1, 2, 3].map(() => window.next() && window.sent)).toEqual([1, 1, 2])
  })

  it("is empty after its unsent messages were taken", () => {
    const window = new Sender()
    window.push(outgoing(1, 2))
    expect([window.takeUnsent().length, window.waiting, window.queued]).toEqual([1, 0, 0])
  })

  it("keeps the order of thousands of waiting messages", () => {
    const window = new Sender()
    const all = Array.from({ length: 2_500 }, () => outgoing(0))
    for (const each of all) window.push(each)
    expect(all.every((each) => window.next()?.completes === each)).toBe(true)
    expect(window.ready).toBe(false)
  })

  it("starts the next message at its first byte after takeUnsent removed a partly sent one", () => {
    const window = new Sender()
    window.push(outgoing(70_000))
    window.next()
    window.takeUnsent()
    window.push(outgoing(3))
    expect(window.next()?.bytes.length).toBe(3)
  })
})

describe("the receive budget that the channels of a link share", () => {
  it("allows messages of 16 MiB by default", () => {
    expect(defaultMaxMessageSize).toBe(2 ** 24)
  })

  it("exempts no channel from the limit on unread bytes while few messages are unfinished", () => {
    const budget = new ReceiveBudget(1_000_000)
    const window = receiver(budget)
    expect(budget.mayExceedWindow(window)).toBe(true)
    receiver(budget).accept({ count: 1, cost: 65 * initialWindow, end: 0 })
    expect(budget.isCrowded(window)).toBe(true)
  })

  it("gives a channel no more credit until it is read, if the link holds many unread bytes", () => {
    const budget = new ReceiveBudget(defaultMaxMessageSize)
    receiver(budget).accept({ count: 1, cost: 65 * initialWindow, end: 0 })
    const window = receiver(budget)
    const cost = initialWindow / 2
    window.receive(new Uint8Array(cost - frameCost), 0, cost - frameCost, false)
    expect(window.credit()).toBe(0)
    window.consumed(cost)
    expect(window.credit()).toBe(cost)
  })
})
