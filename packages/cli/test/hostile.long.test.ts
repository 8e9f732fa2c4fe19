import type { Member } from "@gc/core/Member"
import { spawnSync } from "node:child_process"
import { stripVTControlCharacters } from "node:util"
import { afterEach, assert, beforeEach, describe, it } from "vitest"
import { tableOf } from "../src/internal/print/printMembers.ts"
import { lineOf } from "../src/internal/events.ts"
import { bin, Place } from "./support/program.ts"

let place: Place
beforeEach(async () => {
  place = await Place.make()
})
afterEach(() => place.close())

const cookie = `hex:${"5a".repeat(32)}`

/** A source that logs when it is loaded, and whose error message clears the screen. */
const source = `
  import * as Discovery from "@gc/core/Discovery"
  import * as Field from "@gc/core/Field"
  import * as Plugin from "@gc/core/Plugin"
  import * as Effect from "effect/Effect"
  import * as Layer from "effect/Layer"
  import * as Stream from "effect/Stream"
  console.log("loaded")
  console.info("and ready")
  console.table([1])
  const looks = () => {
    console.log("looked")
    return Stream.die(new Error("no\\u001b[2J\\u009b2J\\u202e"))
  }
  export const plugin = Plugin.discovery({
    key: "evil",
    options: Field.struct({}),
    layer: () => Layer.succeed(Discovery.Discovery, { name: "evil\\u001b[2J", looks })
  })`

const configure = (): void => {
  place.install("evil", source)
  const discovery = { evil: { package: "evil" } }
  place.write("gc.json", { cluster: "orders", cookie, transport: { tcp: { host: "127.0.0.1", port: 0 } }, discovery })
}

const lines = (stdout: string): ReadonlyArray<string> => stdout.split("\n").filter((line) => line !== "")

/** Characters that could control a terminal. */
const control = /(?!\n)[\p{Cc}\u202a-\u202e]/u

describe("the output of a plugin", () => {
  it.each([["discover"], ["doctor"], ["config", "check"]])(
    "does not get between the JSON of %s",
    async (...command) => {
      configure()
      const { stderr, stdout } = await place.run([...command, "--json"])
      assert.isNotEmpty(lines(stdout))
      for (const line of lines(stdout)) assert.isObject(JSON.parse(line), line)
      assert.notMatch(stdout, control)
      assert.match(stderr, /loaded\nand ready\n/)
    }
  )

  it.each(["discover", "doctor", "members"])(
    "cannot send control characters to the terminal through gcluster %s",
    async (command) => {
      configure()
      const { code, stderr, stdout } = await place.run([command])
      assert.strictEqual(code, 1)
      assert.include(stdout + stderr, "no\\u001b[2J")
      assert.notMatch(stdout + stderr, control)
      assert.lengthOf(stderr.match(/^looked$/gm) ?? [], 1)
    }
  )
})

describe("a full disk behind stdout", () => {
  beforeEach(({ skip }) => skip(process.platform !== "linux", "only Linux has /dev/full"))

  const redirected = (command: string, env: Readonly<Record<string, string>> = {}) =>
    spawnSync("sh", ["-c", `exec "$0" "$1" ${command} > /dev/full`, process.execPath, bin], {
      cwd: place.folder,
      env: { PATH: process.env["PATH"], HOME: place.home, ...env },
      encoding: "utf8"
    })

  it.each(["keygen", "--help", "config check"])("makes %s exit with 1 and print the reason", (command) => {
    const { status, stderr } = redirected(command)
    assert.strictEqual(status, 1, stderr)
    assert.match(stderr, /gcluster: cannot write to stdout: the disk is full \(ENOSPC\): free up some space$/m)
  })

  it("does not block the following lines, because space may become free", () => {
    const output = new URL("../src/internal/output.ts", import.meta.url)
    const script = `
      import * as Effect from "effect/Effect"
      import { print } from ${JSON.stringify(output.href)}
      process.stdout.on("error", () => {})
      for (const line of ["one", "two"]) await Effect.runPromise(print(line))
      console.error("went on")`
    const command = [process.execPath, "--no-warnings", "--input-type=module", "--eval", script]
    const { status, stderr } = spawnSync("sh", ["-c", 'exec "$0" "$@" > /dev/full', ...command], {
      cwd: import.meta.dirname,
      encoding: "utf8"
    })
    assert.deepStrictEqual([status, stderr], [0, "went on\n"])
  })

  it("does not stop a running node, which reports the problem on stderr", async () => {
    const node = { GC_CLUSTER: "orders", GC_COOKIE: cookie, GC_TRANSPORT_TCP: '{ "host": "127.0.0.1", "port": 0 }' }
    const program = place.start(["start"], node, ["sh", "-c", 'exec "$0" "$@" > /dev/full'])
    await program.until("it complained", () =>
      /cannot write to stdout: .*; the node keeps running/.test(program.stderr)
    )
    program.signal("SIGTERM")
    const { code, stderr } = await program.ended
    assert.strictEqual(code, 0, stderr)
    assert.lengthOf(stderr.match(/cannot write to stdout/g) ?? [], 1)
  })
})

describe("gcluster config check --json", () => {
  it("prints its object even if a package is missing or nothing is configured", async () => {
    const nothing = await place.run(["config", "check", "--json"])
    assert.strictEqual(nothing.code, 4)
    assert.deepInclude(JSON.parse(nothing.stdout), { ok: false, problems: [] })
    place.write("gc.json", { cluster: "orders", discovery: { gone: { package: "@orders/gone" } } })
    const missing = await place.run(["config", "check", "--json"])
    assert.strictEqual(missing.code, 5)
    assert.match((JSON.parse(missing.stdout) as { readonly message: string }).message, /npm install @orders\/gone/)
  })
})

const member = (name: string, metadata: Member["metadata"]): Member =>
  ({
    name: name as Member["name"],
    instance: "0".repeat(32),
    generation: 1_769_848_202_184,
    addresses: Array.from({ length: 8 }, (_, port) => ({ protocol: "tcp", host: "h".repeat(200), port, path: "" })),
    metadata,
    state: "alive",
    self: false
  }) as Member

describe("the table of members", () => {
  const escape = "\u001b[2J\u202e"
  const members = Array.from({ length: 200 }, (_, index) =>
    member(`${String(index).padStart(3, "0")}@127.0.0.1`, { big: escape + "m".repeat(4_000) })
  )

  it("has a line for each of 200 members that fits the width of the terminal", () => {
    const table = tableOf(members, 180).map(stripVTControlCharacters)
    assert.lengthOf(table, 201)
    for (const line of table) assert.isAtMost(line.length, 180)
    assert.match(
      table.at(-1) ?? "",
      /^199@127\.0\.0\.1 +alive +tcp:.*… +00000000 +2026-\S+ +big=\\u001b\[2J\\u202em+…$/
    )
  })

  it("does not cut metadata if stdout is not a terminal", () => {
    assert.include(tableOf(members)[1], `\\u202e${"m".repeat(4_000)}`)
    assert.isAtMost(tableOf(members)[0]?.length ?? 0, 180)
  })
})

describe("a line of watch", () => {
  const record = { event: "down", node: "a@127.0.0.1", instance: "", at: "2026-01-31T08:30:02Z" }

  it("explains the reason, and escapes control characters of other programs", () => {
    assert.match(
      lineOf({ ...record, reason: "unseen" }),
      /unseen: the node disappeared while no node was being watched$/
    )
    assert.match(
      lineOf({ ...record, event: "lost", reason: "it is\u001b[2J gone" }),
      /a@127\.0\.0\.1 {2}it is\\u001b\[2J gone$/
    )
  })
})
