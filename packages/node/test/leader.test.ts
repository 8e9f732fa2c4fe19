import { eventually } from "@gc/harness/until"
import { join } from "@gc/node"
import { once } from "node:events"
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises"
import { assert, describe, it, onTestFinished, vi } from "vitest"
import { joinPair, joinTest, settings } from "./support/nodes.ts"

describe("leader", () => {
  it("moves to the next candidate after end() and after leave(), and emits each change", async () => {
    // With the default detector, a machine that pauses for 3 s makes `isSelf` false.
    const a = await joinTest({ ...settings("a"), detector: "erlang" })
    const b = await joinTest({ ...settings("b", [a]), detector: "erlang" })
    await Promise.all([a, b].map((node) => node.awaitMembers(2)))
    const first = a.leader("report", { settle: 0 })
    assert.deepStrictEqual(await once(first, "change"), [true])
    assert.strictEqual(a.leader("report"), first)
    const second = b.leader("report", { settle: "1 minute" })
    assert.isFalse(await second.check())
    const changes: Array<string> = []
    first.on("change", (isSelf) => changes.push(`a ${isSelf}`))
    second.on("change", (isSelf) => changes.push(`b ${isSelf}`))
    await Promise.all([once(second, "change"), first.end()])
    assert.deepStrictEqual([first.isSelf, await first.check(), second.isSelf], [false, false, true])
    const third = a.leader("report", { settle: "1 minute" })
    assert.isFalse(await third.check())
    await Promise.all([once(third, "change"), b.leave()])
    assert.deepStrictEqual([second.isSelf, third.isSelf], [false, true])
    assert.deepStrictEqual(changes, ["a false", "b true", "b false"])
    assert.throws(() => b.leader("report"), /has left the cluster/)
  })

  it("gives every listener the changes in order, if one of them withdraws the node", async () => {
    const leader = (await joinTest(settings("a"))).leader("report", { settle: 0 })
    const seen: Array<boolean> = []
    leader.once("change", () => void leader.end())
    leader.on("change", (isSelf) => seen.push(isSelf))
    await eventually(() => seen.length === 2)
    assert.deepStrictEqual(seen, [true, false])
  })

  it("does not elect a node that became a candidate while it was leaving", async () => {
    const a = await joinTest(settings("a"))
    const slow = a.leader("slow", { settle: 0, stopTimeout: "1 minute" })
    const stop = await new Promise<() => void>((started) => void slow.run(() => new Promise<void>(started)))
    const leaving = a.leave()
    const leads = await a.leader("late", { settle: 0 }).check()
    stop()
    await leaving
    assert.isFalse(leads)
  })

  it("emits change with false and then true if the app reads isSelf right after a pause", async () => {
    const a = await joinTest({ ...settings("a"), detector: "test" })
    const leader = a.leader("report", { settle: 50 })
    await once(leader, "change")
    const changes: Array<boolean> = []
    leader.on("change", (isSelf) => changes.push(isSelf))
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 400)
    assert.isFalse(leader.isSelf)
    await eventually(() => changes.length >= 2)
    assert.deepStrictEqual(changes, [false, true])
  })

  it("frees its name at `end`, also in a listener of an event", async () => {
    const a = await joinTest(settings("a"))
    const first = a.leader("report", { settle: 0 })
    await once(first, "change")
    const renew = async () => {
      void first.end()
      return a.leader("report", { settle: 0 }).check()
    }
    const leads = new Promise<boolean>((resolve) => a.once("up", () => resolve(renew())))
    await joinTest(settings("b", [a]))
    assert.isTrue(await leads)
  })

  it("keeps leading right after a pause if the node runs alone, without a configuration", async () => {
    const alone = await join(undefined, { environment: false, signals: false, log: () => {} })
    onTestFinished(() => alone.leave())
    const leader = alone.leader("report", { settle: 0 })
    await once(leader, "change")
    // gc treats a jump of the wall clock as a sign that the machine was suspended.
    const now = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 60_000)
    const { isSelf } = leader
    now.mockRestore()
    assert.isTrue(isSelf)
  })

  it("throws at once for a wrong name or option, and leaves the name free", async () => {
    const a = await joinTest(settings("a"))
    assert.throws(() => a.leader("the report"), /option "name" is "the report"/)
    assert.throws(() => a.leader("report", { minMembers: 0 }), /option "minMembers" is 0/)
    assert.throws(() => a.leader("report", (() => {}) as never), /is a function.*leader\(name\)\.run\(job\)/)
    assert.throws(() => a.schedule("report", "@daily" as never, () => {}), /is "@daily".*\{ cron \}/)
    const options = { cron: "* * * * *", lastRun: () => undefined }
    assert.throws(() => a.schedule("report", { ...options, cron: "often" }, () => {}), /option "cron" is "often"/)
    assert.throws(
      () => a.schedule("report", { ...options, lastRun: null as never }, () => {}),
      /"lastRun" is of type object/
    )
    assert.throws(
      () => a.schedule("report", { cron: "* * * * *", store: new Set() } as never, () => {}),
      /"get" of the option "store"/
    )
    assert.throws(() => a.schedule("report", { ...options, store: new Map() }, () => {}), /"store".*not both/)
    assert.throws(() => a.schedule("report", options, undefined as never), /third argument/)
    a.leader("report")
    assert.throws(() => a.schedule("report", options, () => {}), /no other job on this node/)
  })
})

