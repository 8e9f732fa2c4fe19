import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as TestClock from "effect/testing/TestClock"
import { spawnSync } from "node:child_process"
import { resolve } from "node:path"
import { syncBuiltinESMExports } from "node:module"
import os from "node:os"
import { afterEach } from "vitest"
import * as LocalAddress from "../../src/os/internal/localAddress.ts"
import * as LocalMachine from "../../src/os/internal/localMachine.ts"
import { errorCode } from "../../src/safeguards/internal/errorText.ts"
import { absolute, readSecret } from "../../src/os/internal/files.ts"

const { homedir, networkInterfaces, userInfo } = os
const home = process.env["HOME"]

/** Makes system functions fail as in a container with shortages. */
const lacks = (...functions: ReadonlyArray<"homedir" | "userInfo" | "networkInterfaces">): void => {
  const refuse = () => {
    throw new Error("A system error occurred")
  }
  for (const each of functions) os[each] = refuse
  syncBuiltinESMExports()
}

afterEach(() => {
  Object.assign(os, { homedir, networkInterfaces, userInfo })
  syncBuiltinESMExports()
  if (home === undefined) delete process.env["HOME"]
  else process.env["HOME"] = home
})

describe("LocalMachine", () => {
  it("returns the home directory, also if HOME is empty", () => {
    process.env["HOME"] = "/srv/gc"
    assert.deepStrictEqual(LocalMachine.home(), Option.some("/srv/gc"))
    process.env["HOME"] = ""
    assert.deepStrictEqual(LocalMachine.home(), Option.some(os.userInfo().homedir))
  })

  it("returns None without a home directory, and reading a file in it fails with that reason", () => {
    process.env["HOME"] = ""
    lacks("userInfo")
    assert.deepStrictEqual(LocalMachine.home(), Option.none())
    lacks("homedir")
    assert.deepStrictEqual(LocalMachine.home(), Option.none())
    const detail = "HOME is not set, and this user has no home directory"
    assert.deepStrictEqual(readSecret(absolute("~/.gc.cookie")), { _tag: "Failed", detail })
  })

  it("returns None if the interfaces cannot be read, and no addresses", () => {
    assert.isTrue(Option.isSome(LocalMachine.interfaces()))
    lacks("networkInterfaces")
    assert.deepStrictEqual(LocalMachine.interfaces(), Option.none())
    assert.doesNotThrow(() => LocalAddress.external())
  })

  it("describes the shortage that made a system call fail", () => {
    const failed = (code: string, syscall = "open") => Object.assign(new Error(`${code}: failed`), { code, syscall })
    assert.match(
      Option.getOrThrow(LocalMachine.shortage(failed("EMFILE"))),
      /run out of file descriptors \(EMFILE\): raise/
    )
    assert.match(Option.getOrThrow(LocalMachine.shortage(failed("EROFS"))), /read-only/)
    assert.match(Option.getOrThrow(LocalMachine.shortage(failed("ENOENT", "uv_cwd"))), /working directory/)
    assert.match(Option.getOrThrow(LocalMachine.shortage({ code: "EADDRNOTAVAIL" }, "connect")), /no free port/)
    for (const other of [
      failed("ENOENT"),
      failed("EADDRNOTAVAIL", "listen"),
      new Error("no code"),
      "EMFILE",
      undefined
    ])
      assert.deepStrictEqual(LocalMachine.shortage(other), Option.none())
  })

  it.each([
    [Object.assign(new Error("connect ECONNREFUSED"), { code: "ECONNREFUSED" }), "ECONNREFUSED"],
    [Object.assign(new Error("a number"), { code: 5 }), "a number"],
    [new Error("no code"), "no code"],
    ["a string", "a string"],
    [undefined, "undefined"]
  ])("returns the code of %o, or else its message", (error, code) => {
    assert.strictEqual(errorCode(error), code)
  })

  it.effect("measures elapsed milliseconds with a monotonic clock", () =>
    Effect.gen(function* () {
      const startedAt = yield* LocalMachine.monotonicMillis
      yield* TestClock.adjust("1500 millis")
      assert.strictEqual((yield* LocalMachine.monotonicMillis) - startedAt, 1500)
    })
  )

  it.each([
    [5_000, 1_250],
    [100, 250],
    [Infinity, 3_000]
  ])("turns a connect timeout of %d ms into %d ms for each address: a quarter, within bounds", (timeout, share) => {
    assert.deepStrictEqual(LocalMachine.addressTimeout(timeout), { autoSelectFamilyAttemptTimeout: share })
  })

  it("checks whether a number of files can be opened, and closes them", () => {
    const script = `
      import * as LocalMachine from "@gc/core/unstable/Machine"
      for (let round = 0; round < 10; round++) console.log(JSON.stringify(LocalMachine.descriptorShortage(20)))
      console.log(JSON.stringify(LocalMachine.descriptorShortage(64)))`
    const command = [process.execPath, "--input-type=module", "--eval", script]
    const { stderr, stdout } = spawnSync("sh", ["-c", 'ulimit -n 64 && exec "$0" "$@"', ...command], {
      cwd: import.meta.dirname,
      encoding: "utf8"
    })
    const lines = stdout.trimEnd().split("\n")
    assert.deepStrictEqual(lines.slice(0, 10), Array(10).fill('{"_id":"Option","_tag":"None"}'), stderr)
    assert.match(lines[10] ?? "", /run out of file descriptors \(EMFILE\)/)
  })

  it("doesn't take a denial by Node's permission model for a shortage of descriptors", () => {
    const script = `
      import * as LocalMachine from "@gc/core/unstable/Machine"
      console.log(LocalMachine.descriptorShortage(1)._tag)`
    const flags = ["--permission", `--allow-fs-read=${resolve(import.meta.dirname, "../../../..")}`]
    const { stderr, stdout } = spawnSync(process.execPath, [...flags, "--input-type=module", "--eval", script], {
      cwd: import.meta.dirname,
      encoding: "utf8"
    })
    assert.strictEqual(stdout.trim(), "None", stderr)
  })
})
