/**
 * Frames that nodes of the last release have sent, in hexadecimal. A failure means that this commit, or this version of effect,
 * cannot exchange calls with that release.
 */
import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { readFileSync } from "node:fs"
import * as ClusterRpc from "../src/index.ts"
import { makeNodesWith, type TestNode } from "./support/nodes.ts"

interface Recording {
  /**
   * The prefix of the recorded caller's instance ID, which each frame contains and the test
   * replaces.
   */
  readonly caller: string
  readonly requests: ReadonlyArray<string>
  readonly replies: ReadonlyArray<string>
}

const { caller, replies, requests }: Recording = JSON.parse(
  readFileSync(new URL("recorded.json", import.meta.url), "utf8")
)

const Recorded = RpcGroup.make(
  Rpc.make("Double", { payload: { value: Schema.Int }, success: Schema.Int, error: Schema.String }),
  Rpc.make("Count", { success: Schema.Int, stream: true }),
  Rpc.make("Hang")
)

describe("the frames recorded from the last release", () => {
  const start = Effect.gen(function* () {
    const { a, b, warnings } = yield* makeNodesWith("lan", "a", "b")
    const send = Effect.fnUntraced(function* (to: TestNode, frames: ReadonlyArray<string>) {
      const sender = yield* to === b ? a.cluster.openSender("gc/calls") : b.cluster.openSender("gc/calls/answers")
      for (const frame of frames) {
        yield* TestClock.adjust("10 millis")
        yield* sender.send(
          to.name,
          Buffer.from(frame.replace(caller, a.cluster.self.instance.slice(0, caller.length)), "hex")
        )
      }
      yield* TestClock.adjust("10 millis")
    })
    return { a, b, send, warnings }
  })

  const serve = Effect.fnUntraced(function* (node: TestNode) {
    const events: Array<string> = []
    const note = (event: string) => Effect.sync(() => void events.push(event))
    const handlers = Recorded.toLayer({
      Double: ({ value }, { headers }) =>
        Effect.flatMap(Effect.orDie(Effect.currentSpan), ({ traceId }) =>
          Effect.as(note(value < 0 ? `${value}` : `${value} ${headers["shop"]} ${traceId}`), 0)
        ),
      Count: () => Stream.concat(Stream.make(1, 2), Stream.drain(Stream.fromEffect(note("acknowledged")))),
      Hang: () => Effect.onInterrupt(Effect.andThen(note("hangs"), Effect.never), () => note("interrupted"))
    })
    const server = ClusterRpc.layerServer("recorded", Recorded, {
      disableTracing: false,
      onDisconnect: () => note("closed")
    })
    yield* node.run(Layer.build(Layer.provide(server, handlers)))
    return events
  })

  it.effect("are understood by today's server if a caller sent them", () =>
    Effect.gen(function* () {
      const { b, send, warnings } = yield* start
      const events = yield* serve(b)
      yield* send(b, requests)
      const first = "21 tea 0af7651916cd43dd8448eb211c80319c"
      assert.deepStrictEqual(events, [first, "-1", "acknowledged", "hangs", "interrupted", "closed"])
      assert.isEmpty(warnings)
    })
  )

  it.effect("are understood by today's caller if a server sent them", () =>
    Effect.gen(function* () {
      const { a, b, send, warnings } = yield* start
      yield* b.cluster.annotate("rpc.recorded", "4")
      yield* TestClock.adjust("100 millis")
      const { any } = yield* a.run(ClusterRpc.makeClients("recorded", Recorded))
      const results = yield* Effect.forkChild(
        Effect.all([any.Double({ value: 21 }), Effect.flip(any.Double({ value: -1 })), Stream.runCollect(any.Count())])
      )
      yield* send(a, replies)
      assert.deepStrictEqual(yield* Fiber.join(results), [42, "negative", [1, 2]])
      assert.isEmpty(warnings)
    })
  )

  it.effect("are logged with the reason if they are cut off, and start no handler", () =>
    Effect.gen(function* () {
      const { b, send, warnings } = yield* start
      const events = yield* serve(b)
      yield* send(b, [(requests[0] as string).slice(0, 100)])
      assert.isEmpty(events)
      assert.match(warnings.join(), /^cannot read a call message from node@a: the request's header is incomplete/)
    })
  )
})
