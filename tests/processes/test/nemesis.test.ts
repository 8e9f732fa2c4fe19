/** The checker of `nemesis` accepts a good history, and each of its rules rejects a doctored one. */
import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { Checker } from "../src/nemesis/checker/checker.ts"
import { carts, type Fact, type FaultKind, faultKinds, type Usage } from "../src/nemesis/history.ts"
import { makePlan } from "../src/nemesis/plan.ts"

const [a, b, c] = ["n1.1", "n2.2", "n3.3"]
const ids = [a, b, c]

/** A fact, or the milliseconds that pass. */
type Step = Fact | number

const each = (facts: (by: string) => Step | ReadonlyArray<Step>) => ids.flatMap(facts)
const pulses = each((by) => ({ is: "pulse", by, lag: 0 }))
const fault = (kind: FaultKind, ...slots: ReadonlyArray<string>): Fact => ({ is: "fault", kind, seats: slots })
const runs = (by: string, what: string, is = true): Fact => ({ is: "runs", by, what, runs: is })
const down = (by: string, peer: string, reason = "timeout"): Fact => ({ is: "seen", by, peer, tag: "Down", reason })
const seen = (by: string, peer: string, tag: string): Fact => ({ is: "seen", by, peer, tag })
const due = (by: string): Fact => ({ is: "due", by, due: 4_000 })
const pause = (by: string, lag: number): ReadonlyArray<Step> => [lag, { is: "pulse", by, lag }]
const killed = (by: string): Fact => ({ is: "signal", by, signal: "SIGKILL" })

/** The recovery after round `n`, in which everything works. */
const recovery = (n: number): ReadonlyArray<Step> => [
  { is: "healed" },
  ...(["channel", "socket.io"] as const).flatMap((over) => [
    ...each((by) => ({ is: "sent", by, over, n })),
    ...each((by) => ({ is: "heard", by, over, all: ids.map((from) => [from, n] as const) }))
  ]),
  ...each((by) => [
    { is: "served", by: a, caller: by, n },
    { is: "called", by, n, outcome: "answered" },
    { is: "published", by, state: `${n}` }
  ]),
  ...each((by) => ({ is: "present", by, states: Object.fromEntries(ids.map((id) => [id, `${n}`])) })),
  ...carts.map((cart): Fact => ({ is: "answered", by: a, cart })),
  { is: "due", by: a, due: n * 2_000 },
  ...pulses,
  { is: "deadline" }
]

/** The violations in a history with a good start, one harmless fault, a quiet minute, and then these steps. */
const violationsOf = (steps: ReadonlyArray<Step>, minutes = 1, keep: (step: Fact) => boolean = () => true) => {
  const found: Array<string> = []
  const checker = new Checker((violation) => found.push(violation))
  const all: ReadonlyArray<Step> = [
    { is: "plan", seed: 1, minutes },
    ...each((by) => ({ is: "started", by, isRelease: false })),
    ...each((by) => ids.filter((peer) => peer !== by).map((peer) => ({ is: "seen", by, peer, tag: "Up" }))),
    runs(a, "job"),
    runs(a, "cart-1"),
    fault("dns"),
    ...recovery(1),
    60_000,
    ...pulses,
    ...steps,
    1,
    ...pulses,
    { is: "finished" }
  ]
  let at = 0
  for (const step of all) {
    if (typeof step === "number") at += step
    else if (keep(step)) checker.read({ ...step, at })
  }
  assert.strictEqual(checker.verdict().violations, found.length)
  return found
}

const without = (is: Fact["is"]) => recovery(2).filter((step) => typeof step === "number" || step.is !== is)

const growth = (more: Partial<Usage>, rounds = 5): ReadonlyArray<Step> =>
  Array.from({ length: 10 }, (_, round) => ({
    is: "usage",
    by: a,
    heap: 50e6,
    timers: 20,
    descriptors: 40,
    ...(round >= 10 - rounds && more)
  }))

/** A partition that has ended, after which `b` still misses `a`. */
const parted: ReadonlyArray<Step> = [fault("partition", "n1"), 6_000, down(b, a), { is: "healed" }]

/** A recovery in which a release is a member, and reports unsent messages for these slots. Its messages are missing. */
const withSilentRelease = (...slots: ReadonlyArray<string>): ReadonlyArray<Step> => {
  const release = "n9.9"
  return [
    { is: "started", by: release, isRelease: true },
    ...each((by) => [seen(by, release, "Up"), seen(release, by, "Up")]),
    ...recovery(2).slice(0, -1),
    { is: "heard", by: release, over: "channel", all: ids.map((from) => [from, 2] as const) },
    { is: "unsent", by: release, seats: slots },
    ...pulses,
    { is: "pulse", by: release, lag: 0 },
    { is: "deadline" },
    1,
    { is: "pulse", by: release, lag: 0 }
  ]
}

