/** Streams that run again after an interruption, which the generated situations don't contain. */
import { assert, describe, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import { Dynamic, Persisted, Uninterruptible } from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as EffectCluster from "../src/index.ts"
import { settings, withLog } from "./support/virtualNodes.ts"

const numbers = { success: Schema.Int, stream: true } as const

const Report = Entity.make("Report", [
  Rpc.make("Rows", numbers).annotate(Persisted, true),
  Rpc.make("Export", numbers).annotate(Persisted, true).annotate(Uninterruptible, "server"),
  Rpc.make("Print", numbers)
    .annotate(Persisted, true)
    .annotate(Dynamic, (annotations) => Context.add(annotations, Uninterruptible, "server")),
  Rpc.make("Throw")
])

/** Opens a stream that takes two seconds to close, and gives it up during a partition, before its first item. */
const giveUp = Effect.fnUntraced(function* (tag: "Rows" | "Export" | "Print") {
  const { network, nodes, run } = yield* TestNodes.make(["web", "worker"])
  const counts = { opened: 0, closed: 0 }
  const [opened, closing] = [Latch.makeUnsafe(), Latch.makeUnsafe()]
  const close = closing.open.pipe(
    Effect.andThen(Effect.sleep("2 seconds")),
    Effect.map(() => counts.closed++)
  )
  const stream = () => {
    counts.opened++
    opened.openUnsafe()
    return Stream.ensuring(Stream.fromEffectRepeat(Effect.delay(Effect.succeed(1), "1 second")), close)
  }
  let throws = 0
  const ReportLive = Report.toLayer(
    {
      Rows: stream,
      Export: stream,
      Print: stream,
      Throw: () => Rpc.fork(throws++ === 0 ? Effect.die("a bug") : Effect.void)
    },
    { disableFatalDefects: false }
  )
  const onWorker = yield* nodes.worker.build(Layer.provideMerge(ReportLive, EffectCluster.layer(settings())))
  const onWeb = yield* nodes.web.build(EffectCluster.layerClientOnly(settings()))
  const remote = (yield* Effect.provide(Report.client, onWeb))("sales")
  const reader = yield* Effect.forkScoped(Stream.runDrain(remote[tag]()))
  yield* run(opened.await)
  yield* network.partition([["web"]])
  reader.interruptUnsafe()
  return { closing, counts, local: (yield* Effect.provide(Report.client, onWorker))("sales"), run }
})

describe("a persisted stream whose reader has given up", () => {
  it.effect("is interrupted again if its entity restarts while it closes", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { closing, counts, local, run } = yield* giveUp("Rows")
        yield* run(Effect.andThen(closing.await, local.Throw()))
        yield* run(Effect.sleep("30 seconds"))
        assert.deepStrictEqual(counts, { opened: 2, closed: 2 })
      })
    )
  )

  it.effect("doesn't keep starting again if it is uninterruptible", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { counts, run } = yield* giveUp("Export")
        yield* run(Effect.sleep("30 seconds"))
        assert.deepStrictEqual(counts, { opened: 1, closed: 0 })
      })
    )
  )

  it.effect("stops starting again, with a warning, if only its request is uninterruptible", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const { counts, run } = yield* giveUp("Print")
        yield* run(Effect.sleep("40 seconds"))
        const { opened } = counts
        yield* run(Effect.sleep("30 seconds"))
        assert.strictEqual(counts.opened, opened)
        assert.lengthOf(
          log.filter((line) => line.includes("stream of Report stays open")),
          1
        )
      })
    )
  )
})
