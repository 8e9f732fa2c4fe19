import { assert, describe, it } from "@effect/vitest"
import { Extension } from "@gc/core"
import { TestNodes } from "@gc/testkit"
import { Context, Effect, Layer, Logger } from "effect"
import { TestClock } from "effect/testing"
import * as Counter from "../src/Counter.ts"

class Hits extends Context.Service<Hits, Counter.Counter>()("test/Hits") {}
class Raw extends Context.Service<Raw, Extension.Extension>()("test/Raw") {}

const open = (node: TestNodes.TestNode) =>
  Effect.map(node.build(Layer.effect(Hits, Counter.make("hits"))), Context.get(Hits))

/** Opens the counter's extension without the counter, as another version of the package would. */
const openRaw = (node: TestNodes.TestNode) =>
  Effect.map(node.build(Layer.effect(Raw, Extension.make("example.counter.hits"))), Context.get(Raw))

const count = (counter: Counter.Counter, times: number) => {
  for (let done = 0; done < times; done++) counter.increment()
}

/** Three nodes that have counted 1, 10 and 100, and have shared those counts. */
const threeCounters = Effect.gen(function* () {
  const cluster = yield* TestNodes.make(["a", "b", "c"])
  const [a, b, c] = [yield* open(cluster.nodes.a), yield* open(cluster.nodes.b), yield* open(cluster.nodes.c)]
  count(a, 1)
  count(b, 10)
  count(c, 100)
  yield* TestClock.adjust("1500 millis")
  return { ...cluster, a, b, c, totals: () => [a.total(), b.total(), c.total()] }
})

describe("Counter", () => {
  it.effect("adds up the counts of all nodes, also on a node that joins later", () =>
    Effect.gen(function* () {
      const { start, totals } = yield* threeCounters
      assert.deepEqual(totals(), [111, 111, 111])

      const d = yield* open(yield* start("d"))
      yield* TestClock.adjust("5 seconds")
      assert.equal(d.total(), 111)
    })
  )

  it.effect("sends a count again that was lost with a link", () =>
    Effect.gen(function* () {
      const { a, b, network } = yield* threeCounters
      yield* network.partition([["a"], ["b"]])
      a.increment()
      yield* TestClock.adjust("1 second")
      yield* network.cut("a", "b")
      assert.equal(b.total(), 111)

      yield* network.heal
      yield* TestClock.adjust("10 seconds")
      assert.equal(b.total(), 112)
    })
  )

  it.effect("leaves out a node while it is down, and includes it once when it is back", () =>
    Effect.gen(function* () {
      const { network, totals } = yield* threeCounters
      yield* network.partition([["a", "b"], ["c"]])
      yield* TestClock.adjust("15 seconds")
      assert.deepEqual(totals(), [11, 11, 100])

      yield* network.heal
      yield* TestClock.adjust("1 minute")
      assert.deepEqual(totals(), [111, 111, 111])
    })
  )

  it.effect("keeps the last count of a node that stops, and adds that of its next run", () =>
    Effect.gen(function* () {
      const { a, c, nodes, run, start } = yield* threeCounters
      count(c, 1_000)
      yield* run(nodes.c.stop)
      yield* TestClock.adjust("1 second")
      assert.equal(a.total(), 1_111)

      count(yield* open(yield* start("c")), 5)
      yield* TestClock.adjust("5 seconds")
      assert.equal(a.total(), 1_116)
    })
  )

  it.effect("only sends to members that have announced its format", () =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["a", "b"])
      yield* open(nodes.a)
      const other = yield* openRaw(nodes.b)
      let frames = 0
      other.listen({ onFrame: () => frames++ })

      yield* other.announce("2")
      yield* TestClock.adjust("5 seconds")
      assert.equal(frames, 0)

      yield* other.announce("1")
      yield* TestClock.adjust("5 seconds")
      assert.equal(frames, 1)
    })
  )

  it.effect("ignores frames that contain no count, with one warning", () => {
    const warnings: Array<string> = []
    const logger = Logger.make(({ logLevel, message }) => void (logLevel === "Warn" && warnings.push(String(message))))
    return Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      const a = yield* open(nodes.a)
      const other = yield* openRaw(nodes.b)
      for (const frame of [new Uint8Array(3), new Uint8Array(8).fill(255)]) {
        yield* run(other.send(nodes.a.cluster.self.name, frame))
      }
      yield* TestClock.adjust("1 second")

      assert.equal(a.total(), 0)
      assert.deepEqual(warnings, ["ignored a frame, because it doesn't contain a count"])
    }).pipe(Effect.provide(Logger.layer([logger])))
  })

  it.effect("fails if its name is already open on the node", () =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["a"])
      yield* open(nodes.a)
      assert.include((yield* Effect.flip(open(nodes.a))).message, "already open on this node")
    })
  )
})
