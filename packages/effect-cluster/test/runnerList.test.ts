import { assert, describe, it } from "@effect/vitest"
import { until } from "@gc/harness/until"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Runner from "effect/cluster/Runner"
import { runnerAddressOf } from "../src/internal/runners/runnerAddress.ts"
import { makeRunnerList } from "../src/internal/runners/runnerList.ts"
import { memoryStorage } from "./support/memoryStorage.ts"
import { makeNodes, type TestNode } from "./support/nodes.ts"

/** Three nodes with one storage. Their cached lists never expire, so only events change them. */
const three = Effect.fnUntraced(function* (areLocksRows = false) {
  const { a, b, c, network, start } = yield* makeNodes("a", "b", "c")
  const storage = memoryStorage()
  const stoppedClock: Clock.Clock = Object.assign(Object.create(yield* Clock.Clock) as Clock.Clock, {
    monotonicTimeNanos: Effect.succeed(0n)
  })
  const listOf = Effect.fnUntraced(function* ({ cluster }: TestNode) {
    const list = yield* makeRunnerList(cluster, storage.service, areLocksRows)
    const runner = Runner.make({ address: runnerAddressOf(cluster.self), groups: ["default"], weight: 1 })
    const runners = Effect.provideService(list.getRunners, Clock.Clock, stoppedClock)
    /** The healthy runners, and the others in brackets. */
    const names = Effect.map(runners, (all) =>
      all.map(([{ address }, isHealthy]) => (isHealthy ? address.host : `(${address.host})`)).toSorted()
    )
    const awaitRunners = (expected: string) =>
      until(`the runners are ${expected}`, () => Effect.map(names, (all) => all.join(" ") === expected))
    return {
      ...list,
      names,
      awaitRunners,
      register: list.register(runner, true),
      unregister: list.unregister(runner.address)
    }
  })
  return {
    network,
    start,
    storage,
    listOf,
    nodes: { a, b, c },
    lists: yield* Effect.all([listOf(a), listOf(b), listOf(c)])
  }
})

describe("the list of runners", () => {
  it.live("is cached until a runner is added or removed on any node", () =>
    Effect.gen(function* () {
      const { lists, storage } = yield* three()
      const [a, b, c] = lists
      for (const { register } of lists) yield* register
      yield* a.awaitRunners("node@a node@b node@c")
      // The last event may still be in flight.
      let before: number
      do {
        before = storage.calls.length
        yield* Effect.sleep("100 millis")
        for (let each = 0; each < 50; each++) yield* a.names
      } while (storage.calls.length > before)
      yield* b.unregister
      yield* a.awaitRunners("node@a node@c")
      yield* c.awaitRunners("node@a node@c")
      yield* b.register
      yield* a.awaitRunners("node@a node@b node@c")
    })
  )

  it.live("removes a killed runner once, and also its locks if they are stored as rows", () =>
    Effect.gen(function* () {
      for (const areLocksRows of [true, false]) {
        const { lists, network, storage } = yield* three(areLocksRows)
        const [a] = lists
        for (const { register } of lists) yield* register
        yield* a.awaitRunners("node@a node@b node@c")
        const [registered] = [...storage.runners].filter(([key]) => key.startsWith("node@b"))
        yield* network.kill("b")
        yield* a.awaitRunners("node@a node@c")
        assert.isFalse([...storage.runners.keys()].some((key) => key.startsWith("node@b")))
        assert.strictEqual(storage.calls.includes("releaseAll node@b"), areLocksRows)
        // If it registers again, it is alive. It stays listed, and is unhealthy until it is a member.
        assert(registered !== undefined)
        storage.runners.set(...registered)
        yield* lists[2].unregister
        yield* a.awaitRunners("(node@b) node@a")
      }
    })
  )

  it.live("keeps an unreachable runner and its locks", () =>
    Effect.gen(function* () {
      const { lists, network, nodes, storage } = yield* three(true)
      const [a, b] = lists
      for (const { register } of lists) yield* register
      yield* a.awaitRunners("node@a node@b node@c")
      yield* network.partition([["a", "c"], ["b"]])
      yield* a.awaitRunners("(node@b) node@a node@c")
      // The other side comes to the same result.
      yield* b.awaitRunners("(node@b) node@a node@c")
      assert.lengthOf(yield* nodes.b.cluster.members, 1)
      assert.notInclude(storage.calls, "unregister node@b")
      assert.notInclude(storage.calls, "releaseAll node@b")
      yield* network.heal
      yield* a.awaitRunners("node@a node@b node@c")
      yield* b.awaitRunners("node@a node@b node@c")
    })
  )

  it.live("lists a restarted node as another runner, and drops the old one", () =>
    Effect.gen(function* () {
      const { listOf, lists, nodes, start, storage } = yield* three()
      for (const { register } of lists) yield* register
      yield* nodes.b.stop
      const again = yield* listOf(yield* start("b"))
      yield* again.register
      yield* lists[0].awaitRunners("node@a node@b node@c")
      while (storage.runners.size > 3) yield* lists[0].awaitRunners("node@a node@b node@c")
    })
  )

  it.live("drops a node that has left, even if its program continues", () =>
    Effect.gen(function* () {
      const { lists, nodes } = yield* three()
      const [a, b] = lists
      for (const { register } of lists) yield* register
      yield* a.awaitRunners("node@a node@b node@c")
      yield* nodes.b.cluster.leave
      yield* a.awaitRunners("node@a node@c")
      yield* b.awaitRunners("node@a node@c")
    })
  )
})