const accepted: Record<string, ReadonlyArray<Step>> = {
  "a second recovery": recovery(2),
  "Down of a killed process": [killed(b), down(a, b, "closed")],
  "Down of a process that reports its pause later": [6_000, down(a, b), ...pause(b, 7_000)],
  "Down of a process that is starved in consecutive pulses": [...pause(b, 3_000), ...pause(b, 3_000), down(a, b)],
  "Down after a short pause that a release sees": [
    { is: "started", by: "n9.9", isRelease: true },
    ...pause(b, 4_000),
    down("n9.9", b),
    1,
    { is: "pulse", by: "n9.9", lag: 0 }
  ],
  "Down across a partition": [fault("partition", "n1"), 6_000, down(a, b)],
  "Down across one cut link while the witness stands still": [fault("cut", "n1", "n2"), ...pause(c, 6_000), down(a, b)],
  "a second job during a partition": [fault("partition", "n1"), 6_000, runs(b, "job")],
  "a second job across one cut link while the witness is cut off": [
    fault("cut", "n1", "n2"),
    fault("isolate", "n3"),
    runs(b, "job")
  ],
  "a second job after a partition, until the two meet again": [...parted, 25_000, runs(b, "job")],
  "a second job of a process that has not met the first": [
    { is: "started", by: "n4.4", isRelease: false },
    runs("n4.4", "job"),
    1,
    { is: "pulse", by: "n4.4", lag: 0 }
  ],
  "a run again after its process was killed": [due(a), killed(a), due(b)],
  "a run on both sides of a partition": [fault("partition", "n1"), 6_000, due(a), due(b)],
  "a run again by its own process after a partition": [...parted, due(a), seen(b, a, "Up"), due(a)],
  "an entity beside that of a stopped process": [9_000, runs(b, "cart-1"), ...pause(a, 10_000)],
  "an entity that has moved": [runs(a, "cart-1", false), runs(b, "cart-1")],
  "no message of a release that reports them as unsent": withSilentRelease("n1", "n2", "n3"),
  "a peak of memory": growth({ heap: 500e6 }, 4)
}

