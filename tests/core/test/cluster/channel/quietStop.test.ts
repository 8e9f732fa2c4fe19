import { assert, describe, it } from "@effect/vitest"
import { Channel } from "@gc/core"
import { closable } from "@gc/harness/closable"
import { TestNodes } from "@gc/testkit"
import { Effect, Layer, Logger, Schema, Stream } from "effect"
import { TestClock } from "effect/testing"

class Changes extends Channel.Service<Changes>()("app/Changes", { name: "changes", schema: Schema.Number }) {}

const WriterLive = Layer.effectDiscard(
  Changes.use(({ broadcast }) => Effect.forkScoped(Effect.forever(Effect.delay(broadcast(1), 200))))
).pipe(Layer.provide(Changes.layer))

type Work = Effect.Effect<void>

const reading = <A>(open: Effect.Effect<A, unknown, unknown>, pool: Work, read: (channel: A) => Work) =>
  Layer.effectDiscard(Effect.flatMap(Effect.tap(open, pool), (channel) => Effect.forkScoped(read(channel))))

/** Apps with a pool that is slow to close, either after their channel or between its reader and the channel. */
const apps = {
  "a pool below a service": (pool: Work, handle: Work) =>
    Changes.layerHandler(() => handle).pipe(Layer.provide(Changes.layer), Layer.provide(Layer.effectDiscard(pool))),
  "a pool above a service": (pool: Work, handle: Work) =>
    Changes.layerHandler(() => handle).pipe(Layer.provide(Layer.effectDiscard(pool)), Layer.provide(Changes.layer)),
  "a typed channel": (pool: Work, handle: Work) =>
    reading(Channel.make("changes", Schema.Number), pool, ({ messages }) => Stream.runForEach(messages, () => handle)),
  "a byte channel": (pool: Work, handle: Work) =>
    reading(Channel.bytes("changes"), pool, ({ receive }) => Effect.forever(Effect.andThen(receive, handle)))
}

describe.for(Object.entries(apps))("an app with %s that stops while a peer keeps sending", ([name, app]) => {
  const warningsOf = (closesIn: number, handle: Work, hasSignal = false) => {
    const warnings: Array<unknown> = []
    const logger = Logger.make(({ logLevel, message }) => {
      if (logLevel === "Warn" && !String(message).includes("test clock")) warnings.push(message)
    })
    return Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["app", "peer"])
      const { close, layer } = closable(
        app(
          Effect.addFinalizer(() => Effect.sleep(closesIn)),
          handle
        )
      )
      yield* nodes.app.build(layer)
      yield* nodes.peer.build(WriterLive)
      yield* TestClock.adjust(1_100)
      if (!hasSignal) yield* run(close)
      yield* nodes.app.stop
      return warnings
    }).pipe(Effect.provide(Logger.layer([logger])))
  }

  it.effect("gets no warning", () => Effect.map(warningsOf(1_000, Effect.void), assert.isEmpty))

  it.effect("gets no warning after a signal, even if that takes longer than messages wait", () =>
    Effect.map(warningsOf(8_000, Effect.void, true), assert.isEmpty)
  )

  // gc doesn't learn when a loop around `receive` stops.
  const count = name === "a byte channel" ? 1 : 0
  it.effect(`gets ${count} warnings if its reader is busy, but nothing is waiting for it`, () =>
    Effect.map(warningsOf(1_000, Effect.sleep(190)), (warnings) => assert.lengthOf(warnings, count))
  )

  it.effect("is warned about a backlog", () => Effect.map(warningsOf(1_000, Effect.never, true), assert.isNotEmpty))
})
