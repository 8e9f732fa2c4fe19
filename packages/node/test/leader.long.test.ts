import { Child, node } from "@gc/harness/Child"
import { asReleased, unpackReleased } from "@gc/harness/lastRelease"
import { assert, it, onTestFinished, vi } from "vitest"
import { joinTest, settings } from "./support/nodes.ts"

it("a leader does no work after SIGCONT if another node has taken over", async () => {
  const detector = { heartbeat: 200, suspectAfter: 2_000, downAfter: 4_000 }
  const b = await joinTest({ ...settings("b"), detector })
  const child = new Child(node(new URL("programs/leads.mjs", import.meta.url), "a", b.self.addresses[0] ?? ""))
  onTestFinished(() => void child.kill())
  await child.matched(/^works/m)
  const leader = b.leader("report", { settle: "1 minute" })
  assert.isFalse(await leader.check())
  child.signal("SIGSTOP")
  await vi.waitUntil(() => leader.isSelf, { timeout: 60_000 })
  const changes: Array<boolean> = []
  leader.on("change", (isSelf) => changes.push(isSelf))
  const continuedAt = Date.now()
  child.signal("SIGCONT")
  const isBack = () => b.members.some(({ metadata, self }) => !self && metadata["oldest.report"]?.endsWith("idle"))
  await vi.waitUntil(isBack, { timeout: 60_000 }).catch(() => {
    throw child.problem(`did not give way to b, whose changes were [${changes.join()}]`)
  })
  child.signal("SIGTERM")
  const { stdout } = await child.ended
  const worked = [...stdout.matchAll(/^works (\d+)$/gm)].map(([, at]) => Number(at))
  // One iteration may have been paused between checking that it leads and doing its work.
  assert.isAtMost(worked.filter((at) => at >= continuedAt).length, 1)
  assert.match(stdout, /change false\n$/)
  assert.notInclude(changes, false)
})

it("a leader shares an election with a node of the last release, also after a pause", async () => {
  await unpackReleased()
  const a = await joinTest(settings("a"))
  const leader = a.leader("report", { settle: 0 })
  const program = new URL("programs/released.mjs", import.meta.url)
  const child = new Child(asReleased(node(program, settings("a").cookie as string, ...a.self.addresses)))
  onTestFinished(() => void child.kill())
  const takesPart = () => a.members.some(({ metadata, self }) => !self && "oldest.report" in metadata)
  await vi.waitUntil(takesPart, { timeout: 120_000 })
  // gc treats a jump of the wall clock as a sign that the machine was suspended.
  const now = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 60_000)
  const { isSelf } = leader
  now.mockRestore()
  assert.isFalse(isSelf)
  await leader.check()
  await leader.end()
  const next = a.leader("report", { settle: "1 minute" })
  await child.said("runs the job")
  assert.isFalse(await next.check())
})
