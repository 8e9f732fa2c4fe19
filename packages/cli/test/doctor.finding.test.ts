import * as Findings from "@gc/core/unstable/Findings"
import { assert, describe, it } from "vitest"

describe("the remedy of a finding", () => {
  it("names the file in a command, quoted for a POSIX shell", () => {
    assert.include(Findings.failed("cookie", "/run/$&.cookie", "cookie_exposed").remedy, "chmod 600 '/run/$&.cookie',")
    assert.include(
      Findings.failed("cookie", "/My Project/cookie", "cookie_missing").remedy,
      "--out '/My Project/cookie'"
    )
  })

  it.each(["cookie_unwritable", "no_home"] as const)("keeps the name of GC_COOKIE_FILE for %s", (reason) => {
    assert.include(Findings.failed("cookie", "/run/cookie", reason).remedy, "set GC_COOKIE_FILE to the path")
  })
})
