import { assert, describe, it } from "@effect/vitest"
import { Channel } from "@gc/core"
import { TestNodes } from "@gc/testkit"
import { Deferred, Effect, Fiber, Layer, Option, Schema } from "effect"
import { TestClock } from "effect/testing"

class Questions extends Channel.Service<Questions>()("Questions", { name: "questions", schema: Schema.Int }) {}
class Replies extends Channel.Service<Replies>()("Replies", { name: "replies", schema: Schema.Int }) {}

const ChannelsLive = Layer.merge(Questions.layer, Replies.layer)

const EchoLive = Questions.layerHandler(({ from, message }) => Replies.use(({ send }) => send(from, message)))

describe.for(["running", "stopping"])("a node that is %s, and starts a handler for each job", (phase) => {
  it.effect.each([0, 100, 700, 1_200])("gets every reply without a delay, with %i ms between its jobs", (pause) =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["app", "peer"])
      yield* nodes.peer.build(Layer.provide(EchoLive, ChannelsLive))
      const channels = yield* nodes.app.build(ChannelsLive)
      if (phase === "stopping") nodes.app.cluster.unstableInternals().shutdown.begin()
      const job = Effect.fnUntraced(function* (number: number) {
        const reply = yield* Deferred.make<number>()
        const asking = Questions.use(({ send }) => send(nodes.peer.cluster.self.name, number))
        return yield* Effect.provide(
          Effect.andThen(asking, Effect.timeoutOption(Deferred.await(reply), 50)),
          Replies.layerHandler(({ message }) => Deferred.succeed(reply, message))
        )
      })
      const jobs = Effect.forEach([1, 2, 3], (number) => Effect.delay(job(number), pause))
      const running = yield* Effect.forkChild(Effect.provide(jobs, channels))
      yield* TestClock.adjust("10 seconds")
      assert.deepStrictEqual(yield* Fiber.join(running), [1, 2, 3].map(Option.some))
    })
  )
})
