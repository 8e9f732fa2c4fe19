/** The contents of EVENT, INQUIRE and REPORT. */
import * as Address from "@gc/core/Address"
import type { LinkStatus, PeerFailure, PeerStatus } from "@gc/core/Cluster"
import type { NodeName } from "@gc/core/NodeName"
import type { Activity } from "@gc/core/Observer"
import { describe, History } from "@gc/ui/unstable/Rates"
import * as fc from "fast-check"
import { ok } from "node:assert"
import { activity, frames, observation, presenceReports, reports } from "../internals.ts"
import { parser, refused } from "../parser.ts"
import * as v from "../values.ts"

const { few, hostWords, jsonWords, struct, tagged, text, valueOf, word } = v
const time = fc.maxSafeNat()
const name = v.nodeName as fc.Arbitrary<NodeName>
const address = v.address.map(Address.parseUnsafe)

const member = struct({
  name,
  instance: v.hex(16),
  generation: time,
  addresses: few(v.address),
  state: fc.constantFrom("alive", "suspect", "unreachable", "down", "left"),
  metadata: fc.dictionary(word, text).map((each): Record<string, string> => Object.assign(Object.create(null), each)),
  appVersion: fc.option(word, { nil: undefined })
})
const tags = ["Up", "Updated", "Suspected", "Recovered", "Unreachable", "Reachable", "Left", "Removed"] as const

const failure = fc.record<PeerFailure>(
  { at: time, address, reason: fc.constant("no_connection"), detail: text, remedy: text },
  { noNullPrototype: true, requiredKeys: ["at", "reason", "detail", "remedy"] }
) as fc.Arbitrary<PeerFailure>
const peer: fc.Arbitrary<PeerStatus> = fc.record(
  {
    name,
    addresses: few(address),
    sources: few(word),
    state: fc.constantFrom("connected", "dialing", "waiting", "held"),
    since: time,
    failure,
    nextTryAt: time,
    heldBecause: text
  },
  { noNullPrototype: true, requiredKeys: ["addresses", "sources", "state", "since"] }
)
const link: fc.Arbitrary<LinkStatus> = fc.record(
  { name, since: time, rtt: fc.nat(), waiting: struct({ messages: fc.nat(), bytes: fc.nat() }) },
  { noNullPrototype: true, requiredKeys: ["name", "since", "waiting"] }
)

const assertFits = (report: string): string => {
  ok(Buffer.byteLength(report) <= frames.maxPayload, "the report exceeds a frame")
  return report
}

const open: Parameters<typeof presenceReports.answerQuestion>[1] = [
  [
    "a",
    [
      ["a@rosa", new Set(["x", "y"])],
      ["b@rosa", new Set(["z"])]
    ]
  ],
  ["b", []]
]
const counts = struct({ name: word, entries: time, counted: time, nodes: few(fc.tuple(name, time, fc.boolean())) })

const callCounts = struct({
  name: word,
  isServed: fc.boolean(),
  answered: time,
  failed: time,
  cancelled: time,
  unserved: time,
  running: time,
  time
})
const topicCounts = struct({
  name: word,
  published: time,
  received: time,
  dropped: time,
  overflowed: time,
  invalid: time,
  gaps: time,
  subscriptions: time,
  queuedBytes: time
})
const shortText = text.map((each) => each.slice(0, 64))
const activityReport: fc.Arbitrary<Omit<Activity, "_tag">> = struct({
  at: time,
  hostname: shortText,
  pid: time,
  script: shortText,
  runtime: shortText,
  memory: time,
  busyTime: time,
  stalledTime: time,
  calls: few(callCounts),
  topics: few(topicCounts),
  discarded: few(struct({ cause: word, channel: word, count: time })),
  failingJobs: few(word),
  contested: few(word),
  faults: few(struct({ cause: word, about: word, count: time }))
})

/** Whatever a node reports, the figures that the page and `gcluster stats` show must be finite and not negative. */
const assertFigures = (report: Activity): void => {
  const [history, node] = [new History(), { name: "a@rosa" as NodeName, instance: "1", metadata: {} }]
  history.add(node, { ...report, at: report.at - 1, stalledTime: 0, calls: [], topics: [] }, 0)
  history.add(node, report, 0)
  const { calls, nodes, problems, topics } = history.figuresOf([node], 0)
  for (const value of [...nodes, ...calls, ...topics].flatMap((row) => Object.values(row))) {
    ok(typeof value !== "number" || (Number.isFinite(value) && value >= 0), `a figure is ${value}`)
  }
  for (const problem of problems) describe(problem)
}

export const observers = [
  parser<observation.Observation>({
    name: "event",
    values: fc.oneof(
      tagged("Synced", {}),
      struct({ _tag: fc.constantFrom(...tags), member }),
      tagged("Down", { reason: fc.constantFrom("closed", "timeout", "restarted", "disconnected"), member }),
      tagged("NameConflict", { instance: v.hex(16), member })
    ),
    encode: observation.encodeObservation,
    decode: (input) => valueOf(observation.decodeObservation(input)),
    words: hostWords
  }),
  parser({
    name: "inquire",
    values: struct({ name: fc.constantFrom("a", "b", "c"), key: fc.oneof(fc.constantFrom("x", "z"), text) }),
    encode: (question) => JSON.stringify(question),
    decode: (input) => {
      const answer = assertFits(presenceReports.answerQuestion(input.toString(), open))
      const presences = presenceReports.decodeCounts(answer)
      ok(presences !== undefined, "the answer cannot be read")
      const holders = presences.map(({ nodes }) => nodes.filter(([, , hasKey]) => hasKey).map(([node]) => node))
      return answer === "{}" ? refused : holders
    },
    expected: ({ key, name: asked }) =>
      open
        .filter(([each]) => each === asked)
        .map(([, held]) => held.filter(([, keys]) => keys.has(key)).map(([node]) => node)),
    words: jsonWords
  }),
  parser<ReadonlyArray<presenceReports.Counts>>({
    name: "report-presences",
    values: few(counts),
    encode: (presences) => JSON.stringify({ presences }),
    decode: (input) => presenceReports.decodeCounts(input.toString()) ?? refused,
    // Fields of later versions pass, and can hold a number that JSON cannot write again.
    expected: (presences) => presences,
    words: jsonWords
  }),
  parser({
    name: "report-activity",
    values: activityReport,
    encode: (report) => assertFits(activity.encodeActivity(report)),
    decode: (input) => {
      const report = activity.decodeActivity(input.toString())
      if (report !== undefined) assertFigures(report)
      return report ?? refused
    },
    expected: (report) => ({ _tag: "Activity", ...report }),
    words: jsonWords
  }),
  parser({
    name: "report-peers",
    values: struct({ peers: few(peer), links: few(link) }),
    encode: ({ links, peers }) => assertFits(reports.encodeReport(peers, links)),
    decode: (input) => reports.decodeReport(input.toString()) ?? refused,
    expected: ({ links, peers }) => ({
      omitted: 0,
      peers: peers.toSorted((one, other) => Number(one.state === "connected") - Number(other.state === "connected")),
      links: links.toSorted((one, other) => (other.rtt ?? 0) - (one.rtt ?? 0))
    }),
    words: [...jsonWords, ...hostWords]
  })
]
