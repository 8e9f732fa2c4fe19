import { assert, describe, it } from "vitest"
import { LeaderlessJobs } from "../../src/leader/internal/memory/leaderlessJobs.ts"
import type { NodeName } from "../../src/nodes/NodeName.ts"

const [minute, hour] = [60_000, 3_600_000]

/** The time at which the worker goes away. It has been up for a day by then. */
const end = 24 * hour

const node = (name: string, generation: number, more: object = {}) => ({
  name: name as NodeName,
  instance: `${name} ${generation}`,
  generation,
  state: "alive" as const,
  metadata: {},
  ...more
})

const worker = node("worker-1@a", 0, { appVersion: "1", metadata: { "oldest.outbox": "1 runs" } })

const withWorker = () => {
  const jobs = new LeaderlessJobs()
  jobs.onMember(worker, 0)
  /** Returns what is known of the job at a time. */
  const stateAt = (time: number): string => {
    const [job] = jobs.current(time)
    return job === undefined ? "unlisted" : job.isOverdue ? "overdue" : "listed"
  }
  return { jobs, stateAt }
}

describe("a job whose last candidate has gone", () => {
  it("is overdue immediately after a crash, and is remembered for a day", () => {
    const { jobs, stateAt } = withWorker()
    jobs.onGone(worker.name, "down", end)
    assert.deepStrictEqual(jobs.current(end), [
      { name: "outbox", since: end, isOverdue: true, lastCandidate: "worker-1@a" }
    ])
    assert.deepStrictEqual([end + 24 * hour - 1, end + 24 * hour].map(stateAt), ["overdue", "unlisted"])
  })

  it("is overdue a minute after a graceful stop, and is remembered for an hour", () => {
    const { jobs, stateAt } = withWorker()
    jobs.onMember({ ...worker, metadata: {} }, end)
    jobs.onGone(worker.name, "left", end + 5_000)
    const times = [end + 5_000, end + minute, end + hour - 1, end + hour]
    assert.deepStrictEqual(times.map(stateAt), ["listed", "overdue", "overdue", "unlisted"])
  })

  it("is listed as soon as a stopping candidate withdraws, however long that node stays", () => {
    const { jobs, stateAt } = withWorker()
    jobs.onMember({ ...worker, state: "stopping", metadata: {} }, end)
    assert.strictEqual(stateAt(end), "listed")
    jobs.onGone(worker.name, "left", end + 10 * minute)
    assert.strictEqual(stateAt(end + 10 * minute), "overdue")
  })

  it("isn't listed if the app has ended it, and its node has stayed", () => {
    const { jobs, stateAt } = withWorker()
    jobs.onMember({ ...worker, metadata: {} }, end)
    assert.strictEqual(stateAt(end), "unlisted")
    jobs.onGone(worker.name, "down", end + minute + 1)
    assert.strictEqual(stateAt(end + minute + 1), "unlisted")
  })

  it("is forgotten once it has a leader again", () => {
    const { jobs, stateAt } = withWorker()
    jobs.onGone(worker.name, "down", end)
    jobs.onMember(node("other@b", end, { metadata: worker.metadata }), end)
    assert.strictEqual(stateAt(end), "unlisted")
  })

  it.each([
    ["the same name, after a crash", "down", "worker-1@a", 5 * hour, "1"],
    ["a similar name, after a graceful stop", "left", "worker-7f9c@b", 5_000, "1"],
    ["a similar name, just before a graceful stop", "left", "worker-7f9c@b", -5_000, "1"],
    ["a similar name and another version, after a crash", "down", "worker-7f9c@b", 5_000, "2"]
  ] as const)("disappears without an alarm if a node without it starts with %s", (_, how, name, delay, appVersion) => {
    const { jobs, stateAt } = withWorker()
    jobs.onGone(worker.name, how, end)
    const start = end + delay
    jobs.onMember(node(name, start, { appVersion }), Math.max(start, end))
    assert.deepStrictEqual([start + minute - 1, start + minute].map(stateAt), ["listed", "unlisted"])
  })

  it.each([
    ["another kind of name", "left", "web-4@b", 5_000, "2"],
    ["a similar name and the same version, after a crash", "down", "worker-2@b", 5_000, "1"],
    ["a similar name, minutes before", "left", "worker-2@b", -2 * minute, "2"],
    ["a similar name, long before", "left", "worker-2@b", -11 * minute, "2"],
    ["a similar name, long afterwards", "left", "worker-2@b", 11 * minute, "2"]
  ] as const)("stays if a node without it starts with %s", (_, how, name, delay, appVersion) => {
    const { jobs, stateAt } = withWorker()
    jobs.onGone(worker.name, how, end)
    jobs.onMember(node(name, end + delay, { appVersion }), end + Math.max(delay, 0))
    assert.strictEqual(stateAt(end + 30 * minute), "overdue")
  })

  it("stays if a similar node has started together with that candidate", () => {
    const { jobs, stateAt } = withWorker()
    jobs.onMember(node("worker-2@b", 2_000), 2_000)
    jobs.onGone(worker.name, "left", 2 * minute)
    assert.strictEqual(stateAt(5 * minute), "overdue")
  })

  it("stays if its candidate keeps crashing before it gets to the job", () => {
    const { jobs, stateAt } = withWorker()
    for (let start = end; start < end + hour; start += 20_000) {
      jobs.onMember(node(worker.name, start), start)
      stateAt(start + 5_000)
      jobs.onGone(worker.name, "down", start + 5_000)
    }
    assert.strictEqual(stateAt(end + hour), "overdue")
  })

  it("isn't pushed out by jobs that an app ends, and at most 64 are remembered", () => {
    const { jobs } = withWorker()
    jobs.onGone(worker.name, "down", end)
    const metadata = Object.fromEntries(Array.from({ length: 200 }, (_, index) => [`oldest.job${index}`, "1 runs"]))
    const busy = node("web@b", 0, { metadata })
    for (const each of [busy, { ...busy, metadata: {} }]) jobs.onMember(each, end)
    assert.deepStrictEqual(
      jobs.current(end).map(({ name }) => name),
      ["outbox"]
    )
    jobs.onMember(busy, end)
    jobs.onGone(busy.name, "down", end)
    assert.lengthOf(jobs.current(end), 64)
  })
})

