import { Child, node } from "@gc/harness/Child"
import { since, unpackReleased } from "@gc/harness/released"
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, describe, it, onTestFinished } from "vitest"

describe.each(since("0.0.3"))("nodes of the release %s and one of this commit", (release) => {
  it(
    "hand a job and a schedule back and forth, without skipping or repeating a run",
    { timeout: 180_000 },
    async () => {
      await unpackReleased(release)
      const folder = mkdtempSync(join(tmpdir(), "gc-jobs-"))
      onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
      const file = join(folder, "log")
      writeFileSync(file, "")

      let leader: Child | undefined
      let seeds: ReadonlyArray<string> = []
      for (const name of ["before", "current", "after"]) {
        const program = new URL(name === "current" ? "programs/jobs.ts" : "programs/withRelease.ts", import.meta.url)
        const env = { RELEASE: release, PROGRAM: "jobs.ts" }
        const next = new Child(node(program, name, file, ...seeds), { name, env })
        onTestFinished(async () => void (await next.kill()))
        seeds = (await next.matched(/^at (.*)\n/m)).slice(1)
        leader?.type("leave")
        await leader?.ended
        await next.said("starts the job")
        await next.matched(/^runs \d+\n/m)
        leader = next
      }
      await leader?.kill()

      const log = readFileSync(file, "utf8")
      assert.include(log, "before stops the job\n")
      // 0.0.3 hands the job over before it tells its own program, so only later versions promise an order.
      if (release !== "0.0.3") assert.isBelow(log.indexOf("before stops"), log.indexOf("current starts"))
      assert.deepStrictEqual(log.match(/^(?!before stops).* the job$/gm), [
        "before starts the job",
        "current starts the job",
        "current stops the job",
        "after starts the job"
      ])
      const runs = (log.match(/(?<=runs )\d+/g) ?? []).map(Number)
      assert.deepStrictEqual(
        runs,
        runs.map((_, index) => (runs[0] ?? 0) + 1_000 * index)
      )
    }
  )
})
