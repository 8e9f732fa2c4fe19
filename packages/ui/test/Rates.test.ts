import { describe, expect, it } from "vitest"
import type { NodeName } from "@gc/core/NodeName"
import type { Activity, CallCounts, TopicCounts } from "@gc/core/Observer"
import * as Rates from "../src/unstable/Rates.ts"

interface Totals extends Partial<Pick<Activity, "busyTime" | "stalledTime" | "memory" | "pausedWork" | "caches">> {
  readonly call?: Partial<CallCounts>
  readonly topics?: Partial<TopicCounts>
}

const noCalls = { isServed: true, answered: 0, failed: 0, cancelled: 0, unserved: 0, running: 0, time: 0 }
const noMessages = {
  published: 0,
  received: 0,
  dropped: 0,
  overflowed: 0,
  invalid: 0,
  gaps: 0,
  subscriptions: 0,
  queuedBytes: 0
}

const report = (seconds: number, { call, topics, ...rest }: Totals = {}): Activity => ({
  _tag: "Activity",
  at: seconds * 1_000,
  hostname: "web-1",
  pid: 7,
  script: "server.js",
  runtime: "node 24.0.0",
  memory: 1_000,
  busyTime: 0,
  stalledTime: 0,
  calls: call === undefined ? [] : [{ name: "call.price", ...noCalls, ...call }],
  topics: topics === undefined ? [] : [{ name: "chat", ...noMessages, ...topics }],
  discarded: [],
  failingJobs: [],
  contested: [],
  faults: [],
  ...rest
})

const member = (name: string, metadata: Record<string, string> = {}, appVersion?: string) => ({
  name: name as NodeName,
  instance: name,
  metadata,
  appVersion
})

type Node = readonly [ReturnType<typeof member>, Totals?]

/** Measures nodes for 10 seconds, in which their totals rise from nothing. A node without totals never reports. */
const measure = (...nodes: ReadonlyArray<Node>): Rates.Figures => {
  const history = new Rates.History()
  for (const [node, totals] of nodes) {
    if (totals !== undefined) for (const each of [report(0), report(10, totals)]) history.add(node, each, 0)
  }
  return history.figuresOf(
    nodes.map(([node]) => node),
    0
  )
}

const [a, b, c] = [member("a"), member("b"), member("c")]

const wordsOf = ({ problems }: Rates.Figures) => problems.map((problem) => Rates.describe(problem))
const headlinesOf = (figures: Rates.Figures) => wordsOf(figures).map(({ headline }) => headline)

