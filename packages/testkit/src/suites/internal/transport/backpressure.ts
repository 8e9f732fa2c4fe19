import { assert } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import { within } from "../check.ts"
import {
  type End,
  connect,
  isSame,
  numbered,
  numberIn,
  reasonOf,
  receiveCount,
  awaitStall,
  type Subject,
  closeTimeout,
  type TransportSection
} from "./subject.ts"

const size = 60_000

/** Sends until `send` suspends. Returns the number of accepted frames, and the fiber of the sender. */
const fill = Effect.fnUntraced(function* (subject: Subject, from: End, to: End) {
  to.limitFrames(1 << 20)
  const state = { sent: 0 }
  const sending = yield* Effect.forkChild(
    Effect.forever(
      Effect.suspend(() => from.send([numbered(size, state.sent)])).pipe(
        Effect.andThen(Effect.sync(() => state.sent++))
      )
    )
  )
  yield* awaitStall(subject, () => state.sent * size)
  assert.isUndefined(sending.pollUnsafe(), "the sender must wait")
  return { state, sending }
})

/** A frame whose bytes depend on its number. */
const patterned = (number: number): Uint8Array => {
  const frame = new Uint8Array(200 + ((number * 37) % 3_800))
  for (let index = 0; index < frame.length; index++) frame[index] = (number * 31 + index * 7) & 0xff
  return frame
}

export const backpressure: TransportSection = {
  name: "backpressure",
  checks: [
    {
      name: "send suspends until the peer reads",
      run: Effect.fnUntraced(function* (subject) {
        const { far, near } = yield* connect(subject)
        const { sending, state } = yield* fill(subject, near, far)
        const blockedAt = state.sent
        let next = 0
        const draining = Effect.gen(function* () {
          while (next < blockedAt + 20) {
            for (const frame of yield* subject.soon("receive", far.receive)) {
              assert.strictEqual(numberIn(frame), next++)
              assert.strictEqual(frame.length, size)
            }
          }
        })
        yield* draining
        assert.isAbove(state.sent, blockedAt, "the sender must continue")
        yield* subject.soon("interrupting a send", Fiber.interrupt(sending))
      })
    },
    {
      name: "small frames arrive complete and in order after waiting",
      run: Effect.fnUntraced(function* (subject) {
        const { far, near } = yield* connect(subject)
        let sent = 0
        let bytes = 0
        const sending = yield* Effect.forkChild(
          Effect.forever(
            Effect.gen(function* () {
              const batch = [patterned(sent), patterned(sent + 1), patterned(sent + 2)] as const
              const length = batch.reduce((sum, frame) => sum + frame.length, 0)
              yield* near.send(batch)
              sent += batch.length
              bytes += length
            })
          )
        )
        yield* awaitStall(subject, () => bytes)
        const waited = sent
        for (let received = 0; received < waited;) {
          for (const frame of yield* subject.soon("receive", far.receive)) {
            assert.isTrue(isSame(frame, patterned(received)), `frame ${received} of ${waited}`)
            received++
          }
        }
        yield* subject.soon("interrupting a send", Fiber.interrupt(sending))
      })
    },
    {
      name: "a blocked direction does not block the other",
      run: Effect.fnUntraced(function* (subject) {
        const { far, near } = yield* connect(subject)
        yield* fill(subject, near, far)
        for (let round = 0; round < 20; round++) {
          yield* subject.soon("sending in the other direction", far.send([numbered(1000, round)]))
          assert.strictEqual(numberIn((yield* receiveCount(subject, near, 1))[0]!), round)
        }
      })
    },
    {
      name: "a blocked connection does not block another",
      run: Effect.fnUntraced(function* (subject) {
        const blocked = yield* connect(subject)
        yield* fill(subject, blocked.near, blocked.far)
        const other = yield* connect(subject)
        yield* subject.soon("send on another connection", other.near.send([numbered(9, 1)]))
        yield* receiveCount(subject, other.far, 1)
      })
    },
    {
      name: "a scope closes within a second if the peer does not read, and the waiting send fails",
      run: Effect.fnUntraced(function* (subject) {
        const { far, near } = yield* connect(subject)
        const { sending } = yield* fill(subject, near, far)
        yield* within(closeTimeout, "closing with a blocked peer", near.close)
        const exit = yield* subject.soon("the end of a waiting send", Fiber.await(sending))
        assert.isTrue(Exit.hasFails(exit), "it must fail with a TransportError")
      })
    },
    {
      name: "a scope closes within a second despite unread bytes",
      run: Effect.fnUntraced(function* (subject) {
        const { far, near } = yield* connect(subject)
        const { sending } = yield* fill(subject, near, far)
        yield* within(closeTimeout, "closing with unread bytes", far.close)
        const exit = yield* subject.soon("the end of a waiting send", Fiber.await(sending))
        assert.isTrue(Exit.hasFails(exit), "it must fail with a TransportError")
      })
    },
    {
      name: "a listener closes within a second despite a blocked connection",
      run: Effect.fnUntraced(function* (subject) {
        const { far, listener, near } = yield* connect(subject)
        yield* fill(subject, far, near)
        yield* within(closeTimeout, "closing the listener", listener.close)
        const reason = yield* reasonOf(
          subject,
          "a dial to it",
          Effect.scoped(subject.transport.dial(listener.addresses[0]!, subject.security))
        ).pipe(Effect.map((found) => found._tag))
        if (subject.capabilities.refusal) assert.strictEqual(reason, "Refused")
      })
    }
  ]
}