describe("leader.run", () => {
  it("moves a job that fails to another node, and lets end wait until the job has stopped", async () => {
    const { a, b } = await joinPair()
    const events: Array<string> = []
    let fail: ((error: Error) => void) | undefined
    void a.leader("job", { settle: 0 }).run(() => new Promise((_, reject) => (fail = reject)))
    await eventually(() => fail && b.members.some(({ metadata }) => metadata["oldest.job"]?.endsWith("runs")))
    const leader = b.leader("job")
    const done = leader.run(async ({ signal }) => {
      events.push("b begins")
      await once(signal, "abort")
      await sleep(20)
      events.push(`b stops as ${b.self.metadata["oldest.job"]?.slice(-4)}`)
    })
    fail?.(new Error("broken"))
    await eventually(() => events.length > 0)
    assert.match(a.warnings.join(), /the job job failed.*broken/s)
    await leader.end()
    assert.deepStrictEqual(events, ["b begins", "b stops as runs"])
    await done
  })

  it("resolves when the node has left, and logs errors of a stopping job other than AbortError", async () => {
    const a = await joinTest(settings("a"))
    let [begun, isAborted] = [0, false]
    const run = (name: string, stop: (signal: AbortSignal) => Promise<unknown>) =>
      a.leader(name, { settle: 0, stopTimeout: "1 minute" }).run(({ signal }) => (begun++, stop(signal)))
    const done = Promise.all([
      run("tidy", (signal) => sleep(600_000, undefined, { signal })),
      run("brief", async (signal) => signal.addEventListener("abort", () => (isAborted = true))),
      run("messy", (signal) => once(signal, "abort").then(() => Promise.reject(new Error("cannot flush"))))
    ])
    await eventually(() => begun === 3)
    await a.leave()
    await done
    assert.isTrue(isAborted, "the signal of a job that has returned aborts too")
    assert.lengthOf(a.warnings, 1)
    assert.match(a.warnings.join(), /the job messy failed while it was stopping.*cannot flush/s)
  })
})

describe("schedule", () => {
  /** The runs of the last five seconds are overdue, so the tests need not wait for any. */
  const overdue = () => Math.floor(Date.now() / 1_000) * 1_000 - 5_000

  it("finishes its run before the node leaves, so that the next leader does not repeat it", async () => {
    const { a, b } = await joinPair()
    const start = overdue()
    const table: Array<[number, string]> = []
    const options = { cron: "* * * * * *", lastRun: async () => table.at(-1)?.[0] ?? start }
    let hasBegun = false
    a.schedule("report", { ...options, settle: 0 }, async (due, { signal }) => {
      hasBegun = true
      await once(signal, "abort")
      await new Promise((done) => setTimeout(done, 100))
      table.push([due.getTime(), "a"])
    })
    await eventually(() => hasBegun)
    await eventually(() => b.members.some(({ metadata }) => metadata["oldest.report"]?.endsWith("runs")))
    b.schedule("report", options, (due) => table.push([due.getTime(), "b"]))
    await a.leave()
    await eventually(() => table.length >= 3)
    assert.deepStrictEqual(table.slice(0, 3), [
      [start + 1_000, "a"],
      [start + 2_000, "b"],
      [start + 3_000, "b"]
    ])
  })

  it.each([
    ["counts", "has never read its signal", false, ["a"]],
    ["repeats", "may have obeyed its signal", true, ["a", "b"]]
  ])("%s a run that succeeds after it was told to stop, if it %s", async (_, __, readsSignal, expected) => {
    const { a, b } = await joinPair()
    const start = overdue()
    const options = { cron: "* * * * * *", lastRun: () => start }
    const runs: Array<readonly [number, string]> = []
    const gate = Promise.withResolvers<void>()
    const job = a.schedule("report", { ...options, settle: 0 }, async (due, context) => {
      runs.push([due.getTime(), "a"])
      if (readsSignal) context.signal.throwIfAborted()
      await gate.promise
    })
    await eventually(() => runs.length > 0)
    await eventually(() => b.members.some(({ metadata }) => metadata["oldest.report"]?.endsWith("runs")))
    b.schedule("report", options, (due) => runs.push([due.getTime(), "b"]))
    const ended = job.end()
    await nextTurn()
    gate.resolve()
    await ended
    await eventually(() => runs.length >= 3)
    assert.deepStrictEqual(
      runs.flatMap(([due, host]) => (due === start + 1_000 ? host : [])),
      expected
    )
  })

  it("logs errors of a run and of lastRun, and goes on until end", async () => {
    const a = await joinTest(settings("a"))
    const start = overdue()
    const runs: Array<number> = []
    let reads = 0
    const lastRun = (): number => {
      if (reads++ === 0) throw new Error("no database")
      return start
    }
    const job = a.schedule("report", { cron: "* * * * * *", lastRun, settle: 0 }, (due) => {
      if (runs.push(due.getTime() - start) === 1) throw new Error("no disk")
    })
    await eventually(() => runs.length >= 3)
    await job.end()
    assert.deepStrictEqual(runs.slice(0, 3), [1_000, 2_000, 3_000])
    const errors = a.warnings.filter((line) => / (schedule|run of) report/.test(line))
    assert.lengthOf(errors, 2)
    assert.match(errors[0] ?? "", /^lastRun failed for the schedule report; calling it again in 1 s Error: no database/)
    assert.match(errors[1] ?? "", /^the scheduled run of report that was due at \S+ failed Error: no disk/)
    await eventually(() => !("oldest.report" in a.self.metadata))
  })

  it("logs an error and withdraws as a candidate if lastRun returns something that isn't a time", async () => {
    const a = await joinTest(settings("a"))
    a.schedule("report", { cron: "* * * * * *", lastRun: () => "yesterday" as never, settle: 0 }, () => {})
    await eventually(() => a.warnings.some((line) => /the job report failed.*"lastRun" is "yesterday"/.test(line)))
    await eventually(() => !("oldest.report" in a.self.metadata))
  })
})
