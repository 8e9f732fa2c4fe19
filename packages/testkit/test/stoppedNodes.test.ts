import { assert, describe, it } from "@effect/vitest"
import { Channel, Cluster, Leader } from "@gc/core"
import { TestNodes } from "@gc/testkit"
import { Clock, Effect, Exit, Layer, Schema, Scope, Stream } from "effect"
import { TestClock } from "effect/testing"

/** Starts two nodes, and a scheduled run on the first. `wrap` can put the schedule of that node into another scope. */
const duringRun = Effect.fnUntraced(function* (
  work: Effect.Effect<void>,
  wrap = (layer: Layer.Layer<never, unknown, Cluster.Cluster>) => layer
) {
  const net = yield* TestNodes.make(["a", "b"])
  const steps: Array<string> = []
  const note = (step: string) => Cluster.Cluster.useSync(({ self }) => steps.push(`${step} on ${self.name}`))
  const ReportLive = Leader.layerSchedule("report", { cron: "10 * * * * *" }, () =>
    note("began").pipe(
      Effect.andThen(work),
      Effect.andThen(note("ended")),
      Effect.onInterrupt(() => note("interrupted"))
    )
  )
  yield* net.nodes.a.build(wrap(ReportLive))
  yield* net.nodes.b.build(ReportLive)
  yield* TestClock.adjust(10_300 - (yield* Clock.currentTimeMillis))
  assert.deepStrictEqual(steps.splice(0), ["began on node@a"])
  return { ...net, steps }
})

describe("the stop of a test node", () => {
  it.effect("shows the node as stopping while its layers close", () =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["a", "b"])
      const states: Array<string> = []
      const look = Effect.map(nodes.b.cluster.members, (members) => states.push(...members.map(({ state }) => state)))
      yield* nodes.a.build(Layer.effectDiscard(Effect.addFinalizer(() => Effect.delay(look, "1 second"))))
      yield* nodes.a.stop
      assert.sameMembers(states, ["stopping", "alive"])
    })
  )

  it.effect("lets a scheduled run finish, so that no other node repeats it", () =>
    Effect.gen(function* () {
      const { nodes, steps } = yield* duringRun(Effect.sleep("1 second"))
      yield* nodes.a.stop
      yield* TestClock.adjust("5 seconds")
      assert.deepStrictEqual(steps, ["ended on node@a"])
    })
  )

  it.effect("lets a fiber finish the messages that it is reading, as Program.run does", () =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      const done: Array<number> = []
      const handle = ({ message }: { message: number }) => Effect.map(Effect.sleep(100), () => done.push(message))
      const open = Channel.make("jobs", Schema.Int)
      const read = Effect.flatMap(open, ({ messages }) => Effect.forkScoped(Stream.runForEach(messages, handle)))
      yield* nodes.a.build(Layer.effectDiscard(read))
      const send = Effect.flatMap(open, (jobs) => Effect.forEach([1, 2, 3, 4, 5], (job) => jobs.send("node@a", job)))
      yield* nodes.b.build(Layer.effectDiscard(send))
      yield* run(Effect.sleep(150))
      yield* nodes.a.stop
      assert.deepStrictEqual(done, [1, 2, 3, 4, 5])
    })
  )

  it.effect("ends although the node was killed during a run", () =>
    Effect.gen(function* () {
      const { nodes, steps } = yield* duringRun(Effect.never)
      yield* nodes.a.kill
      yield* nodes.a.stop
      assert.deepStrictEqual(steps, ["interrupted on node@a"])
    })
  )

  it.effect("isn't needed to interrupt a run, because a test can close a scope of its own", () =>
    Effect.gen(function* () {
      const scope = yield* Scope.fork(yield* Effect.scope)
      const { run, steps } = yield* duringRun(Effect.sleep("1 second"), (layer) =>
        Layer.effectDiscard(Layer.buildWithScope(layer, scope))
      )
      yield* run(Scope.close(scope, Exit.void))
      assert.strictEqual(steps[0], "interrupted on node@a")
    })
  )
})
