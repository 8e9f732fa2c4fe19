import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import { LinkWriter } from "../../../../src/cluster/internal/link/linkWriter.ts"
import { setDirectSender } from "../../../../src/transport/internal/fastPath.ts"
import type { Connection, OutboundFrame } from "../../../../src/transport/Transport.ts"

/** A connection with room for a number of batches, and a source of numbered frames. */
const make = Effect.fnUntraced(function* (room: number, longest = Infinity, hasFiber = true) {
  const written: Array<Array<number>> = []
  const waiting: Array<() => void> = []
  const numbers = (batch: ReadonlyArray<OutboundFrame>) =>
    batch.map((frame) => (frame instanceof Uint8Array ? (frame[0] ?? -1) : -1))
  const send: Connection["send"] = (batch) =>
    Effect.callback((resume) => {
      const go = (): void => {
        written.push(numbers(batch))
        resume(Effect.void)
      }
      if (written.length < room) go()
      else waiting.push(go)
    })
  const direct = { longest, more: (): void => {} }
  setDirectSender(send, {
    room: (more) => {
      direct.more = more
      return direct.longest
    },
    trySend: (batch) => {
      if (written.length >= room) return false
      written.push(numbers(batch))
      return true
    }
  })
  const connection: Connection = {
    remote: "test://",
    remoteHost: Option.none(),
    proof: { _tag: "Plain" },
    receive: Effect.never,
    send,
    bytesReceived: () => 0,
    limitFrames: () => {}
  }
  const queue: Array<number> = []
  let onNext = (): void => {}
  const ended = { is: false }
  const writer = new LinkWriter(connection, {
    hasEnded: () => ended.is,
    hasFrames: () => queue.length > 0,
    next: (longest) => {
      const batch = queue
        .splice(0, longest < 0 ? assert.fail("there is no room") : Math.min(longest, 3))
        .map((number) => Uint8Array.of(number))
      if (batch.length > 0) onNext()
      return batch
    },
    onAccepted: () => {}
  })
  const say = (...more: ReadonlyArray<number>): void => {
    queue.push(...more)
    writer.notify()
  }
  const fiber = yield* Effect.forkChild(hasFiber ? writer.run : Effect.void, { startImmediately: true })
  return { direct, writer, written, say, ended, fiber, waiting, whenAsked: (act: () => void) => (onNext = act) }
})

const turn = Effect.promise(() => Promise.resolve())

describe("the frames of a link", () => {
  it.effect("are written together at the end of the event loop's turn", () =>
    Effect.gen(function* () {
      const { say, written } = yield* make(10)
      say(1)
      say(2)
      assert.deepStrictEqual(written, [])
      yield* turn
      assert.deepStrictEqual(written, [[1, 2]])
      say(1, 2, 3, 4, 5, 6, 7)
      yield* turn
      assert.deepStrictEqual(written.slice(1), [[1, 2, 3], [4, 5, 6], [7]])
    })
  )

  it.effect("are written early, once per turn, when 4 KiB are waiting", () =>
    Effect.gen(function* () {
      const { say, writer, written } = yield* make(10)
      say(1)
      writer.notify(4_095)
      assert.deepStrictEqual(written, [])
      writer.notify(1)
      assert.deepStrictEqual(written, [[1]])
      say(2)
      writer.notify(10_000)
      assert.deepStrictEqual(written, [[1]])
      yield* turn
      assert.deepStrictEqual(written, [[1], [2]])
    })
  )

  it.effect("skip batching after eight turns with a single send each, until a turn has more", () =>
    Effect.gen(function* () {
      const { say, writer, written } = yield* make(100)
      /** Sends in one turn, and returns the number of writes before its end, and in all of it. */
      const writesOf = Effect.fnUntraced(function* (sends: number) {
        written.length = 0
        for (let index = 0; index < sends; index++) {
          say(index)
          writer.notify(128)
        }
        const early = written.length
        yield* turn
        return `${early} of ${written.length}`
      })
      const ones = Array.from({ length: 8 }, () => 1)
      assert.deepStrictEqual(yield* Effect.forEach([...ones, 1, 3, 3, 1], writesOf), [
        ...ones.map(() => "0 of 1"),
        "1 of 1",
        "1 of 2",
        "0 of 1",
        "0 of 1"
      ])
    })
  )

  it.effect("are written at once by flush, before later ones", () =>
    Effect.gen(function* () {
      const { say, writer, written } = yield* make(10)
      say(1, 2, 3, 4)
      writer.flush()
      assert.deepStrictEqual(written, [[1, 2, 3], [4]])
      say(5)
      yield* turn
      assert.deepStrictEqual(written.slice(2), [[5]])
    })
  )

  it.effect("wait until the connection has room, or until flush", () =>
    Effect.gen(function* () {
      const { direct, say, writer, written } = yield* make(10, -1)
      say(1, 2, 3)
      yield* turn
      assert.deepStrictEqual(written, [])
      direct.longest = 2
      direct.more()
      assert.deepStrictEqual(written, [[1, 2], [3]])
      direct.longest = -1
      say(4, 5)
      yield* turn
      assert.lengthOf(written, 2)
      writer.flush()
      assert.deepStrictEqual(written.slice(2), [[4, 5]])
    })
  )

  it.effect("stay in order if more arrive while a batch is built, or the connection is full", () =>
    Effect.gen(function* () {
      const { ended, fiber, say, waiting, whenAsked, written } = yield* make(2)
      let said = 0
      whenAsked(() => {
        if (said++ < 3) say(10 + said)
      })
      say(1)
      yield* turn
      yield* turn
      yield* Effect.yieldNow
      assert.deepStrictEqual(written, [[1], [11]])
      assert.lengthOf(waiting, 1)
      for (const go of waiting.splice(0)) go()
      yield* Effect.yieldNow
      for (const go of waiting.splice(0)) go()
      yield* Effect.yieldNow
      assert.deepStrictEqual(written, [[1], [11], [12], [13]])
      say(2)
      ended.is = true
      yield* turn
      yield* Effect.yieldNow
      for (const go of waiting.splice(0)) go()
      yield* Effect.yieldNow
      assert.deepStrictEqual(written.at(-1), [2], "what there was is written though it has ended")
      assert.isDefined(fiber.pollUnsafe())
    })
  )
})

describe("a link writer that has no fiber yet", () => {
  const started = Effect.fnUntraced(function* (room: number) {
    const made = yield* make(room, Infinity, false)
    const forks = { count: 0 }
    made.writer.start(() => forks.count++)
    return { ...made, forks }
  })

  it.effect("forks a fiber only when the connection refuses a batch", () =>
    Effect.gen(function* () {
      const { forks, say, written } = yield* started(1)
      say(1)
      yield* turn
      assert.deepStrictEqual([written, forks.count], [[[1]], 0])
      for (const number of [2, 3]) {
        say(number)
        yield* turn
      }
      assert.deepStrictEqual([written, forks.count], [[[1]], 1])
    })
  )

  it.effect("forks a fiber when the link ends, even after a defect", () =>
    Effect.gen(function* () {
      const { ended, forks, say, whenAsked, writer } = yield* started(9)
      whenAsked(() => assert.fail("a defect"))
      say(1)
      assert.throws(() => writer.flush(), "a defect")
      ended.is = true
      yield* turn
      assert.strictEqual(forks.count, 1)
    })
  )
})
