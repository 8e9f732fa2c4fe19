/**
 * Checks the promise of healing on real nodes, in random worlds and virtual time.
 *
 * A world forms a cluster, and goes through the faults of its plan while every node uses leaders, presence, calls and
 * topics. From the promised time after the last fault, all of these have to work, and nothing may change any more. A world
 * only depends on its plan, so a failure can be repeated and shrunk.
 */
import { assert, it } from "@effect/vitest"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Logger from "effect/Logger"
import * as Random from "effect/Random"
import * as Scope from "effect/Scope"
import * as TestClock from "effect/testing/TestClock"
import { pass } from "../topics.ts"
import { allSee, until } from "../world.ts"
import { assertHistory, assertWhole, assertWorking, roundTime } from "./checks.ts"
import { causeFaults } from "./faults.ts"
import { type Fleet, makeFleet } from "./fleet.ts"
import { type Plan, planOf } from "./plan.ts"

/** The time within which a cluster has to heal, in milliseconds. */
const promisedTime = (downMembers: number): number => 120_000 + 20_000 * downMembers

/** A healed cluster is checked this often, `roundInterval` milliseconds apart. That outlasts the longest backoff. */
const rounds = 4
const roundInterval = 10_000

/** Advances the clock until an effect completes. */
const complete = Effect.fnUntraced(function* <A>(what: string, effect: Effect.Effect<A>) {
  const fiber = yield* Effect.forkChild(effect, { startImmediately: true })
  const isDone = Effect.sync(() => fiber.pollUnsafe() !== undefined)
  yield* until(what, isDone, 600_000, 250)
  return yield* Fiber.join(fiber)
})

/** The number of changes of members and leaders so far, by node. */
const changesOf = ({ apps }: Fleet): string =>
  apps()
    .map(
      ({ node, terms }) =>
        `${node.host}:${node.events.filter(({ _tag }) => _tag !== "Updated" && _tag !== "Removed").length}+${terms.begun}`
    )
    .join(" ")

const live = Effect.fnUntraced(function* (plan: Plan, fleet: Fleet) {
  const { hosts } = plan
  yield* complete("the nodes start", Effect.forEach(hosts, fleet.start))
  yield* until("the cluster forms", allSee(fleet.runs, hosts), promisedTime(0), 250)
  yield* complete("the faults end", causeFaults(plan, fleet))
  yield* fleet.stopUsing
  yield* pass(promisedTime(hosts.length - fleet.apps().length))
  yield* assertWhole(fleet.apps())
  const changes = changesOf(fleet)
  for (let round = 0; round < rounds; round++) {
    yield* assertWorking(fleet)
    yield* pass(roundInterval - roundTime)
  }
  yield* assertWhole(fleet.apps())
  assert.strictEqual(changesOf(fleet), changes, "the events and terms of the healed cluster")
  assertHistory(fleet)
})

/** Runs a world, and returns what went wrong in it. */
const problemOf = (plan: Plan): Promise<string | undefined> => {
  const errors: Array<string> = []
  const logger = Logger.make(({ cause, logLevel, message }) => {
    // The code on a crashed host goes on for a moment, and finds its listener closed.
    if (logLevel === "Error" && !String(message).startsWith("the listener failed"))
      errors.push(`${String(message)} ${Cause.pretty(cause)}`)
  })
  return Effect.gen(function* () {
    const scope = yield* Scope.make()
    const fleet = yield* Scope.provide(makeFleet(plan), scope)
    const exit = yield* Effect.exit(live(plan, fleet))
    const problem = Exit.isFailure(exit) ? String(Cause.squash(exit.cause)) : errors[0]
    yield* Effect.forEach(plan.hosts, fleet.network.kill)
    yield* complete("the nodes stop", Scope.close(scope, Exit.void))
    return problem
  }).pipe(Random.withSeed(plan.seed), Effect.provide([TestClock.layer(), Logger.layer([logger])]), Effect.runPromise)
}

/** Removes faults from a plan for as long as its world still fails, and describes the result. */
const shrink = async (plan: Plan, problem: string): Promise<string> => {
  for (const fault of plan.faults) {
    const smaller = { ...plan, faults: plan.faults.filter((each) => each !== fault) }
    const remaining = await problemOf(smaller)
    if (remaining !== undefined) [plan, problem] = [smaller, remaining]
  }
  const { faults, ...rest } = plan
  return [problem, ...[rest, ...faults].map((part) => JSON.stringify(part))].join("\n")
}

/** Defines a test for each seed. Its timeout leaves room for shrinking. */
export const testWorlds = (seeds: ReadonlyArray<number>): void =>
  it.each(seeds)(
    "a cluster heals to one leader, one presence, and working calls and topics (seed %i)",
    { timeout: 600_000 },
    async (seed) => {
      const plan = planOf(seed)
      const problem = await problemOf(plan)
      if (problem === undefined) return
      assert.fail(`fails with TEST_SEEDS=${seed}: ${problem}\n\nWith fewer faults: ${await shrink(plan, problem)}`)
    }
  )
