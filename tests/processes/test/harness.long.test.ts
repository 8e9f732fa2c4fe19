import { assert, describe, it } from "@effect/vitest"
import { run } from "@gc/harness/commands"
import { type Network, makeNetwork, unavailable } from "@gc/harness/network"
import * as Effect from "effect/Effect"
import * as Scope from "effect/Scope"
import * as Exit from "effect/Exit"
import { readArguments } from "../src/arguments.ts"
import { loopbackFleet } from "../src/scenarios/scenario.ts"
import { times } from "../src/report/rows.ts"

describe("the harness", () => {
  it.live("ends all processes, also stopped ones", () =>
    Effect.gen(function* () {
      const scope = yield* Scope.make()
      const fleet = yield* Scope.provide(loopbackFleet(3), scope)
      const [frozen, idle] = yield* fleet.prepare(fleet.slots)
      yield* fleet.freeze(frozen!)
      yield* Scope.close(scope, Exit.void)
      assert.isTrue(frozen?.outcome !== undefined)
      assert.isTrue(idle?.outcome !== undefined)
      assert.deepStrictEqual(fleet.problems, [])
    })
  )

  it.live("drops packets in network namespaces, and removes the namespaces", (context) =>
    Effect.gen(function* () {
      const reason = yield* unavailable
      if (reason !== undefined) return context.skip(reason)
      const scope = yield* Scope.make()
      const network: Network = yield* Scope.provide(makeNetwork(2), scope)
      const [one, other] = network.slots as [(typeof network.slots)[0], (typeof network.slots)[0]]
      const reaches = canReach(one.prefix, other.host)
      assert.isTrue(yield* reaches)
      yield* network.oneWay(other, one)
      assert.isFalse(yield* reaches)
      yield* network.heal(one)
      assert.isTrue(yield* reaches)
      const before = yield* run("ip", ["netns", "list"])
      yield* Scope.close(scope, Exit.void)
      const after = yield* run("ip", ["netns", "list"])
      const own = `gc-scoped-${process.pid}-`
      assert.include(before, own)
      assert.notInclude(after, own)
    })
  )

  it("marks a measurement as failed if a sample is above its bound or missing", () => {
    assert.isTrue(times("a", [1, 2], 2, { p99: 2 }).ok)
    assert.isFalse(times("a", [1, 2], 2, { p99: 1 }).ok)
    assert.isFalse(times("a", [1, 2], 3, { p99: 2 }).ok)
    assert.isFalse(times("a", [], 0, { p99: 2 }).ok)
  })

  it("parses its command line", () => {
    const parsed = readArguments(["--nodes", "5", "--only", "kill,freeze", "--only", "term", "--json"])
    assert.strictEqual(parsed._tag, "Run")
    if (parsed._tag !== "Run") return
    assert.deepStrictEqual(
      parsed.options.chosen.map(({ name }) => name),
      ["kill", "freeze", "term"]
    )
    assert.strictEqual(readArguments(["--help"])._tag, "Help")
    for (const wrong of [["--nodes", "3"], ["--nodes", "x"], ["--only", "nothing"], ["--what"]]) {
      assert.strictEqual(readArguments(wrong)._tag, "Wrong")
    }
  })
})

const canReach = ([command = "", ...args]: ReadonlyArray<string>, host: string): Effect.Effect<boolean> =>
  run(command, [...args, process.execPath, "-e", dial(host)]).pipe(
    Effect.as(true),
    Effect.catch(() => Effect.succeed(false))
  )

/** No server listens at port 1: a refused connection shows that packets pass in both directions. */
const dial = (host: string) => `
  const socket = require("node:net").connect({ host: "${host}", port: 1 })
  socket.on("error", ({ code }) => process.exit(code === "ECONNREFUSED" ? 0 : 1))
  setTimeout(() => process.exit(1), 1500)`
