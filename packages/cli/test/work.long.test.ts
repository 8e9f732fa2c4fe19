import { Child, node } from "@gc/harness/Child"
import { freePorts } from "@gc/harness/ports"
import { describe, expect, it, onTestFinished } from "vitest"
import { cookie, writeFile } from "./doctor/clusters.ts"
import { Place } from "./support/program.ts"

/** Starts `web` with these jobs, and `worker` as the only candidate for `outbox`. */
const start = async (...jobs: ReadonlyArray<string>) => {
  const [place, [port = 0, other = 0]] = await Promise.all([Place.make(), freePorts(2)])
  const script = new URL("./support/worker.ts", import.meta.url)
  const web = new Child(node(script, "web", cookie, String(port), String(other), ...jobs), { name: "web" })
  const worker = new Child(node(script, "worker", cookie, String(other), String(port), "outbox"), { name: "worker" })
  onTestFinished(async () => void (await Promise.all([web.kill(), worker.kill(), place.close()])))
  const seen = (pattern: RegExp) => web.until(String(pattern), () => web.lines.some((line) => pattern.test(line)))
  await seen(/"oldest\.outbox":"\d+ runs"/)
  const transport = { tcp: { host: "127.0.0.1", port } }
  writeFile(place, "web", { cluster: "orders", node: "web@127.0.0.1", cookie, transport })
  const run = (...args: ReadonlyArray<string>) => place.run([...args, "--config", "web.json"])
  const records = async (command: string) => {
    const { code, stdout } = await run(command, "--json")
    expect(code).toBe(0)
    return stdout
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line) as Record<string, unknown>)
  }
  const findings = async () => (await records("doctor")).filter(({ step }) => step === "work")
  return { worker, seen, run, records, findings }
}

const time = String.raw`\d{4}-[\d-]+T[\d:]+Z`

describe("the work of a cluster", { timeout: 120_000 }, () => {
  it("says when the last candidate of a job has left, without a warning at first", async () => {
    const { findings, run, seen, worker } = await start()
    worker.signal("SIGTERM")
    await seen(/^Left worker/)
    expect(await findings()).toMatchObject([{ status: "ok", about: "outbox" }])
    for (const command of ["leaders", "stats"]) {
      expect((await run(command)).stdout).toMatch(
        new RegExp(`\noutbox +none +0 +no leader since ${time}, last candidate worker@127.0.0.1 has left\n`)
      )
    }
  })

  it("includes a job whose last candidate has crashed", async () => {
    const { findings, run, seen, worker } = await start()
    expect(await findings()).toMatchObject([{ status: "ok" }])
    worker.signal("SIGKILL")
    await seen(/^Down worker/)
    expect((await run("leaders")).stdout).toMatch(
      new RegExp(`\noutbox +none +0 +no leader since ${time}, last candidate worker@127.0.0.1\n`)
    )
    expect((await run("stats")).stdout).toMatch(/\noutbox +none +0 +no leader since/)
    expect(await findings()).toMatchObject([{ status: "warning", about: "outbox", reason: "job_leaderless" }])
  })

  it("is no problem while its node is stopping, which gcluster members shows", async () => {
    const { findings, records, run, seen, worker } = await start()
    worker.signal("SIGHUP")
    await seen(/^Updated worker.*gc\.stopping/)
    expect((await run("members")).stdout).toMatch(/\nweb@\S+ +alive .*\nworker@\S+ +stopping (?!.*gc\.stopping)/)
    expect(await records("members")).toContainEqual(
      expect.objectContaining({ node: "worker@127.0.0.1", state: "stopping" })
    )
    expect(await findings()).toMatchObject([{ status: "ok" }])
  })

  it("includes a job that keeps failing, with the time of its last error, and quarantined work", async () => {
    const { findings, records, run } = await start("backup", "mailer")
    expect((await run("leaders")).stdout).toMatch(
      new RegExp(`\nbackup .* failing on web@127.0.0.1, last error ${time}\n`)
    )
    expect((await records("leaders"))[0]).toMatchObject({
      job: "backup",
      failingOn: "web@127.0.0.1",
      failedAt: expect.stringMatching(/^\d{4}-/)
    })
    expect(await findings()).toMatchObject([
      { status: "warning", about: "backup", reason: "job_failing" },
      { status: "warning", about: "mailer", reason: "work_quarantined" }
    ])
  })
})
