import { assert, it } from "@effect/vitest"
import { spawnSync } from "node:child_process"

const program = `
  import { runPromise } from "effect/Effect"
  import { isErlangInstalled, startErlangEpmd } from "../src/internal/startErlangEpmd.ts"
  console.log(JSON.stringify([await runPromise(isErlangInstalled(1)), await runPromise(startErlangEpmd(1))]))`

it("Erlang counts as not installed if Node's permission model forbids child processes", () => {
  const args = ["--permission", "--allow-fs-read=*", "--input-type=module", "--eval", program]
  const { stderr, stdout } = spawnSync(process.execPath, args, { cwd: import.meta.dirname, encoding: "utf8" })
  assert.strictEqual(stdout, "[false,false]\n", stderr)
})
