import { describe, expect, it } from "vitest"
import { decodeActivity, encodeActivity } from "../../src/observer/internal/activity/format.ts"
import { scriptOf } from "../../src/observer/internal/activity/answer.ts"
import { maxPayload } from "../../src/protocol/wire/frames.ts"

const call = { name: "a", isServed: true, answered: 1, failed: 0, cancelled: 0, unserved: 0, running: 0, time: 0.5 }
const set = {
  name: "a",
  published: 1,
  received: 0,
  dropped: 0,
  overflowed: 0,
  invalid: 0,
  gaps: 0,
  subscriptions: 0,
  queuedBytes: 0
}
const node = { at: 1, hostname: "web-1", pid: 7, script: "", runtime: "", memory: 0, stalledTime: 0 }
const valid = { ...node, calls: [call], topics: [set], discarded: [], failingJobs: [], contested: [], faults: [] }

const decode = (activity: unknown) => decodeActivity(JSON.stringify({ activity }))

describe("a report of activity", () => {
  it("fits into a frame, however many rows and long texts there are", () => {
    const name = "\u0001".repeat(300)
    const many = <Row>(row: Row) => Array.from({ length: 500 }, () => ({ ...row, name: name.slice(0, 30) }))
    const text = encodeActivity({
      ...node,
      hostname: name,
      script: name,
      runtime: name,
      calls: many(call),
      topics: many(set),
      discarded: Array.from({ length: 5 }, () => ({ cause: "unclaimed", channel: name, count: 2 ** 53 - 1 })),
      faults: many({}).map((row) => ({ cause: "unreached", about: row.name })),
      jobFailures: many({ at: 1 }),
      leaderlessJobs: many({ since: 1, isOverdue: true, lastCandidate: name }),
      contested: many({}).map((row) => row.name),
      failingJobs: many({}).map((row) => row.name)
    })
    expect(Buffer.byteLength(text)).toBeLessThanOrEqual(maxPayload)
    expect(decodeActivity(text)?.topics.length).toBeGreaterThan(90)
  })

  it("is decoded without the fields that only later releases know", () => {
    const later = { ...valid, _tag: "Up", later: 1, calls: [{ ...call, later: 1 }] }
    expect(decode(later)).toStrictEqual({ _tag: "Activity", ...valid })
  })

  it.each([
    undefined,
    { ...valid, at: 1e-300 },
    { ...valid, busyTime: "1" },
    { ...valid, hostname: 1 },
    { ...valid, calls: {} },
    { ...valid, jobFailures: [{ name: "backup", at: 9e15 }] },
    { ...valid, leaderlessJobs: [{ name: "outbox", since: 1, isOverdue: true, lastCandidate: 1 }] },
    { ...valid, faults: undefined },
    { ...valid, calls: [{ ...call, failed: -1 }] },
    { ...valid, topics: [{ ...set, dropped: 1e308 }] },
    { ...valid, topics: [null] }
  ])("is rejected if it is invalid: %#", (activity) => {
    expect(decode(activity)).toBeUndefined()
  })

  it.each([
    [[], "/srv/shop/server.js", "server.js"],
    [["--experimental-strip-types", "--env-file=.env"], "C:\\shop\\server.ts", "server.ts"],
    [["-e", "start()"], "/secret", ""],
    [["--eval=start()"], "/secret", ""],
    [[], "postgres://user:secret@db", ""]
  ])("names the script, but never an argument: %j %s", (execArgv, first, script) => {
    expect(scriptOf({ execArgv, argv: ["node", first, "--token=secret"] })).toBe(script)
  })
})
