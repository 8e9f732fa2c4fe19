import { assert } from "@effect/vitest"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import { seededIntegers } from "../../../internal/seededRandom.ts"
import { within } from "../check.ts"
import { batchOf, connect, type End, join, listen, numbered, numberIn, receiveCount, type Subject } from "./subject.ts"
import type { TransportSection } from "./subject.ts"

const frameCount = 600

/** Sends frames of random sizes in random batches. Each has its number at the beginning and in its last byte. */
const sendAll = (from: End, seed: string) =>
  Effect.gen(function* () {
    const next = seededIntegers(seed)
    for (let number = 0; number < frameCount;) {
      const length = Math.min(1 + (next() % 12), frameCount - number)
      const frames = Array.from({ length }, () => {
        const frame = numbered(9 + (next() % 4000), number)
        frame[frame.length - 1] = number++ & 0xff
        return frame
      })
      yield* from.send(batchOf(frames))
    }
  })

const receiveAll = (subject: Subject, to: End) =>
  Effect.map(receiveCount(subject, to, frameCount), (frames) =>
    frames.forEach((frame, index) => {
      assert.deepStrictEqual([numberIn(frame), frame.at(-1)], [index, index & 0xff])
    })
  )

/** Allows more time, because all connections share the processor. */
const withMoreTime = (subject: Subject): Subject => {
  const patience = Duration.max(Duration.seconds(20), Duration.fromInputUnsafe(subject.capabilities.patience ?? 0))
  return { ...subject, soon: (what, effect) => within(patience, what, effect) }
}

export const stress: TransportSection = {
  name: "stress",
  checks: [
    {
      name: "many connections transfer data in both directions at once",
      run: Effect.fnUntraced(function* (given) {
        const subject = withMoreTime(given)
        const listener = yield* listen(subject)
        const pairs = yield* Effect.forEach(
          Array.from({ length: 12 }, (_, index) => index),
          () => join(subject, listener)
        )
        const dialed = pairs.map(({ near }, index) =>
          Effect.all([sendAll(near, `there ${index}`), receiveAll(subject, near)], { concurrency: 2 })
        )
        // The accepted connections may be in a different order than the dials, so every connection
        // carries the same sequence of numbers.
        const accepted = pairs.map(({ far }, index) =>
          Effect.all([sendAll(far, `back ${index}`), receiveAll(subject, far)], { concurrency: 2 })
        )
        yield* Effect.all([...dialed, ...accepted], { concurrency: "unbounded" })
      })
    },
    {
      name: "a hundred connections open and close",
      run: Effect.fnUntraced(function* (subject) {
        const listener = yield* listen(subject)
        const serving = yield* Effect.forkChild(
          Effect.forever(
            Effect.scoped(
              Effect.flatMap(listener.accept, (far) => Effect.flatMap(far.receive, (frames) => far.send(frames)))
            )
          )
        )
        for (let round = 0; round < 100; round++) {
          const echoed = Effect.gen(function* () {
            const near = yield* subject.transport.dial(listener.addresses[0]!, subject.security)
            yield* near.send([numbered(100, round)])
            assert.strictEqual(numberIn((yield* near.receive)[0]), round)
          })
          yield* subject.soon(`connection ${round}`, Effect.scoped(echoed))
        }
        assert.isUndefined(serving.pollUnsafe(), "the listener must keep running")
        yield* Fiber.interrupt(serving)
      })
    },
    {
      name: "a thousand pings are answered",
      run: Effect.fnUntraced(function* (subject) {
        const { far, near } = yield* connect(subject)
        const echo = Effect.forever(Effect.flatMap(far.receive, (frames) => far.send(frames)))
        const echoing = yield* Effect.forkChild(echo)
        for (let round = 0; round < 1000; round++) {
          yield* subject.soon("send", near.send([numbered(9, round)]))
          assert.strictEqual(numberIn((yield* receiveCount(subject, near, 1))[0]!), round)
        }
        yield* Fiber.interrupt(echoing)
      })
    }
  ]
}
