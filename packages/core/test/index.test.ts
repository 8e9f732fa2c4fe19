import { assert, describe, it } from "@effect/vitest"
import * as Core from "@gc/core"
import { readFileSync } from "node:fs"

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), "utf8")

/** The exports that have a description, from which the table of modules in docs/reference/effect.md is generated. */
const modules = Array.from(read("../src/index.ts").matchAll(/^\/\*\* .*?\. \*\/\nexport \* as \w+ /gm))

describe("the index of core", () => {
  it("exports every module that it describes", () => {
    assert.strictEqual(modules.length, Object.keys(Core).length)
    assert.containsAllKeys(Core, ["Channel", "Cluster", "ClusterEvent", "Member", "Program"])
  })
})
