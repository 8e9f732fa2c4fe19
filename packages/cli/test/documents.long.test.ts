import { codeIn } from "@gc/harness/markdown"
import { readFileSync } from "node:fs"
import { afterEach, assert, beforeEach, describe, it } from "vitest"
import { Place } from "./support/program.ts"

let place: Place
beforeEach(async () => {
  place = await Place.make()
})
afterEach(() => place.close())

describe("the README", () => {
  const text = readFileSync(new URL("../README.md", import.meta.url), "utf8")
  const samples = codeIn(text, "json")

  it("has configurations that start", async () => {
    assert.isNotEmpty(samples)
    for (const sample of samples) {
      place.write("gc.json", sample)
      const { code, stderr } = await place.run(["config", "check"])
      assert.strictEqual(code, 0, stderr)
    }
  })
})
