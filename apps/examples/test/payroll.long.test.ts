/** Runs the payroll from the guide to workflows. */
import { assert, describe, it } from "@effect/vitest"
import { logTo } from "@gc/harness/logs"
import { Effect, Layer } from "effect"
import { importInProject } from "./support/project.ts"
import { codeOf } from "./support/snippets.ts"
import { EngineLive } from "./support/workflowEngine.ts"

const page = codeOf("docs/guides/workflows.md", "ts").find((code) => code.includes("PayrollLive")) ?? ""

describe("the payroll in the guide to workflows", () => {
  it.live.each([
    { does: "pays everyone once after an approval", timer: "2 minutes", value: true, paid: ["ada", "bob", "eve"] },
    { does: "pays nobody if its deadline passes", timer: "2 days", value: undefined, paid: [] }
  ])("$does, and cleans up once at the end", ({ paid, timer, value }) =>
    Effect.gen(function* () {
      // The shortened timer is still stored, so the body runs again after it.
      const code = page.replace(`"${timer}"`, '"200 millis", inMemoryThreshold: 0')
      const { answer, Payroll, PayrollLive } = yield* importInProject(code)
      const lines: Array<string> = []
      const App: Layer.Layer<never> = PayrollLive.pipe(Layer.provideMerge(EngineLive), Layer.provideMerge(logTo(lines)))
      const steps: Array<Effect.Effect<void>> = [
        Payroll.execute({ month: "May" }, { discard: true }),
        value === undefined ? Effect.void : answer("May", value),
        Payroll.execute({ month: "May" })
      ]
      yield* Effect.provide(Effect.all(steps), App)
      assert.deepStrictEqual(
        lines.filter((line) => /^(paid|closed) /.test(line)),
        [...paid.map((user) => `paid ${user}`), "closed May"]
      )
    })
  )
})
