import { assert, describe, it } from "@effect/vitest"
import { execFileSync } from "node:child_process"
import { chmodSync, chownSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll } from "vitest"
import { createSecret, readBounded, readSecret } from "../../../src/os/internal/files.ts"

const folder = mkdtempSync(join(tmpdir(), "gc-files-"))
afterAll(() => rmSync(folder, { recursive: true }))

const fileWith = (name: string, text: string, mode = 0o600) => {
  const path = join(folder, name)
  writeFileSync(path, text)
  chmodSync(path, mode)
  return path
}

const read = (text: string) => ({ _tag: "Read", bytes: Buffer.from(text) }) as const

describe("a secret file", () => {
  it("is read unchanged", () => {
    assert.deepStrictEqual(readSecret(fileWith("blanks", " sec ret \n")), read(" sec ret \n"))
  })

  it("is refused if other users can read it", () => {
    for (const mode of [0o650, 0o604, 0o660, 0o601]) {
      assert.deepStrictEqual(readSecret(fileWith("open", "secret", mode)), {
        _tag: "Exposed",
        mode: `0${mode.toString(8)}`
      })
    }
  })

  it("may be read by its group only if it belongs to root", () => {
    const path = fileWith("group", "secret", 0o640)
    if (process.getuid?.() === 0) {
      assert.deepStrictEqual(readSecret(path), read("secret"))
      chownSync(path, 1000, 1000)
    }
    assert.deepStrictEqual(readSecret(path), { _tag: "Exposed", mode: "0640" })
  })

  it("reports whether it is missing or cannot be read", () => {
    assert.deepStrictEqual(readSecret(join(folder, "nothing")), { _tag: "Missing" })
    assert.deepStrictEqual(
      readSecret(join(fileWith("file", ""), "below")),
      process.platform === "win32" ? { _tag: "Missing" } : { _tag: "Failed", detail: "ENOTDIR" }
    )
  })

  it("fails at once if it is a pipe or a device, and if it is too large", () => {
    const pipe = join(folder, "pipe")
    execFileSync("mkfifo", ["-m", "600", pipe])
    const failed = { _tag: "Failed", detail: "it is a pipe or a device" } as const
    for (const path of [pipe, "/dev/zero"])
      assert.deepStrictEqual([readSecret(path), readBounded(path)], [failed, failed])
    const long = fileWith("long", "a".repeat(1024 * 1024 + 1))
    assert.deepStrictEqual(readSecret(long), { _tag: "Failed", detail: "it is larger than 1048576 bytes" })
  })

  it("is created for its owner only, and leaves no draft behind", () => {
    const path = join(folder, "made")
    assert.deepStrictEqual(createSecret(path, "secret", "1"), read("secret"))
    assert.strictEqual(statSync(path).mode & 0o777, 0o600)
    assert.strictEqual(readFileSync(path, "utf8"), "secret\n")
    assert.isFalse(readdirSync(folder).some((name) => name.startsWith("made.")))
  })

  it("is created once: a second process reads what the first one wrote", () => {
    const path = join(folder, "once")
    createSecret(path, "first", "1")
    assert.deepStrictEqual(createSecret(path, "second", "2"), read("first\n"))
  })

  it("cannot be created in a missing folder", () => {
    assert.deepStrictEqual(createSecret(join(folder, "no", "file"), "secret", "1"), {
      _tag: "Failed",
      detail: "it does not exist and cannot be created: ENOENT"
    })
  })
})
