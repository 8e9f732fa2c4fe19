import { assert, describe, it } from "@effect/vitest"
import type { Cluster } from "@gc/core/Cluster"
import * as Leader from "@gc/core/Leader"
import { TestNodes } from "@gc/testkit"
import * as Cause from "effect/Cause"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import type * as Scope from "effect/Scope"
import * as TestClock from "effect/testing/TestClock"
import { supervised } from "../support/supervised.ts"

type Entry = (job: Effect.Effect<unknown, unknown>) => Effect.Effect<unknown, unknown, Cluster | Scope.Scope>

/** Forks a job, as an app that never looks at the fiber does, and returns the errors in the log after the node has stopped. */
const errorsOf = Effect.fnUntraced(function* (running: ReturnType<Entry>) {
  const errors: Array<string> = []
  const logger = Logger.make(({ cause, logLevel, message }) => {
    if (logLevel === "Error") errors.push(`${String(message)}: ${Cause.pretty(cause)}`)
  })
  const { nodes } = yield* TestNodes.make(["a"])
  yield* nodes.a.build(Layer.provide(Layer.effectDiscard(Effect.forkScoped(running)), Logger.layer([logger])))
  yield* TestClock.adjust("20 seconds")
  yield* nodes.a.stop
  return errors
})

describe.each<[string, Entry]>([
  ["Leader.run", (job) => Leader.run("mail", job)],
  ["leader.run", (job) => Effect.flatMap(Leader.make("mail"), (leader) => leader.run(job))]
])("%s in a forked fiber", (_name, start) => {
  it.effect.each([
    ["fails", Effect.fail("hung up"), /hung up/],
    ["dies", Effect.die("hung up"), /hung up/],
    ["interrupts itself", Effect.interrupt, /interrupt/i]
  ] as const)("logs an error and starts the job again if it %s", ([, job, cause]) =>
    Effect.gen(function* () {
      let starts = 0
      const errors = yield* errorsOf(start(Effect.suspend(() => (starts++ === 0 ? job : Effect.never))))
      assert.deepStrictEqual([errors.length, starts], [1, 2])
      assert.match(errors[0] ?? "", /^the job mail failed/)
      assert.match(errors[0] ?? "", cause)
    })
  )

  it.effect("logs no error if the node stops a healthy job", () =>
    Effect.map(errorsOf(start(Effect.never)), (errors) => assert.deepStrictEqual(errors, []))
  )
})

describe("a job that fails beside another job of the same leader", () => {
  it.effect("moves to the next candidate after stopTimeout, with a warning, if the other one doesn't stop", () =>
    Effect.gen(function* () {
      const starts: Array<{ readonly host: string; readonly at: number }> = []
      const servers = yield* supervised(["a", "b"], ({ host }) =>
        Layer.effectDiscard(
          Effect.gen(function* () {
            const leader = yield* Leader.make("mail", { stopTimeout: "4 seconds" })
            const stubborn = Effect.uninterruptible(Effect.sleep("30 seconds"))
            const failsOnce = Effect.flatMap(Clock.currentTimeMillis, (at) =>
              starts.push({ host, at }) === 1 ? Effect.delay(Effect.fail("hung up"), "1 second") : Effect.never
            )
            yield* Effect.forkScoped(leader.run(stubborn))
            yield* Effect.forkScoped(leader.run(failsOnce))
          })
        )
      )
      yield* servers.pass(60)
      const [first, second] = starts
      assert.deepStrictEqual([first?.host, second?.host], ["a", "b"])
      assert.closeTo((second?.at ?? NaN) - (first?.at ?? NaN), 5_000, 100)
      assert.lengthOf(servers.linesAbout("another job of the leader mail did not stop within 4 s"), 1)
    })
  )
})

describe("a job whose leader can't reach another candidate", () => {
  /** Lets the job fail on each of its leaders in turn while the link between two hosts is broken, and returns who has started it. */
  const startsOf = Effect.fnUntraced(function* (broken: readonly [string, string], failures: number) {
    const starts: Array<string> = []
    const failing = Latch.makeUnsafe()
    const fail = Effect.andThen(failing.await, Effect.andThen(failing.close, Effect.fail("hung up")))
    const servers = yield* supervised(["a", "b", "c"], ({ host }) =>
      Leader.layer(
        "mail",
        Effect.suspend(() => (starts.push(host), fail))
      )
    )
    yield* servers.pass(10)
    yield* servers.network.blackhole(broken)
    yield* servers.pass(20)
    for (let count = 0; count < failures; count++) yield* Effect.andThen(failing.open, servers.pass(20))
    starts.push("(repaired)")
    yield* servers.network.reopen(broken)
    yield* servers.pass(60)
    return starts.join(" ")
  })

  it.effect("runs on that leader again after each failure, if the other candidate is next", () =>
    Effect.map(startsOf(["a", "b"], 2), (starts) => assert.strictEqual(starts, "a a a (repaired)"))
  )

  it.effect("returns to that leader once it is the other candidate's turn", () =>
    Effect.map(startsOf(["a", "c"], 2), (starts) => assert.strictEqual(starts, "a b a (repaired)"))
  )

  it.effect("only moves to the next candidate if the broken link is between two followers", () =>
    Effect.map(startsOf(["b", "c"], 1), (starts) => assert.strictEqual(starts, "a b (repaired)"))
  )
})
