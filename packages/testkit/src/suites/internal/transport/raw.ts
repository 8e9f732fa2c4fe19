import type { Connection } from "@gc/core/Transport"
import { assert } from "@effect/vitest"
import * as Deferred from "effect/Deferred"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Scope from "effect/Scope"
import { until, within } from "../check.ts"
import {
  accept,
  addressOf,
  assertEnded,
  dial,
  join,
  listen,
  onlyIn,
  numbered,
  numberIn,
  type OpenListener,
  type Profile,
  reasonOf,
  receiveCount,
  type Subject,
  closeTimeout,
  type TransportSection
} from "./subject.ts"

const noRaw = ({ capabilities }: Profile) =>
  capabilities.raw === undefined ? "no raw connections were given" : undefined

const openRaw = (subject: Subject, listener: OpenListener) =>
  subject.soon("a raw connection", subject.capabilities.raw!(addressOf(listener)))

/** Accepts all connections, and returns the number in the first frame. */
const firstNumber = Effect.fnUntraced(function* (subject: Subject, listener: OpenListener) {
  const number = yield* Deferred.make<number>()
  const read = (far: Connection) => Effect.flatMap(far.receive, ([frame]) => Deferred.succeed(number, numberIn(frame)))
  const each = Effect.flatMap(listener.accept, (far) => Effect.forkScoped(Effect.ignore(read(far))))
  yield* Effect.forkScoped(Effect.ignore(Effect.forever(each)))
  return yield* subject.soon("the first frame", Deferred.await(number))
})

export const silentPeers: TransportSection = {
  name: "silent connections",
  skip: noRaw,
  checks: [
    {
      name: "silent connections do not block others",
      run: Effect.fnUntraced(function* (subject) {
        const listener = yield* listen(subject)
        for (let count = 0; count < 5; count++) yield* openRaw(subject, listener)
        if (subject.mode === "plain") yield* Effect.forEach([1, 2, 3, 4, 5], () => accept(subject, listener))
        const { far, near } = yield* join(subject, listener)
        yield* near.send([numbered(9, 1)])
        yield* receiveCount(subject, far, 1)
      })
    },
    {
      name: "a hundred silent connections do not block others",
      run: Effect.fnUntraced(function* (subject) {
        const listener = yield* listen(subject)
        for (let count = 0; count < 100; count++) yield* openRaw(subject, listener)
        const near = yield* dial(subject, listener)
        yield* subject.soon("send", near.send([numbered(9, 1)]))
        assert.strictEqual(yield* firstNumber(subject, listener), 1)
      })
    },
    {
      name: "connections that close at once do no harm",
      run: Effect.fnUntraced(function* (subject) {
        const listener = yield* listen(subject)
        for (let count = 0; count < 10; count++) {
          const gone = openRaw(subject, listener).pipe(
            Effect.flatMap(({ write }) => (count % 2 === 0 ? Effect.void : write(new Uint8Array([0, 0, 1]))))
          )
          yield* Effect.scoped(gone)
        }
        const near = yield* dial(subject, listener)
        yield* subject.soon("send", near.send([numbered(9, 1)]))
        assert.strictEqual(yield* firstNumber(subject, listener), 1)
      })
    },
    {
      name: "a listener closes within a second despite a silent connection, and ends it",
      run: Effect.fnUntraced(function* (subject) {
        const listener = yield* listen(subject)
        const silent = yield* openRaw(subject, listener)
        yield* within(closeTimeout, "closing the listener", listener.close)
        yield* subject.soon("the end of the silent connection", silent.ended)
      })
    }
  ]
}

export const malformed: TransportSection = {
  name: "invalid frames",
  skip: (profile) => noRaw(profile) ?? onlyIn("plain")(profile),
  checks: [
    {
      name: "a frame with a too large length is refused before its body",
      run: Effect.fnUntraced(function* (subject) {
        const listener = yield* listen(subject)
        const stream = yield* openRaw(subject, listener)
        const far = yield* accept(subject, listener)
        yield* stream.write(new Uint8Array([0x7f, 0xff, 0xff, 0xff]))
        const reason = yield* reasonOf(subject, "the refusal", far.receive)
        assert.strictEqual(reason._tag, "FrameTooLarge")
        assert.strictEqual(reason._tag === "FrameTooLarge" && reason.declared, 0x7fffffff)
      })
    },
    {
      name: "an empty frame is malformed, and frames before it are received",
      run: Effect.fnUntraced(function* (subject) {
        const listener = yield* listen(subject)
        const stream = yield* openRaw(subject, listener)
        const far = yield* accept(subject, listener)
        yield* stream.write(new Uint8Array([0, 0, 0, 1, 7, 0, 0, 0, 0, 0, 0, 0, 1, 7]))
        assert.deepStrictEqual(yield* receiveCount(subject, far, 1), [new Uint8Array([7])])
        assert.strictEqual((yield* reasonOf(subject, "the refusal", far.receive))._tag, "FrameMalformed")
      })
    },
    {
      name: "a frame can arrive byte by byte, and each byte is counted",
      run: Effect.fnUntraced(function* (subject) {
        const listener = yield* listen(subject)
        const stream = yield* openRaw(subject, listener)
        const far = yield* accept(subject, listener)
        const receiving = yield* Effect.forkChild(receiveCount(subject, far, 1), { startImmediately: true })
        const bytes = [0, 0, 0, 3, 7, 8, 9]
        for (const [index, byte] of bytes.entries()) {
          yield* stream.write(new Uint8Array([byte]))
          yield* subject.soon(
            "the count of a byte",
            until(() => far.bytesReceived() === index + 1)
          )
        }
        assert.deepStrictEqual(yield* Fiber.join(receiving), [new Uint8Array([7, 8, 9])])
      })
    },
    {
      name: "a connection that ends inside a frame delivers no part of it",
      run: Effect.fnUntraced(function* (subject) {
        const listener = yield* listen(subject)
        const scope = yield* Scope.make()
        const stream = yield* Scope.provide(openRaw(subject, listener), scope)
        const far = yield* accept(subject, listener)
        yield* stream.write(new Uint8Array([0, 0, 0, 9, 1, 2, 3]))
        yield* Scope.close(scope, Exit.void)
        assertEnded((yield* reasonOf(subject, "the end of the connection", far.receive))._tag)
      })
    }
  ]
}