const rejected: Record<string, readonly [RegExp, ReadonlyArray<Step>]> = {
  "Down without a fault": [/^members: n1.1 saw Down\(timeout\) of n2.2/, [down(a, b)]],
  "Down within one side of a partition": [/^members/, [fault("partition", "n3"), down(a, b)]],
  "Down after a partition of 3 s": [/^members/, [fault("partition", "n1"), 3_000, { is: "healed" }, 3_000, down(a, b)]],
  "Down during loss and delay": [/^members/, [fault("loss", "n1"), fault("delay", "n2"), 6_000, down(a, b)]],
  "Down by silence that a release sees": [
    /^members: n9.9/,
    [{ is: "started", by: "n9.9", isRelease: true }, down("n9.9", a), 1, { is: "pulse", by: "n9.9", lag: 0 }]
  ],
  "Down across one cut link": [/^members/, [fault("one-way", "n1", "n2"), 6_000, down(a, b)]],
  "Down while only other links are cut": [
    /^members/,
    [fault("cut", "n1", "n3"), fault("one-way", "n2", "n3"), down(a, b)]
  ],
  "Down long after a pause": [/^members/, [...pause(b, 7_000), 30_000, down(a, b)]],
  "Down by an observer after its SIGSTOP": [/^members/, [fault("stop", "n1"), ...pause(a, 9_000), down(a, b)]],
  "Down after a short pause": [/^members/, [...pause(b, 4_000), down(a, b)]],
  "Down after short pauses that overlap": [
    /^members/,
    [4_000, ...each((by) => ({ is: "pulse", by, lag: 4_000 })), down(a, b)]
  ],
  "Down after two short pauses": [/^members/, [...pause(b, 3_000), 1_000, ...pulses, ...pause(b, 3_000), down(a, b)]],
  "Down after a partition of 3 s while another process pauses": [
    /^members/,
    [fault("partition", "n1"), ...pause(c, 3_000), { is: "healed" }, down(a, b)]
  ],
  "Down(closed) of a live process": [/^members/, [fault("partition", "n1"), down(a, b, "closed")]],
  "Down in place of Left": [/was leaving/, [{ is: "signal", by: b, signal: "SIGTERM" }, down(a, b, "closed")]],
  "Left of a process that stays": [/saw Left/, [{ is: "seen", by: a, peer: b, tag: "Left" }]],
  "a process that ends by itself": [/^process/, [{ is: "ended", by: b, how: "exit code 1" }]],
  "a message twice": [/^channel/, [{ is: "heard", by: a, over: "channel", all: [[b, 1]] }]],
  "a message that nobody sent": [/^channel/, [{ is: "heard", by: a, over: "channel", all: [[b, 2]] }]],
  "messages out of order": [
    /^socket.io: n1.1 heard 2 of n2.2 after 3/,
    [
      { is: "sent", by: b, over: "socket.io", n: 3 },
      { is: "heard", by: a, over: "socket.io", all: [3, 2].map((n) => [b, n] as const) }
    ]
  ],
  "a call that runs twice": [/^calls/, [{ is: "served", by: c, caller: b, n: 1 }]],
  "an answer without a run": [/^calls/, [{ is: "called", by: b, n: 2, outcome: "answered" }]],
  "the answer to another call": [/^calls/, [{ is: "called", by: b, n: 1, outcome: "wrong answer" }]],
  "a call that runs after an error that denies it": [
    /^calls/,
    [
      { is: "called", by: b, n: 2, outcome: "has not run" },
      { is: "served", by: c, caller: b, n: 2 }
    ]
  ],
  "entries that their owner never had": [/^presence/, [{ is: "present", by: a, states: { [b]: "1 2" } }]],
  "a second job without a fault": [/^job/, [runs(b, "job")]],
  "a run of the schedule twice": [/repeated/, [recovery(2), { is: "due", by: b, due: 4_000 } as const].flat()],
  "a second job within one side of a partition": [/^job/, [fault("partition", "n3"), runs(b, "job")]],
  "a second job while a third node is cut off": [/^job/, [fault("isolate", "n3"), runs(b, "job")]],
  "a second job during loss": [/^job/, [fault("loss", "n1", "n2", "n3"), runs(b, "job")]],
  "a second job beside an unreachable one": [
    /^job/,
    [fault("cut", "n1", "n2"), seen(b, a, "Unreachable"), runs(b, "job")]
  ],
  "a second job beside a suspected one": [/^job/, [seen(b, a, "Suspected"), runs(b, "job")]],
  "a second job long after the two have met again": [/^job/, [...parted, seen(b, a, "Up"), 25_000, runs(b, "job")]],
  "a run twice within one side of a partition": [/repeated/, [fault("partition", "n3"), due(a), due(b)]],
  "a run twice by one process on a slow line": [/repeated/, [fault("delay", "n1"), due(a), due(a)]],
  "a skipped run of the schedule": [/skipped/, [{ is: "due", by: a, due: 6_000 }]],
  "an entity twice, even in a partition": [/^entities/, [fault("partition", "n1"), runs(b, "cart-1")]],
  "a leak of memory": [/^leaks: heap/, growth({ heap: 70e6 })],
  "a leak of timers": [/^leaks: timers/, growth({ timers: 50 })],
  "a leak of descriptors": [/^leaks: descriptors/, growth({ descriptors: 50 })],
  "a member that stays suspect": [/n2.2 as alive/, [{ is: "seen", by: a, peer: b, tag: "Suspected" }, ...recovery(2)]],
  "two jobs after a partition": [
    /one runner of the job/,
    [fault("partition", "n1"), 6_000, runs(b, "job"), ...recovery(2)]
  ],
  "no job after the faults": [/one runner of the job/, [runs(a, "job", false), ...recovery(2)]],
  "an entity that stays twice": [/one runner of cart-1/, [...pause(a, 10_000), runs(b, "cart-1"), ...recovery(2)]],
  "no messages after the faults": [/a message of n2.2 by channel/, without("heard")],
  "no message of a release that has written them": [/at n3.3 a message of n9.9/, withSilentRelease("n1", "n2")],
  "no calls after the faults": [/an answer to a call/, without("called")],
  "no entities after the faults": [/an answer of cart-1/, without("answered")],
  "no schedule after the faults": [/a run of the schedule/, without("due")],
  "old entries after the faults": [
    /the presence of n2.2/,
    [{ is: "published", by: b, state: "x" }, ...without("present")]
  ]
}

describe("the checker of nemesis", () => {
  for (const [name, steps] of Object.entries(accepted)) {
    it(`accepts ${name}`, () => assert.strictEqual(violationsOf(steps).join("\n"), ""))
  }

  for (const [name, [violation, steps]] of Object.entries(rejected)) {
    it(`rejects ${name}`, () => {
      const found = violationsOf(steps)
      assert.lengthOf(found, 1, found.join("\n"))
      assert.match(found.join(), violation)
    })
  }

  it("rejects a run in which too little happened", () => {
    const lacking = (is: Fact["is"]) => violationsOf([], 1, (step) => step.is !== is).join("\n")
    assert.include(lacking("heard"), "too little: no messages by channel")
    assert.include(lacking("fault"), "too little: no faults")
    assert.include(lacking("finished"), "too little: the run has not finished")
    assert.include(violationsOf([], 60).join("\n"), "too little: no faults: clock")
  })
})

describe("the plan of nemesis", () => {
  const roundsOf = (seed: number) => Effect.replicateEffect(makePlan(seed, 20), faultKinds.length)

  it.effect("depends only on the seed, and has each kind of fault", () =>
    Effect.gen(function* () {
      const rounds = yield* roundsOf(1)
      assert.deepStrictEqual(yield* roundsOf(1), rounds)
      assert.notDeepEqual(yield* roundsOf(2), rounds)
      assert.includeMembers(
        rounds.flatMap(({ faults }) => faults.map(({ kind }) => kind)),
        [...faultKinds]
      )
    })
  )
})