describe("a job whose last candidate had a generated name", () => {
  const generated = (digit: number, generation: number, more: object = {}) =>
    node(`node-${String(digit).repeat(8)}@a`, generation, more)
  const web = generated(2, end - 90_000)

  const afterLoss = (how: "down" | "left") => {
    const jobs = new LeaderlessJobs()
    const candidate = generated(1, 0, { appVersion: "1", metadata: worker.metadata })
    for (const each of [candidate, web]) jobs.onMember(each, end - 1)
    jobs.onGone(candidate.name, how, end)
    jobs.onMember(generated(3, end + 5_000, { appVersion: "2" }), end + 5_000)
    return { jobs, overdueAt: (time: number) => jobs.current(time).map(({ isOverdue }) => isOverdue) }
  }

  it.each(["down", "left"] as const)("stays beside younger nodes and other versions, once that node is %s", (how) => {
    assert.deepStrictEqual(afterLoss(how).overdueAt(end + 30 * minute), [true])
  })

  it("goes a minute after all nodes that ran beside it have been replaced, unless it has crashed", () => {
    const seen = (["left", "down"] as const).map((how) => {
      const { jobs, overdueAt } = afterLoss(how)
      jobs.onMember(generated(4, end + 2 * minute), end + 2 * minute)
      jobs.onGone(web.name, "left", end + 2 * minute)
      return [end + 3 * minute - 1, end + 3 * minute].map(overdueAt)
    })
    assert.deepStrictEqual(seen, [
      [[false], []],
      [[true], [true]]
    ])
  })
})

describe("a job with candidates", () => {
  it("is overdue if none of them has started it for a minute", () => {
    const { jobs, stateAt } = withWorker()
    jobs.onMember(node("worker-2@b", 0, { metadata: { "oldest.outbox": "2 idle" } }), 0)
    assert.strictEqual(stateAt(end), "unlisted")
    jobs.onGone(worker.name, "down", end)
    assert.deepStrictEqual([end + minute - 1, end + minute].map(stateAt), ["listed", "overdue"])
  })
})
