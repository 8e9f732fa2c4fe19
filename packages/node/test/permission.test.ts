import { execFile } from "node:child_process"
import { promisify } from "node:util"
import { expect, it } from "vitest"
import { settings } from "./support/nodes.ts"

const program = `
  import { join } from "@gc/node"
  import { Daemon } from "@gc/discovery-epmd"
  import * as Effect from "effect/Effect"
  const report = (error) => console.log(error.message)
  await join(${JSON.stringify(settings("a"))}, { environment: false }).catch(report)
  await Effect.runPromise(Effect.scoped(Daemon.serve({ port: 0 }))).catch(report)`

it("without --allow-net, join rejects with the fix", { timeout: 120_000 }, async () => {
  const args = ["--permission", "--allow-fs-read=*", "--input-type=module", "--eval", program]
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname })
  expect(stdout.trim().split("\n")).toEqual([
    expect.stringMatching(/^cannot listen .* denies this process access to the network; start Node with --allow-net$/),
    expect.stringMatching(/cannot listen .*ERR_ACCESS_DENIED/)
  ])
})
