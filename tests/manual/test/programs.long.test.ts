import { assert, describe, it } from "@effect/vitest"
import { node, type Outcome } from "@gc/harness/Child"
import { fileIn, read, root } from "@gc/harness/markdown"
import { sized } from "@gc/harness/size"
import { folder, start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { afterAll, beforeAll } from "vitest"
import { asFirst, firstOf, machine, requireMachines } from "@gc/harness/offline"
import { type Documented, examples, shown } from "./support/programs.ts"

/** A folder in this package, where imports find the packages. */
const place = fileURLToPath(new URL("../.programs", import.meta.url))

const pathOf = (program: Documented) =>
  examples.includes(program) ? join(root, "apps/examples/src", program.file) : join(place, program.name, program.file)

/** The configuration file of the manual. */
const configuration = fileIn(read("docs/deploy/several-machines.md"), "gc.json")

/** A home directory with the configuration and a cookie file. */
const makeHome = Effect.fnUntraced(function* (mode = 0o600) {
  const home = yield* folder
  writeFileSync(join(home, "gc.json"), configuration)
  writeFileSync(join(home, ".gc.cookie"), "x".repeat(20), { mode })
  return home
})

const run = (program: Documented, home: string, before: ReadonlyArray<string>) =>
  start([...machine, ...before, ...node(pathOf(program), ...program.args)], {
    name: program.name,
    cwd: home,
    env: { HOME: home, ...program.env }
  })

/** Asserts that the last line of the output is the reason, without a stack, and that the exit code is 1. */
const assertReason = ({ code, stderr, stdout }: Outcome, reason: RegExp) => {
  const output = (stdout + stderr).trimEnd()
  assert.match(output.split("\n").at(-1) ?? "", reason, output)
  assert.notMatch(output, /^\s+at /m)
  assert.strictEqual(code, 1)
}

/** Occupies a port while a command runs. */
const occupied = (port: number) =>
  node(
    "--eval",
    `
    const { spawnSync } = require("node:child_process")
    require("node:net").createServer().listen(${port}, () => {
      process.exitCode = spawnSync(process.argv[1], process.argv.slice(2), { stdio: "inherit" }).status
      process.exit()
    })`
  )

const programs = [...shown, ...examples]

/** Returns all these programs at the full size, and otherwise the first one of each API. */
const sampleOf = (all: ReadonlyArray<Documented>) =>
  sized(
    [true, false].flatMap((isPlain) => all.find(({ code }) => code.includes('"@gc/node"') === isPlain) ?? []),
    all
  )

describe("the programs in the documents and examples", { concurrent: true }, () => {
  requireMachines()

  beforeAll(() => {
    for (const program of shown) {
      mkdirSync(join(place, program.name), { recursive: true })
      writeFileSync(pathOf(program), program.code)
    }
  })
  afterAll(() => rmSync(place, { recursive: true, force: true }))

  const cases = [
    ...programs.map((program) => [program.name, "SIGTERM", program] as const),
    ...sampleOf(programs).map((program) => [program.name, "SIGINT", program] as const)
  ]
  it.live.each(cases)("%s exits cleanly on %s when it runs as PID 1", ([, signal, program]) =>
    Effect.gen(function* () {
      const running = yield* run(program, yield* makeHome(), asFirst)
      yield* running.matched(/joined the cluster|^Up: |http:\/\/127/m)
      const first = firstOf(running.child.pid)
      assert(first !== undefined)
      process.kill(first, signal)
      const { code, stderr, stdout } = yield* running.ended
      assert.strictEqual(code, 0, stdout + stderr)
      assert.notMatch(stdout + stderr, /\bERROR\b|\bFATAL\b|Uncaught/)
    })
  )

  /** The programs with a fixed port, or with any free one. */
  const startsOf = (isFixed: boolean) =>
    sampleOf(programs.filter(({ code }) => isFixed !== /port: 0\b|listen\(0\b/.test(code))).map(
      (program) => [program.name, program] as const
    )

  it.live.each(startsOf(false))("%s rejects a cookie file that others can read", ([, program]) =>
    Effect.gen(function* () {
      const outcome = yield* (yield* run(program, yield* makeHome(0o644), [])).ended
      assertReason(outcome, /other users can read the cookie file .*; run chmod 600/)
    })
  )

  it.live.each(startsOf(true))("%s reports that its port is taken", ([, program]) =>
    Effect.gen(function* () {
      const port = Number(program.env["PORT"] ?? /listen\((\d+)/.exec(program.code)?.[1] ?? 4370)
      const outcome = yield* (yield* run(program, yield* makeHome(), occupied(port))).ended
      assertReason(
        outcome,
        /cannot listen for connections: .*: another process is already listening on the port|EADDRINUSE/
      )
    })
  )
})
