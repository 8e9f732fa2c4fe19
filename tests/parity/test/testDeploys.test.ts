/** A node that a test stops finishes its work, as it does after SIGTERM, with the test tools of either API. */
import { assert, describe, it } from "@effect/vitest"
import { testCluster } from "@gc/node/testing"
import * as Registry from "@gc/registry"
import { TestNodes } from "@gc/testkit"
import { Context, Effect, Fiber, Layer } from "effect"
import { TestClock } from "effect/testing"
import { once } from "node:events"

class Rooms extends Registry.Service<Rooms>()("Rooms", { name: "rooms" }) {}

describe("a command that is running when a test stops its holder", () => {
  it.effect("finishes with @gc/testkit", () =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      const hold = Rooms.use((rooms) => rooms.hold("lobby", () => Effect.as(Effect.sleep("1 second"), "finished")))
      yield* nodes.a.build(Layer.provide(Layer.effectDiscard(hold), Rooms.layer))
      const rooms = Context.get(yield* nodes.b.build(Rooms.layer), Rooms)
      const call = yield* Effect.forkChild(rooms.call("lobby", null))
      yield* TestClock.adjust(200)
      yield* nodes.a.stop
      assert.strictEqual(yield* run(Fiber.join(call)), "finished")
    })
  )

  it("finishes with @gc/node/testing, while the other node sees the holder as stopping", async () => {
    await using net = await testCluster(["a", "b"])
    const { a, b } = net.nodes
    const [here, there] = await net.run(Promise.all([a.registry("rooms"), b.registry("rooms")]))
    const started = Promise.withResolvers<void>()
    here.hold("lobby", async () => {
      started.resolve()
      await once(b, "updated")
      return b.members.map(({ state }) => state)
    })
    const call = there.call("lobby", null)
    await net.run(started.promise)
    await a.leave()
    assert.sameMembers((await net.run(call)) as Array<string>, ["stopping", "alive"])
  })
})
