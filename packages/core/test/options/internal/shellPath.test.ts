import { assert, describe, it } from "@effect/vitest"
import { CookieExposed } from "@gc/core/ClusterError"
import * as Configuration from "@gc/core/Configuration"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import { execFileSync } from "node:child_process"
import { chmodSync, statSync } from "node:fs"
import { join } from "node:path"
import { shellPath } from "../../../src/options/internal/shellPath.ts"
import { file, folder, minimal, plugins, problems } from "../../support/configurations.ts"

describe("a path that is quoted for a POSIX shell", () => {
  it("arrives as one unchanged argument, whichever character it contains", () => {
    const paths = Array.from({ length: 255 }, (_, index) => `/et${String.fromCharCode(index + 1)}/passwd`)
    const command = String.raw`printf '%s\0' ${paths.map((path) => shellPath(path)).join(" ")}`
    assert.deepStrictEqual(execFileSync("sh", ["-c", command], { encoding: "utf8" }).split("\0"), [...paths, ""])
  })

  it.effect("lets each suggested chmod protect its file", () =>
    Effect.gen(function* () {
      const path = join(yield* folder, "My Project's $(echo file)")
      file(path, JSON.stringify(minimal), 0o644)
      const messages = [
        Option.getOrThrow(yield* Configuration.read(path, plugins)).warnings[0],
        (yield* problems(JSON.stringify({ cluster: "orders", cookieFile: path })))[0],
        new CookieExposed({ path, mode: "0644" }).message
      ]
      for (const message of messages) {
        chmodSync(path, 0o644)
        execFileSync("sh", ["-c", /chmod [^,]+/.exec(message)[0]])
        assert.strictEqual(statSync(path).mode & 0o777, 0o600, message)
      }
    })
  )
})

describe("shellPath", () => {
  it.each([
    ["linux", "/home/zoë/.gc.cookie"],
    ["linux", "/run/credentials/shop@1.service/v1+2_a-b:c"],
    ["win32", String.raw`C:\Users\ada\.gc.cookie`]
  ])("adds no quotes on %s to %s", (platform, path) => assert.strictEqual(shellPath(path, platform), path))

  it("uses double quotes on Windows", () =>
    assert.strictEqual(shellPath(String.raw`C:\My Project\cookie`, "win32"), String.raw`"C:\My Project\cookie"`))
})
