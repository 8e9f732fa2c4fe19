import { assert, describe, it } from "@effect/vitest"
import * as Cause from "effect/Cause"
import * as Deferred from "effect/Deferred"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Queue from "effect/Queue"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as ClusterRpc from "../../src/index.ts"
import { linked } from "../support/linked.ts"

class Stopped extends Schema.TaggedError<Stopped>()("Stopped", { after: Schema.Int }) {}

const Numbers = RpcGroup.make(
  Rpc.make("Count", { payload: { to: Schema.Int }, success: Schema.Int, error: Stopped, stream: true }),
  Rpc.make("Queued", { payload: { to: Schema.Int }, success: Schema.Int, stream: true }),
  Rpc.make("Endless", { success: Schema.Int, stream: true }),
  Rpc.make("Throw", { success: Schema.Int, stream: true })
)

/** A server that counts the numbers of its endless stream, and reports the end of that stream. */
const numbers = Effect.fnUntraced(function* () {
  const made = { count: 0 }
  const ended = yield* Deferred.make<Exit.Exit<unknown, unknown>>()
  const server = ClusterRpc.layerServer("numbers", Numbers).pipe(
    Layer.provide(
      Numbers.toLayer({
        Count: ({ to }) =>
          to >= 0 ? Stream.range(1, to) : Stream.concat(Stream.range(1, -to), Stream.fail(new Stopped({ after: -to }))),
        Queued: Effect.fnUntraced(function* ({ to }) {
          const queue = yield* Queue.unbounded<number, Cause.Done>()
          yield* Queue.offerAll(
            queue,
            Array.from({ length: to }, (_, index) => index + 1)
          )
          yield* Queue.end(queue)
          return queue
        }),
        Endless: () =>
          Stream.fromEffectRepeat(Effect.sync(() => ++made.count)).pipe(
            Stream.onExit((exit) => Deferred.succeed(ended, exit))
          ),
        Throw: (): Stream.Stream<number> => {
          throw new Error("thrown")
        }
      })
    )
  )
  return { server, made, ended }
})

describe("a stream over a link", () => {
  it.live("emits all elements in order, then ends or fails like its handler", () =>
    Effect.gen(function* () {
      const client = yield* linked((yield* numbers()).server, ClusterRpc.makeClients("numbers", Numbers))
      const all = Array.from({ length: 5_000 }, (_, index) => index + 1)
      assert.deepStrictEqual(yield* Stream.runCollect(client.Count({ to: 5_000 })), all)
      const got: Array<number> = []
      const failing = Stream.runForEach(client.Count({ to: -3 }), (value) => Effect.sync(() => got.push(value)))
      assert.deepStrictEqual(yield* Effect.flip(failing), new Stopped({ after: 3 }))
      assert.deepStrictEqual(got, [1, 2, 3])
      assert.match(String(yield* Effect.exit(Stream.runDrain(client.Throw()))), /thrown/)
    })
  )

  it.live("can be produced from a queue, and read as a queue with asQueue", () =>
    Effect.gen(function* () {
      const client = yield* linked((yield* numbers()).server, ClusterRpc.makeClients("numbers", Numbers))
      assert.deepStrictEqual(yield* Stream.runCollect(client.Queued({ to: 3 })), [1, 2, 3])
      const queue = yield* client.Count({ to: 3 }, { asQueue: true })
      assert.deepStrictEqual(yield* Stream.runCollect(Stream.fromQueue(queue)), [1, 2, 3])
    })
  )

  it.live("waits for its reader, and interrupts its handler when the reader stops", () =>
    Effect.gen(function* () {
      const { ended, made, server } = yield* numbers()
      const client = yield* linked(server, ClusterRpc.makeClients("numbers", Numbers))
      const first = client.Endless(undefined, { streamBufferSize: 1 }).pipe(Stream.take(5), Stream.runCollect)
      assert.deepStrictEqual(yield* first, [1, 2, 3, 4, 5])
      assert.isTrue(Exit.hasInterrupts(yield* Deferred.await(ended)))
      // Five values have been read, one is in the buffer, one is waiting for the buffer, and one
      // more has been requested.
      assert.isAtMost(made.count, 8)
    })
  )

  it.live("ends on both sides if its reader cannot decode an element, without affecting other streams", () =>
    Effect.gen(function* () {
      const { ended, server } = yield* numbers()
      const Other = RpcGroup.make(
        Rpc.make("Endless", { success: Schema.String, stream: true }),
        Rpc.make("Count", { payload: { to: Schema.Int }, success: Schema.Int, error: Stopped, stream: true })
      )
      const client = yield* linked(server, ClusterRpc.makeClients("numbers", Other))
      const other = yield* client.Count({ to: 1_000 }, { asQueue: true, streamBufferSize: 1 })
      const exit = yield* Effect.exit(Stream.runDrain(client.Endless()))
      assert.isTrue(Exit.isFailure(exit) && Cause.hasDies(exit.cause))
      assert.isTrue(Exit.hasInterrupts(yield* Deferred.await(ended)))
      assert.lengthOf(yield* Stream.runCollect(Stream.fromQueue(other)), 1_000)
    })
  )

  it.live("interrupts its handler when its reader is interrupted, even while an element waits for the buffer", () =>
    Effect.gen(function* () {
      const { ended, server } = yield* numbers()
      const client = yield* linked(server, ClusterRpc.makeClients("numbers", Numbers))
      const reading = yield* Deferred.make<void>()
      const reader = yield* Effect.forkChild(
        Stream.runForEach(client.Endless(undefined, { streamBufferSize: 1 }), () =>
          Effect.andThen(Deferred.succeed(reading, undefined), Effect.never)
        )
      )
      yield* Deferred.await(reading)
      yield* Fiber.interrupt(reader)
      assert.isTrue(Exit.hasInterrupts(yield* Deferred.await(ended)))
    })
  )
})
