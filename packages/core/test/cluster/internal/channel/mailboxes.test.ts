import { assert, describe, it } from "@effect/vitest"
import * as Deferred from "effect/Deferred"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Scheduler from "effect/Scheduler"
import type { Message } from "../../../../src/cluster/Channel.ts"
import { frameCost } from "../../../../src/protocol/channel/sendWindow.ts"
import { quietMailboxes } from "./quietMailboxes.ts"

/** Counts the operations that fibers run. */
class CountingScheduler extends Scheduler.MixedScheduler {
  operations = 0

  override shouldYield(fiber: Fiber.Fiber<unknown, unknown>): boolean {
    this.operations++
    return super.shouldYield(fiber)
  }
}

const passes = async (count: number): Promise<void> => {
  for (let pass = 0; pass < count; pass++) await new Promise((resolve) => setImmediate(resolve))
}

const opened = () => {
  const mailboxes = quietMailboxes()
  const mailbox = mailboxes.open("chat")
  if (mailbox === undefined) throw new Error("the channel is open already")
  const credit = { released: 0 }
  const sender = { release: (cost: number) => void (credit.released += cost) }
  const deliver = (text: string): void => {
    mailboxes.deliver("chat", "a@host", Buffer.from(text), sender, undefined, () => 0)
    mailboxes.wake()
  }
  return { mailboxes, mailbox, deliver, credit }
}

type Batch = ReadonlyArray<Message<Uint8Array>>

const textsOf = (messages: Batch) => messages.map(({ message }) => String(message))

describe("a mailbox", () => {
  it.effect("delivers each message to one of the waiting readers", () =>
    Effect.gen(function* () {
      const { deliver, mailbox } = opened()
      const readers = yield* Effect.forEach([1, 2], () => Effect.forkChild(mailbox.take, { startImmediately: true }))
      deliver("first")
      yield* Effect.yieldNow
      deliver("second")
      const taken = yield* Effect.forEach(readers, Fiber.join)
      assert.deepStrictEqual(taken.map(textsOf), [["first"], ["second"]])
    })
  )

  it("does not wake its readers if it is closed with unread messages", async () => {
    const { deliver, mailbox, mailboxes } = opened()
    deliver("unread")
    mailboxes.close("chat")
    const scheduler = new CountingScheduler()
    const reader = Effect.runFork(mailbox.take, { scheduler })
    await passes(3)
    const before = scheduler.operations
    await passes(10)
    assert.isAbove(before, 0)
    assert.strictEqual(scheduler.operations, before)
    assert.isUndefined(reader.pollUnsafe())
    await Effect.runPromise(Fiber.interrupt(reader))
  })
})

describe("messages that a reader borrows with consume", () => {
  it.effect("hold their senders' credit until the reader's effect ends, while later ones wait", () =>
    Effect.gen(function* () {
      const { credit, deliver, mailbox } = opened()
      const done = yield* Deferred.make<string>()
      deliver("first")
      deliver("second")
      let lent: Batch = []
      const reader = yield* Effect.forkChild(
        mailbox.consume((messages) => {
          lent = messages
          return Deferred.await(done)
        }),
        { startImmediately: true }
      )
      assert.deepStrictEqual(textsOf(lent), ["first", "second"])
      deliver("third")
      assert.strictEqual(credit.released, 0)
      yield* Deferred.succeed(done, "answer")
      assert.strictEqual(yield* Fiber.join(reader), "answer")
      assert.strictEqual(credit.released, 11 + 2 * frameCost)
      assert.deepStrictEqual(yield* mailbox.consume((messages) => Effect.succeed(textsOf(messages))), ["third"])
    })
  )

  it.effect("release their credit when the effect fails, throws or is interrupted", () =>
    Effect.gen(function* () {
      const { credit, deliver, mailbox } = opened()
      const cost = 1 + frameCost
      deliver("1")
      assert.strictEqual(yield* Effect.flip(mailbox.consume(() => Effect.fail("no"))), "no")
      assert.strictEqual(credit.released, cost)
      deliver("2")
      const thrown = yield* Effect.exit(
        mailbox.consume((): Effect.Effect<void> => {
          throw new Error("defect")
        })
      )
      assert.isTrue(Exit.isFailure(thrown))
      assert.strictEqual(credit.released, 2 * cost)
      deliver("3")
      const reader = yield* Effect.forkChild(
        mailbox.consume(() => Effect.never),
        { startImmediately: true }
      )
      assert.strictEqual(credit.released, 2 * cost)
      yield* Fiber.interrupt(reader)
      assert.strictEqual(credit.released, 3 * cost)
    })
  )

  it("are read once or kept for the next reader, at whatever step a reader is interrupted", async () => {
    const outcomes = new Set<number>()
    for (let at = 1; at <= 12; at++) {
      const { credit, deliver, mailbox } = opened()
      /** Interrupts its fiber before an operation. */
      class Interrupting extends Scheduler.MixedScheduler {
        operations = 0

        override shouldYield(fiber: Fiber.Fiber<unknown, unknown>): boolean {
          if (++this.operations !== at) return false
          fiber.interruptUnsafe()
          return true
        }
      }
      deliver("first")
      let looked = 0
      const reading = mailbox.consume(() => {
        looked++
        return Effect.void
      })
      await Effect.runPromiseExit(reading, { scheduler: new Interrupting() })
      outcomes.add(looked)
      assert.strictEqual(credit.released, looked * (5 + frameCost), `interrupted before operation ${at}`)
      deliver("second")
      const left = await Effect.runPromise(mailbox.take)
      assert.deepStrictEqual(textsOf(left), looked === 0 ? ["first", "second"] : ["second"])
    }
    assert.strictEqual(outcomes.size, 2, "some looked, some did not")
  })

  it.effect("can be read until the effect ends, even if the channel is closed", () =>
    Effect.gen(function* () {
      const { credit, deliver, mailbox, mailboxes } = opened()
      const closed = yield* Deferred.make<void>()
      deliver("lent")
      const reader = yield* Effect.forkChild(
        mailbox.consume((messages) => Effect.as(Deferred.await(closed), textsOf(messages))),
        { startImmediately: true }
      )
      mailboxes.close("chat")
      assert.strictEqual(credit.released, 0)
      yield* Deferred.succeed(closed, undefined)
      assert.deepStrictEqual(yield* Fiber.join(reader), ["lent"])
      assert.strictEqual(credit.released, 4 + frameCost)
    })
  )
})
