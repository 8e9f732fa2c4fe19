import { assert, describe, it } from "@effect/vitest"
import type { Cluster } from "@gc/core/Cluster"
import * as Registry from "@gc/registry"
import { TestNodes } from "@gc/testkit"
import { Context, Effect, Layer, Schema } from "effect"
import { TestClock } from "effect/testing"
import { expectTypeOf } from "vitest"

class Missing extends Schema.TaggedError<Missing>()("Missing", {}) {}

class Rooms extends Registry.Service<Rooms>()("Rooms", {
  name: "rooms",
  input: Schema.Int,
  output: Schema.Int,
  error: Missing
}) {}

class Scores extends Context.Service<Scores, Map<string, number>>()("Scores") {}
class Bonus extends Context.Service<Bonus, number>()("Bonus") {}
class Events extends Context.Service<Events, Array<string>>()("Events") {}

/** Each of the three functions needs a service of its own, and a room calls the lobby of its own registry. */
const RoomsLive = Rooms.layerServer(
  Effect.fn(function* (room) {
    const rooms = yield* Rooms
    const score = (yield* Scores).get(room)
    if (score === undefined) return yield* new Missing()
    yield* Effect.scope
    return {
      handle: (points) =>
        room === "lobby"
          ? Effect.map(Bonus, (bonus) => score + points + bonus)
          : Effect.orDie(rooms.call("lobby", score + points)),
      stop: (reason) => Effect.map(Events, (events) => events.push(`${room} ${reason}`))
    }
  })
)

const setUp = Effect.gen(function* () {
  const net = yield* TestNodes.make(["server", "web"])
  const events: Array<string> = []
  const scores = Layer.succeed(Scores, new Map(Object.entries({ lobby: 1_000, chess: 100 })))
  yield* net.nodes.server.build(
    Layer.provide(RoomsLive, [scores, Layer.succeed(Bonus, 10), Layer.succeed(Events, events)])
  )
  return { ...net, events, rooms: Context.get(yield* net.nodes.web.build(Rooms.layer), Rooms) }
})

describe("layerServer", () => {
  it.effect("runs start, handle and stop in spans of their own if it is built in one", () =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["server"])
      const names: Array<string> = []
      const note = Effect.orDie(Effect.map(Effect.currentSpan, ({ name }) => names.push(name)))
      const server = Rooms.layerServer(() => Effect.as(note, { handle: () => note, stop: () => note }))
      const rooms = Context.get(yield* nodes.server.build(Layer.withSpan(server, "boot")), Rooms)
      yield* run(rooms.call("chess", 1))
      yield* run(nodes.server.stop)
      assert.deepStrictEqual(names, ["registry.rooms start", "registry.rooms", "registry.rooms stop"])
    })
  )

  it("needs the services of start, handle and stop, while a caller needs none of them", () => {
    expectTypeOf<Layer.Services<typeof RoomsLive>>().toEqualTypeOf<Cluster | Scores | Bonus | Events>()
    expectTypeOf<Layer.Services<typeof Rooms.layer>>().toEqualTypeOf<Cluster>()
  })

  it.effect("starts keys that call their own registry, and stops them with its node", () =>
    Effect.gen(function* () {
      const { events, nodes, rooms, run } = yield* setUp
      assert.strictEqual(yield* run(rooms.call("chess", 1)), 1_111)
      assert.deepStrictEqual(yield* run(Effect.flip(rooms.call("go", 1))), new Missing())
      yield* nodes.server.stop
      assert.sameMembers(events, ["chess shutdown", "lobby shutdown"])
    })
  )

  it.effect("runs no stop on a node that is killed", () =>
    Effect.gen(function* () {
      const { events, nodes, rooms, run } = yield* setUp
      yield* run(rooms.call("lobby", 1))
      yield* nodes.server.kill
      yield* TestClock.adjust("70 seconds")
      assert.deepStrictEqual(events, [])
    })
  )
})
