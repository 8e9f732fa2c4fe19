import { assert, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import { Context, Effect, Layer } from "effect"
import { TestClock } from "effect/testing"
import { Feed, Online, Rooms } from "../../src/chat-server/services.ts"
import { WorkLive } from "../../src/chat-server/work.ts"

const App = Layer.provideMerge(WorkLive, [
  Rooms.layer,
  Feed.layer,
  Online.layer
])

it.effect("a room still answers after a node has crashed", () =>
  Effect.gen(function* () {
    const { nodes, run } = yield* TestNodes.make(["a", "b"])
    const rooms = Context.get(yield* nodes.a.build(App), Rooms)
    yield* nodes.b.build(App)

    yield* nodes.b.kill
    yield* TestClock.adjust("10 seconds")

    const say = rooms.for("lobby").Say({ room: "lobby", text: "hello" })
    assert.strictEqual(yield* run(say), 1)
  })
)