describe("the figures of a cluster", () => {
  it("add up the rates of the nodes, and weigh the mean time by their calls", () => {
    const figures = measure(
      [a, { busyTime: 2_500, call: { answered: 298, failed: 2, time: 300, running: 1 }, topics: { published: 50 } }],
      [b, { call: { answered: 98, cancelled: 2, time: 500, running: 2 }, topics: { received: 40, queuedBytes: 9 } }]
    )
    expect(figures.nodes[0]).toMatchObject({ busy: 0.25, callsPerSecond: 30, failures: 2, serves: ["call.price"] })
    expect(figures.calls).toMatchObject([{ servers: 2, perSecond: 40, meanTime: 2, running: 3, failing: 0.01 }])
    expect(figures.topics).toMatchObject([{ nodes: 2, publishedPerSecond: 5, receivedPerSecond: 4, queuedBytes: 9 }])
    expect(figures.callsByNode.get("call.price")).toMatchObject([{ meanTime: 1 }, { node: "b", meanTime: 5 }])
    expect(figures).toMatchObject({ unknown: 0, problems: [], isFlawless: false })
  })

  it("are unknown rather than 0 for a name that only a node without reports serves", () => {
    const old = member("old", { "call.price": "3", "topics.chat": "1", "call.centre": "north" })
    const figures = measure([old], [a, { call: { isServed: false, unserved: 5 } }])
    expect(figures.nodes[0]).toEqual({ name: "old", serves: ["call.price"] })
    expect(figures.calls).toEqual([
      {
        name: "call.price",
        servers: 1,
        unknown: 1,
        notHeld: 0,
        notHeldPerSecond: 0,
        unserved: 5,
        unservedPerSecond: 0.5,
        failures: 5
      }
    ])
    expect(figures.topics).toEqual([{ name: "chat", nodes: 1, unknown: 1 }])
    expect(figures).toMatchObject({ unknown: 1, problems: [] })
  })

  it("have isFlawless set only if every member reports, and nothing has failed", () => {
    expect(measure([a, { call: { answered: 5 } }]).isFlawless).toBe(true)
    expect(measure([a, { call: { answered: 5 } }], [b]).isFlawless).toBe(false)
    expect(measure([a, { topics: { dropped: 1 } }]).isFlawless).toBe(false)
  })

  it("show a cache as failing by the share of its reads that fail, however few lookups they share", () => {
    const problemsWith = (counts: object) =>
      measure([a, { caches: [{ name: "prices", hits: 0, misses: 0, lookups: 0, failedLookups: 0, ...counts }] }])
        .problems
    expect(problemsWith({ misses: 1_000, failedLookups: 3 })).toMatchObject([{ kind: "failingCache", nodes: ["a"] }])
    expect(problemsWith({ hits: 1_000, misses: 3, failedLookups: 3 })).toEqual([])
    expect(problemsWith({ misses: 1_000, lookups: 997, failedLookups: 3 })).toEqual([])
  })

  it("don't have isFlawless set if a node has more sets of topics than its report has room for", () => {
    const metadata = { "topics.chat": "1", "topics.unreported": "1" }
    expect(measure([member("a", metadata), { topics: {} }])).toMatchObject({ unknown: 0, isFlawless: false })
    expect(measure([member("a", { "topics.chat": "1" }), { topics: {} }]).isFlawless).toBe(true)
  })

  it("leave out what a runtime doesn't measure", () => {
    const history = new Rates.History()
    for (const { busyTime: _, ...rest } of [report(0), report(2, { memory: 0 })]) history.add(a, rest, 0)
    expect(history.figuresOf([a], 0).nodes).toMatchObject([{ busy: undefined, memory: undefined, blocked: 0 }])
  })

  it("forget failures, and a name that nobody serves, after 30 seconds", () => {
    const history = new Rates.History()
    const rowsAt = (seconds: number) => {
      history.add(a, report(seconds, { call: { isServed: false, unserved: seconds === 0 ? 0 : 9 } }), seconds * 1_000)
      return history.figuresOf([a], seconds * 1_000).calls.length
    }
    expect([0, 2, 30, 32].map(rowsAt)).toEqual([0, 1, 1, 0])
  })

  it("are unknown after one report, after 10 seconds without one, and after a restart", () => {
    const history = new Rates.History()
    history.add(a, report(0), 0)
    expect(history.figuresOf([a], 0).nodes).toMatchObject([{ memory: 1_000, period: undefined }])
    history.add(a, report(2), 2_000)
    expect(history.figuresOf([a], 12_000).unknown).toBe(0)
    expect(history.figuresOf([{ ...a, instance: "next" }], 12_000).unknown).toBe(1)
    expect(history.figuresOf([a], 12_001).nodes).toEqual([{ name: "a", serves: [] }])
  })

  it("don't show a node as overloaded for its start, but for the same work afterwards", () => {
    const firstAlarm = (age: number, busyFor: number) => {
      const history = new Rates.History()
      for (let seconds = 0; seconds <= 40; seconds += 2) {
        const busyTime = Math.min(seconds, busyFor) * 1_000
        history.add(a, report(seconds, { busyTime, stalledTime: busyTime }), seconds * 1_000, age + seconds * 1_000)
        if (history.figuresOf([a], seconds * 1_000).problems.length > 0) return seconds
      }
      return undefined
    }
    expect([firstAlarm(0, 10), firstAlarm(0, 40), firstAlarm(60_000, 10)]).toEqual([undefined, 14, 4])
    // The clock of this node is far ahead.
    expect(firstAlarm(-3_600_000, 10)).toBe(4)
  })

  it("show a node as overloaded for a block that lasts long beyond its start", () => {
    const history = new Rates.History()
    history.add(a, report(8), 8_000, 8_000)
    history.add(a, report(29, { busyTime: 20_000, stalledTime: 20_000 }), 29_000, 29_000)
    expect(history.figuresOf([a], 29_000).problems).toMatchObject([{ kind: "overloaded" }])
  })

  it("show a node as overloaded after it has stalled for 38 s between two reports", () => {
    const history = new Rates.History()
    history.add(a, report(0), 0)
    history.add(a, report(40, { busyTime: 38_000, stalledTime: 38_000 }), 40_000)
    expect(headlinesOf(history.figuresOf([a], 40_000))).toEqual(["a is overloaded"])
  })
})

