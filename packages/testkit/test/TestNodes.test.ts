import { assert, describe, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import { TestNodes } from "@gc/testkit"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"

const namesOn = ({ cluster }: TestNodes.TestNode) =>
  Effect.map(cluster.members, (members) => members.map(({ name }): string => name).toSorted())

/** A layer that records a note every second, and a last one a second after it begins to close. */
const ticking = (notes: Array<string>) =>
  Layer.effectDiscard(
    Effect.gen(function* () {
      const { self } = yield* Cluster.Cluster
      const note = (what: string) =>
        Effect.delay(
          Effect.sync(() => notes.push(`${self.name} ${what}`)),
          "1 second"
        )
      yield* Effect.addFinalizer(() => note("ends"))
      yield* Effect.forkScoped(Effect.forever(note("ticks")))
    })
  )

describe("TestNodes", () => {
  const forms = Effect.gen(function* () {
    const { nodes, run, start } = yield* TestNodes.make(["a", "b"], { cluster: { cluster: "shop" } })
    assert.strictEqual(nodes.a.cluster.self.cluster, "shop")
    assert.deepStrictEqual(yield* namesOn(nodes.a), ["node@a", "node@b"])
    yield* nodes.b.stop
    const c = yield* start("c")
    yield* run(c.cluster.awaitMembers(["node@a"]))
    assert.deepStrictEqual(yield* namesOn(c), ["node@a", "node@c"])
  })
  it.effect("starts connected nodes, and can stop and add nodes, with the test clock", () => forms)
  it.live("starts connected nodes, and can stop and add nodes, with the real clock", () => forms)

  it.effect("closes a stopped node's layers at once, and a killed node's only when the test ends", () =>
    Effect.gen(function* () {
      const notes: Array<string> = []
      const layer = ticking(notes)
      yield* Effect.scoped(
        Effect.gen(function* () {
          const { nodes, run, start } = yield* TestNodes.make(["a", "b"])
          for (const node of [nodes.a, nodes.b]) yield* node.build(layer)
          yield* run(Effect.sleep("1500 millis"))
          assert.deepStrictEqual(notes.splice(0), ["node@a ticks", "node@b ticks"])
          yield* nodes.a.kill
          yield* nodes.b.stop
          yield* start("a")
          yield* run(Effect.sleep("5 seconds"))
          assert.deepStrictEqual(notes.splice(0), ["node@b ends"])
        })
      )
      assert.include(notes, "node@a ends")
    })
  )

  it.effect("lets the test end even while a node's host is paused", () =>
    Effect.gen(function* () {
      const { network, nodes } = yield* TestNodes.make(["a", "b"])
      yield* nodes.a.build(ticking([]))
      yield* network.pause("a")
    })
  )

  it.effect("dies if the effect passed to run() is still running after 10 virtual minutes", () =>
    Effect.gen(function* () {
      const { run } = yield* TestNodes.make([])
      const exit = yield* Effect.exit(run(Effect.never))
      assert.match(Exit.isFailure(exit) ? Cause.pretty(exit.cause) : "", /is still running after 10 virtual minutes/)
    })
  )
})
