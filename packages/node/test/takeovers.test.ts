import { once } from "node:events"
import { describe, expect, it } from "vitest"
import { simulate } from "./support/simulated.ts"

const nightly = { cron: "0 3 * * *", timeZone: "UTC" }

describe("with minMembers: 2, the last of two candidates", () => {
  it.each([
    ["stays the leader if it already is", "b", "a", true],
    ["doesn't take over from a leader that has died", "a", "b", false]
  ] as const)("%s", async (_, victim, survivor, isLeader) => {
    const net = await simulate(["a", "b"])
    for (const node of Object.values(net.nodes)) {
      node.leader("mail", { minMembers: 2 })
      await net.advance("4 seconds")
    }
    expect(net.nodes.a.leader("mail").isSelf).toBe(true)
    net.kill(victim)
    await net.advance("20 seconds")
    expect(net.nodes[survivor].leader("mail").isSelf).toBe(isLeader)
  })
})

describe("a schedule", () => {
  it.each([
    ["repeats a run that stops at its signal", false, ["a", "b"]],
    ["doesn't repeat a run that has stored its time before it stops", true, ["a"]]
  ])("%s, when its leader leaves", async (_, stores, expected) => {
    const net = await simulate(["a", "b"], { now: new Date("2027-01-02T02:59:50Z") })
    let stored = new Date("2027-01-01T03:00Z")
    const started: Array<string> = []
    for (const [host, node] of Object.entries(net.nodes)) {
      node.schedule("report", { ...nightly, lastRun: () => stored }, async (due, { signal }) => {
        started.push(host)
        await once(signal, "abort")
        if (stores) stored = due
      })
      await net.advance("1 second")
    }
    await net.advance("15 seconds")
    await net.nodes.a.leave()
    await net.advance("10 seconds")
    expect(started).toEqual(expected)
  })

  it.each([
    ["catches up on one day by default", new Date("2027-01-01T03:00Z"), ["2027-01-05T03:00:00.000Z"]],
    ["catches up on nothing before its first run", undefined, []]
  ])("%s", async (_, last, expected) => {
    const net = await simulate(["a"], { now: new Date("2027-01-06T02:00Z") })
    const runs: Array<Date> = []
    net.nodes.a.schedule("report", { ...nightly, lastRun: () => runs.at(-1) ?? last }, (due) => runs.push(due))
    await net.advance("10 seconds")
    expect(runs.map((due) => due.toISOString())).toEqual(expected)
  })
})

describe("a schedule without lastRun", () => {
  const cron = "*/5 * * * * *"
  const everyFive = (first: number, last: number) =>
    Array.from({ length: (last - first) / 5 + 1 }, (_, index) => first + 5 * index)
  const now = new Date("2027-01-01T00:00:00Z")
  const secondOf = (due: Date) => (due.getTime() - now.getTime()) / 1_000

  it("runs exactly once per due time, despite a failed run, a frozen leader and a leader that leaves", async () => {
    const net = await simulate(["a", "b", "c"], { now })
    const runs: Array<number> = []
    for (const node of Object.values(net.nodes)) {
      node.schedule("report", { cron }, (due) => runs.push(secondOf(due)) === 2 && Promise.reject(new Error("away")))
    }
    await net.advance("22 seconds")
    net.freeze("a")
    await net.advance("20 seconds")
    await net.nodes.b.leave()
    await net.advance("20 seconds")
    expect(runs).toEqual(everyFive(5, 60))
  })

  // A leader with `lastRun` doesn't publish its progress in its metadata while its runs are being
  // stored.
  it("repeats only the most recent run when it takes over from a crashed leader that had lastRun", async () => {
    const net = await simulate(["a", "b"], { now })
    const [stored, runs]: [Array<Date>, Array<number>] = [[], []]
    net.nodes.a.schedule("report", { cron, lastRun: () => stored.at(-1) }, (due) => stored.push(due))
    net.nodes.b.schedule("report", { cron }, (due) => runs.push(secondOf(due)))
    await net.advance("64 seconds")
    net.kill("a")
    await net.advance("12 seconds")
    expect([stored.map(secondOf), runs]).toEqual([everyFive(5, 60), everyFive(60, 75)])
  })
})
