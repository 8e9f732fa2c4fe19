import * as Effect from "effect/Effect"
import { afterAll, assert, beforeAll, describe, it, vi } from "vitest"
import { NotApplicable } from "../src/suites/internal/check.ts"
import { declareSection } from "../src/suites/internal/declareSection.ts"

describe("a check that turns out not to apply", { concurrent: false }, () => {
  const logged: Array<unknown> = []
  beforeAll(() => void vi.spyOn(console, "log").mockImplementation((...parts) => void logged.push(...parts)))
  afterAll(() => void vi.restoreAllMocks())

  const check = {
    name: "is skipped",
    run: () => Effect.fail(new NotApplicable({ reason: "it tests how the suites skip" }))
  }
  declareSection({ name: "in a section", checks: [check] }, undefined, (run) => run(undefined))

  it("counts as skipped with its reason, and logs no error", ({ task }) => {
    const [section] = task.suite?.tasks ?? []
    const [skipped] = section?.type === "suite" ? section.tasks : []
    assert.include<unknown>(skipped?.result, { state: "skip", note: "it tests how the suites skip" })
    assert.notInclude(logged.join(), "test is skipped")
  })
})
