import { Child, node } from "@gc/harness/Child"
import { asReleased, unpackReleased } from "@gc/harness/lastRelease"
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, describe, it, onTestFinished } from "vitest"

describe("nodes of the last release and one of this commit", () => {
  it(
    "hand a job and a schedule back and forth, without skipping or repeating a run",
    { timeout: 180_000 },
    async () => {
      await unpackReleased()
      const folder = mkdtempSync(join(tmpdir(), "gc-jobs-"))
      onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
      const file = join(folder, "log")
      writeFileSync(file, "")

      let leader: Child | undefined
      let seeds: ReadonlyArray<string> = []
      for (const name of ["before", "current", "after"]) {
        const command = node(new URL("programs/jobs.ts", import.meta.url), name, file, ...seeds)
        const next = new Child(name === "current" ? command : asReleased(command), { name })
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
      assert.deepStrictEqual(log.match(/^.* the job$/gm), [
        "before starts the job",
        "before stops the job",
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
