import { assert, describe, it } from "@effect/vitest"
import { readFileSync } from "node:fs"

const read = (path: string) => readFileSync(new URL(`../${path}`, import.meta.url), "utf8")

describe("the README", () => {
  it("lists the same Redis permissions that the tests grant to their nodes", () => {
    const [, rights = "?"] = /^ACL SETUSER node on >password (.*)$/m.exec(read("README.md")) ?? []
    assert.include(read("interop/redisServer.ts"), rights)
  })
})
