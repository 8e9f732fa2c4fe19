import { assert, describe, it } from "@effect/vitest"
import { isGone, node } from "@gc/harness/Child"
import { start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { execFileSync } from "node:child_process"
import { stepNames, type Summary } from "../src/demo/steps.ts"

const program = new URL("../src/main.ts", import.meta.url)

const run = (...args: ReadonlyArray<string>) =>
  Effect.flatMap(start(node(program, ...args)), ({ child, ended }) =>
    Effect.map(ended, (outcome) => ({ ...outcome, pid: child.pid }))
  )

const summaryOf = (stdout: string) => JSON.parse(stdout.trimEnd().split("\n").at(-1) ?? "") as Summary

describe("the demo of entities", () => {
  it.live("shows all steps, in which no cart runs twice", () =>
    Effect.gen(function* () {
      const { code, stderr, stdout } = yield* run("--json")
      assert.strictEqual(stderr, "")
      assert.strictEqual(code, 0, stdout)
      const { ok, overlaps, problems, steps } = summaryOf(stdout)
      assert.deepStrictEqual({ ok, overlaps, problems }, { ok: true, overlaps: 0, problems: [] })
      assert.isTrue(stepNames.every((name) => steps[name]?.millis !== undefined))
      assert.isAbove(steps.kill?.carts ?? 0, 0)
    })
  )

  it.live("prints plain lines without escape codes if stdout is not a terminal", () =>
    Effect.gen(function* () {
      const { code, stdout } = yield* run()
      assert.strictEqual(code, 0, stdout)
      assert.include(stdout, "\nkill -9 n2: its carts answer elsewhere\n  after ")
      assert.match(stdout, /\n {2}No cart ran twice at once\.\n$/)
      assert.notInclude(stdout, "\u001B")
    })
  )

  it.live("fails when a step times out", () =>
    Effect.gen(function* () {
      const { code, stdout } = yield* run("--json", "--within", "0.1")
      assert.strictEqual(code, 1)
      assert.deepStrictEqual(summaryOf(stdout).problems, ['the step "share" was not complete within 0.1 s'])
    })
  )

  it.live("leaves no process behind after Ctrl-C", () =>
    Effect.gen(function* () {
      const { child, ended } = yield* start(node(program))
      yield* Effect.promise(() => child.said("  after "))
      const runners = execFileSync("pgrep", ["-P", `${child.pid}`], { encoding: "utf8" })
        .trim()
        .split("\n")
        .map(Number)
      // The next step may have killed one of the three.
      assert.isAtLeast(runners.length, 2)
      child.signal("SIGINT")
      const { code, stdout } = yield* ended
      assert.strictEqual(code, 130)
      assert.include(stdout, "problem: stopped by a signal")
      assert.isTrue(runners.every(isGone))
    })
  )
})