describe("the problems of a cluster", () => {
  it("include a node that is busy for 90% of the time, or blocked for 3 seconds", () => {
    const figures = measure(
      [a, { busyTime: 8_999, stalledTime: 999 }],
      [member("d"), { busyTime: 4_999, stalledTime: 2_999 }],
      [b, { busyTime: 9_000 }],
      [c, { busyTime: 7_000, stalledTime: 3_000 }]
    )
    expect(wordsOf(figures).map(({ detail }) => detail)).toEqual([
      "The event loop of c was busy for 70% of the last 10 seconds, and blocked for at least 3 seconds.",
      "The event loop of b was busy for 90% of the last 10 seconds."
    ])
  })

  it("don't include a node that was suspended while it was idle", () => {
    expect(headlinesOf(measure([a, { busyTime: 200, stalledTime: 8_000 }]))).toEqual([])
  })

  it("include a node that keeps blocking, even if the measurement is too short for that to add up to 3 seconds", () => {
    const detailsOf = (totals: Totals) => {
      const history = new Rates.History()
      for (const each of [report(0), report(4, totals)]) history.add(a, each, 0)
      return wordsOf(history.figuresOf([a], 0)).map(({ detail }) => detail)
    }
    expect(detailsOf({ busyTime: 2_840, stalledTime: 650 })).toEqual([
      "The event loop of a was busy for 71% of the last 4 seconds, and blocked for at least 600 milliseconds."
    ])
    expect(detailsOf({ busyTime: 700, stalledTime: 650 })).toEqual([])
    expect(detailsOf({ busyTime: 2_840, stalledTime: 390 })).toEqual([])
  })

  it.each([
    [{ answered: 57, failed: 1, cancelled: 1, unserved: 1 }, ["5% of the calls to price are failing"]],
    [{ answered: 58, failed: 3 }, []],
    [{ answered: 1, failed: 2 }, []],
    [{ failed: 2 }, ["100% of the calls to price are failing"]],
    [{ failed: 1 }, []]
  ])("include calls if at least 3 and 5%% of them fail, or 2 and all of them: %j", (call, headlines) => {
    expect(headlinesOf(measure([a, { call }]))).toEqual(headlines)
  })

  it("include a failing server that the callers avoid", () => {
    const figures = measure([a, { call: { answered: 1_000 } }], [b, { call: { failed: 2 } }])
    expect(headlinesOf(figures)).toEqual(["price is failing on b"])
    expect(Rates.describe(figures.problems[0]!, (node) => `web-${node}`).headline).toBe("price is failing on web-b")
  })

  it("blame an app version only if it has all the failures, and every other server reports", () => {
    const versionOf = (...others: ReadonlyArray<Node>) =>
      wordsOf(measure([member("a", {}, "2.5.0"), { call: { failed: 9 } }], ...others))[0]?.detail.split("seconds")[1]
    const earlier = member("b", { "call.price": "3" }, "2.4.0")
    expect(versionOf([earlier, { call: { answered: 9 } }])).toBe(", and only on nodes that run 2.5.0.")
    expect([versionOf(), versionOf([earlier]), versionOf([earlier, { call: { failed: 1 } }])]).toEqual([".", ".", "."])
  })

  it.each([
    [{ call: { failed: 9 } }, "add a handlerError listener"],
    [{ call: { failed: 9, name: "rpc.effect-cluster" } }, "while shards move"],
    [{ call: { failed: 9, name: "rpc.rooms" } }, "the servers' logs"],
    [{ call: { failed: 1, cancelled: 9 } }, "ran for too long, or used up their timeout"],
    [{ call: { isServed: false, unserved: 9 } }, "Start a node that serves"],
    [{ topics: { overflowed: 2, dropped: 1 } }, "the loop that reads"],
    [{ topics: { dropped: 1 } }, "drain()"]
  ])("suggest the fix for their most common cause: %j", (totals, fix) => {
    expect(wordsOf(measure([a, totals]))).toMatchObject([{ fix: expect.stringContaining(fix) }])
  })

  it("come in the order of overload, failing calls and dropped messages", () => {
    const figures = measure(
      [a, { topics: { overflowed: 2_140 } }],
      [b, { call: { failed: 3 } }],
      [c, { busyTime: 1e4 }]
    )
    expect(headlinesOf(figures)).toEqual([
      "c is overloaded",
      "100% of the calls to price are failing",
      "chat is dropping messages"
    ])
    expect(wordsOf(figures)[2]?.detail).toBe(
      "chat dropped 2,140 messages in the last 10 seconds, because a subscription on a isn't read in time."
    )
  })
})

describe("quarantined work", () => {
  it("is a problem that names the work, its node and the end of its pause", () => {
    const pausedWork = [{ kind: "job", name: "mailbox", deaths: 2, until: 29_500 }]
    const words = measure([member("a@web"), { pausedWork }]).problems.map((problem) => Rates.describe(problem))
    expect(words).toMatchObject([
      {
        headline: "The job mailbox is quarantined on a@web",
        detail:
          "The job mailbox is quarantined until 1970-01-01T00:00:30Z, because 2 processes in a row went down while running it."
      }
    ])
  })
})
