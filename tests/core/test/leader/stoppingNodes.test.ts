import { assert, describe, it } from "@effect/vitest"
import * as Leader from "@gc/core/Leader"
import * as Effect from "effect/Effect"
import * as References from "effect/References"
import { type Host, scheduling } from "../support/schedules.ts"

const everyMinute = "* * * * *"

/** Nodes that become candidates in the given order, shortly after noon. Their work notes what it does in `story`. */
const deploy = Effect.fnUntraced(function* (drainTimeout?: `${number} seconds`) {
  const world = yield* scheduling("2027-05-12T12:00:10Z", 1, drainTimeout)
  const story: Array<string> = []
  const note = (text: string) => Effect.sync(() => void story.push(text))
  const signal = (host: Host) => Effect.sync(() => world.nodes[host].cluster.unstableInternals().shutdown.begin())
  const passUntil = (time: string) => world.pass((Date.parse(`2027-05-12T${time}Z`) - world.now()) / 1_000)
  const schedules = Effect.fnUntraced(function* (
    hosts: ReadonlyArray<Host>,
    work: Effect.Effect<void, string>,
    options: Leader.Options = {}
  ) {
    for (const host of hosts) {
      yield* world.schedule(host, "mail", { cron: everyMinute, ...options }, (due) =>
        note(`${host} begins ${due.getUTCMinutes()}`).pipe(Effect.andThen(work), Effect.andThen(note(`${host} ends`)))
      )
      yield* world.pass(5)
    }
  })
  const jobs = Effect.fnUntraced(function* (hosts: ReadonlyArray<Host>) {
    for (const host of hosts) {
      yield* world.on(host, Leader.run("feed", Effect.andThen(note(`${host} begins`), Effect.never)))
      yield* world.pass(5)
    }
  })
  return { ...world, story, signal, passUntil, schedules, jobs }
})

describe("a job on a stopping node", () => {
  it.effect("isn't started while another candidate can do it", () =>
    Effect.gen(function* () {
      const { jobs, nodes, pass, signal, story } = yield* deploy()
      yield* jobs(["a", "b", "c"])
      yield* signal("b")
      yield* pass(1)
      yield* nodes.a.stop
      yield* pass(1)
      assert.deepStrictEqual(story, ["a begins", "c begins"])
    })
  )

  it.effect("keeps running, and is started by the last candidate", () =>
    Effect.gen(function* () {
      const { jobs, nodes, pass, signal, story } = yield* deploy()
      yield* jobs(["a", "b"])
      yield* signal("a")
      yield* pass(60)
      assert.deepStrictEqual(story, ["a begins"])
      yield* signal("b")
      yield* nodes.a.stop
      yield* pass(1)
      assert.deepStrictEqual(story, ["a begins", "b begins"])
    })
  )
})

describe("a schedule on a stopping node", () => {
  it.effect.each([1, 2])(
    "leaves the next run to another candidate, which starts it on time (minMembers: %i)",
    (minMembers) =>
      Effect.gen(function* () {
        const { passUntil, schedules, signal, story, warnings } = yield* deploy()
        yield* schedules(["a", "b"], Effect.void, { minMembers })
        yield* passUntil("12:00:59.9")
        yield* signal("a")
        yield* passUntil("12:01:00.1")
        assert.deepStrictEqual([story, warnings], [["b begins 1", "b ends"], []])
      })
  )

  it.effect("finishes its run, and then hands over", () =>
    Effect.gen(function* () {
      const { passUntil, schedules, signal, story } = yield* deploy()
      yield* schedules(["a", "b"], Effect.sleep("70 seconds"))
      yield* passUntil("12:01:01")
      yield* signal("a")
      yield* passUntil("12:02:11")
      assert.deepStrictEqual(story, ["a begins 1", "a ends", "b begins 2"])
    })
  )

  it.effect("carries on while all candidates are stopping, and hands over once a new one has come", () =>
    Effect.gen(function* () {
      const { passUntil, schedules, signal, story } = yield* deploy()
      yield* schedules(["a", "b"], Effect.void)
      yield* signal("b")
      yield* passUntil("12:00:30")
      yield* signal("a")
      yield* passUntil("12:01:30")
      yield* schedules(["c"], Effect.void)
      yield* passUntil("12:02:01")
      assert.deepStrictEqual(story, ["a begins 1", "a ends", "c begins 2", "c ends"])
    })
  )

  it.effect("takes the schedule back if its successor crashes", () =>
    Effect.gen(function* () {
      const { nodes, passUntil, schedules, signal, story } = yield* deploy()
      yield* schedules(["a", "b"], Effect.void)
      yield* signal("a")
      yield* passUntil("12:01:10")
      yield* nodes.b.kill
      yield* passUntil("12:02:01")
      assert.deepStrictEqual(story, ["b begins 1", "b ends", "a begins 2", "a ends"])
    })
  )
})

describe.each(["leaves", "closes its layers"])("a run that is in progress when its node %s", (how) => {
  const storyOf = Effect.fnUntraced(
    function* (work: Effect.Effect<void, string>, options?: Leader.Options) {
      const { nodes, passUntil, run, schedules, signal, story } = yield* deploy()
      yield* schedules(["a", "b"], work, options)
      yield* passUntil("12:01:00.5")
      yield* how === "leaves" ? run(nodes.a.cluster.leave) : Effect.andThen(signal("a"), nodes.a.stop)
      yield* passUntil("12:01:30")
      return story
    },
    Effect.provideService(References.MinimumLogLevel, "None")
  )

  it.effect("isn't repeated if it fits into drainTimeout", () =>
    Effect.map(storyOf(Effect.sleep("3 seconds")), (story) => assert.deepStrictEqual(story, ["a begins 1", "a ends"]))
  )

  const repeated = ["a begins 1", "b begins 1", "b ends"]

  it.effect("is interrupted and repeated if it takes longer", () =>
    Effect.map(storyOf(Effect.sleep("4 seconds")), (story) => assert.deepStrictEqual(story, repeated))
  )

  it.effect("gets no more time than stopTimeout", () =>
    Effect.map(storyOf(Effect.sleep("2 seconds"), { stopTimeout: "1 second" }), (story) =>
      assert.deepStrictEqual(story, repeated)
    )
  )

  it.effect("is repeated if it fails", () =>
    Effect.map(storyOf(Effect.delay(Effect.fail("the pool is closed"), "2 seconds")), (story) =>
      assert.deepStrictEqual(story, ["a begins 1", "b begins 1"])
    )
  )
})

describe("a run that ignores its interruption", () => {
  it.effect.each([
    { drain: 3, stop: undefined, expected: 6 },
    { drain: 3, stop: 20, expected: 23 },
    { drain: 20, stop: undefined, expected: 23 },
    { drain: 20, stop: 30, expected: 33 },
    { drain: 20, stop: 5, expected: 10 }
  ])("delays leaving by $expected s (drainTimeout: $drain, stopTimeout: $stop)", ({ drain, expected, stop }) =>
    Effect.gen(function* () {
      const { nodes, now, pass, passUntil, run, schedules } = yield* deploy(`${drain} seconds`)
      yield* schedules(["a", "b"], Effect.uninterruptible(Effect.sleep("55 seconds")), {
        stopTimeout: stop === undefined ? undefined : `${stop} seconds`
      })
      yield* passUntil("12:01:00.5")
      const beganAt = now()
      yield* run(nodes.a.cluster.leave)
      const seconds = (now() - beganAt) / 1_000
      yield* pass(55)
      yield* run(nodes.b.stop)
      assert.closeTo(seconds, expected, 0.5)
    })
  )
})
