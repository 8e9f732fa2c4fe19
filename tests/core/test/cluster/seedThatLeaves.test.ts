import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import { allSee, makeWorld, seenBy, until } from "../support/world.ts"

/** Starts a node whose only listed peer leaves as soon as it sees that node. Returns the node's members after `awaitDiscovery`. */
const joinThroughLeavingSeed = Effect.fnUntraced(function* (others: ReadonlyArray<string>) {
  const world = yield* makeWorld()
  const [seed, ...rest] = yield* world.startAll(["seed", ...others])
  assert(seed !== undefined)
  yield* until("a cluster", allSee([seed, ...rest], ["seed", ...others]))
  yield* Effect.forkScoped(Effect.andThen(seed.cluster.awaitMembers(others.length + 2), seed.stop))
  const node = yield* world.start("new", { peers: ["seed"] })
  const joining = yield* Effect.forkScoped(
    Effect.andThen(node.cluster.awaitDiscovery({ timeout: "30 seconds" }), seenBy(node))
  )
  const isDone = Effect.sync(() => joining.pollUnsafe() !== undefined)
  yield* until("the end of the join", isDone, 1_000, 10)
  return yield* Fiber.join(joining)
})

describe("a node whose only listed peer leaves during the join", () => {
  it.effect("stops waiting for that peer", () =>
    Effect.map(joinThroughLeavingSeed([]), (members) => assert.deepStrictEqual(members, ["new"]))
  )

  it.effect("has met the other members when the join ends", () =>
    Effect.map(joinThroughLeavingSeed(["a", "b"]), (members) => assert.deepStrictEqual(members, ["a", "b", "new"]))
  )
})
