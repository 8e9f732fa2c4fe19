import { assert, describe, it } from "@effect/vitest"
import type { Member } from "@gc/core/Member"
import * as NodeName from "@gc/core/NodeName"
import type { Activity, CallCounts } from "@gc/core/Observer"
import { Activities } from "../src/internal/activities.ts"

const member = (name: string, appVersion: string): Member => ({
  name: NodeName.make(`${name}@${name}`),
  instance: name.repeat(32),
  generation: 1,
  addresses: [],
  metadata: { "rpc.search": "1", "topics.chat": "1" },
  appVersion,
  state: "alive",
  self: false
})

const report = (at: number, counts: Partial<CallCounts>, name = "rpc.search"): Activity => ({
  _tag: "Activity",
  at,
  hostname: "web",
  pid: 7,
  script: "server.js",
  runtime: "node 24",
  memory: 1,
  stalledTime: 0,
  calls: [{ name, isServed: true, answered: 0, failed: 0, cancelled: 0, unserved: 0, running: 0, time: 0, ...counts }],
  topics: [],
  discarded: [],
  failingJobs: [],
  contested: [],
  faults: []
})

describe("the figures of the page", () => {
  it("describe a problem with the texts from nodes as separate parts, and keep the time at which it began", () => {
    const activities = new Activities()
    const [a, b] = [member("a", "1.0"), member("b", "2\n0\n")]
    const troublesAt = (at: number) => {
      activities.onReport(a, report(at, { answered: at }), at)
      activities.onReport(b, report(at, { failed: at / 100 }), at)
      return activities.measure([a, b], at).troubles
    }
    assert.deepStrictEqual(troublesAt(0), [])
    troublesAt(2_000)
    const key = { key: "rpc.search" }
    assert.deepInclude(troublesAt(4_000)[0], {
      since: 2_000,
      headline: [key, " is failing on ", { name: "b@b" }],
      detail: [key, " failed 40 times in the last 4 seconds, and only on nodes that run ", { text: "2\n0\n" }, "."],
      fix: "Find the error in the servers' logs. The callers have received it too."
    })
  })

  it("include the rate of the last few seconds for a chart, and the rate of the last 30 seconds for the table", () => {
    const activities = new Activities()
    const a = member("a", "1.0")
    for (let at = 0; at <= 30_000; at += 2_000)
      activities.onReport(a, report(at, { answered: Math.min(at, 15_000) }), at)
    assert.deepInclude(activities.measure([a], 30_000).calls[0]?.figures, { rate: 500, latest: 0 })
  })

  it("include a problem for as long as a linked node's reports are overdue", () => {
    const activities = new Activities()
    const a = member("a", "1.0")
    activities.onReport(a, report(0, {}), 0)
    const headlinesAt = (at: number) => activities.measure([a], at).troubles.map(({ headline }) => headline)
    const overdue = [[{ name: "a@a" }, " is not reporting"]]
    assert.deepStrictEqual([10_000, 10_001, 90_000].map(headlinesAt), [[], overdue, overdue])
    activities.onReport(a, report(91_000, {}), 91_000)
    assert.deepStrictEqual(headlinesAt(91_000), [])
    activities.onLinkEnd(a)
    assert.deepStrictEqual(headlinesAt(120_000), [])
  })

  it("list a node that has not reported as a server, without figures", () => {
    const activities = new Activities()
    const { calls, loads } = activities.measure([member("a", "1.0")], 0)
    assert.deepStrictEqual([loads, calls], [[], [{ name: "rpc.search", nodes: 1, figures: undefined }]])
    assert.deepStrictEqual(activities.breakdown("rpc.search").calls, [
      { node: "a@a", isServer: true, figures: undefined }
    ])
    assert.deepStrictEqual(activities.breakdown("topics.chat").topics, [{ node: "a@a", figures: undefined }])
    assert.deepStrictEqual(activities.breakdown("a@a").names, ["rpc.search", "topics.chat"])
  })
})
