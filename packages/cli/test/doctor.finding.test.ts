import { assert, describe, it } from "vitest"
import { failed } from "../src/internal/doctor/finding.ts"

describe("the remedy of a finding", () => {
  it("names the file in a command, quoted for a POSIX shell", () => {
    assert.include(failed("cookie", "/run/$&.cookie", "cookie_exposed").remedy, "chmod 600 '/run/$&.cookie',")
    assert.include(failed("cookie", "/My Project/cookie", "cookie_missing").remedy, "--out '/My Project/cookie'")
  })

  it.each(["cookie_unwritable", "no_home"] as const)("keeps the name of GC_COOKIE_FILE for %s", (reason) => {
    assert.include(failed("cookie", "/run/cookie", reason).remedy, "set GC_COOKIE_FILE to the path")
  })
})
