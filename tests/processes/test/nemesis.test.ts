/** The checker of `nemesis` accepts a good history, and each of its rules rejects a doctored one. */
import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { Checker } from "../src/nemesis/checker/checker.ts"
import {
  carts,
  type Fact,
  type FaultKind,
  faultKinds,
  kindsWithVictim,
  type RunOutcome,
  type StreamOutcome,
  type StreamPlan,
  type Usage
} from "../src/nemesis/history.ts"
import { bunSlots, fullNodes, lastingFaultsOf, makePlan, seedSlots } from "../src/nemesis/plan.ts"

const [a, b, c] = ["n1.1", "n2.2", "n3.3"]
const ids = [a, b, c]

/** A fact, or the milliseconds that pass. */
type Step = Fact | number

const each = (facts: (by: string) => Step | ReadonlyArray<Step>) => ids.flatMap(facts)
const pulses = each((by) => ({ is: "pulse", by, lag: 0 }))
const fault = (kind: FaultKind, ...slots: ReadonlyArray<string>): Fact => ({ is: "fault", kind, seats: slots })
const overloaded = (slot: string): Fact => ({ is: "fault", kind: "delay", seats: [slot], how: "overloaded" })
const runs = (by: string, what: string, is = true): Fact => ({ is: "runs", by, what, runs: is })
const down = (by: string, peer: string, reason = "timeout"): Fact => ({ is: "seen", by, peer, tag: "Down", reason })
const seen = (by: string, peer: string, tag: string): Fact => ({ is: "seen", by, peer, tag })
const due = (by: string): Fact => ({ is: "due", by, due: 4_000 })
const pause = (by: string, lag: number): ReadonlyArray<Step> => [lag, { is: "pulse", by, lag }]
/** A busy node rests, and then blocks its event loop, several times. */
const blocks = (by: string, times: number): ReadonlyArray<Step> =>
  Array.from({ length: times }).flatMap((): ReadonlyArray<Step> => [
    500,
    { is: "pulse", by, lag: 0 },
    4_000,
    { is: "pulse", by, lag: 4_000, blocked: 4_000 }
  ])
const killed = (by: string): Fact => ({ is: "signal", by, signal: "SIGKILL" })
const leaving = (by: string): Fact => ({ is: "signal", by, signal: "SIGTERM" })
const posted = (by: string, n: number): Fact => ({ is: "posted", by, n })
const subscribing = (by: string, subscription: number): Fact => ({ is: "subscribing", by, subscription, topic: "red" })
const subscribed = (by: string, subscription: number): ReadonlyArray<Fact> => [
  subscribing(by, subscription),
  { is: "subscribed", by, subscription }
]
/** These messages of `b` arrive in a subscription of `a`. */
const got = (numbers: ReadonlyArray<number>, subscription = 1, topic = "red"): Fact => ({
  is: "delivered",
  by: a,
  all: numbers.map((n) => [subscription, b, topic, n])
})
const gap = (slot: string, by = a): Fact => ({ is: "gap", by, subscription: 1, slot })
/** The start of a run of the mailing. By default, it is the first one after those of the first recovery. */
const mailing = (by: string, at = 6_000, late = 0): Fact => ({ is: "mailing", by, due: at, late })
const mailed = (by: string, outcome: RunOutcome, at = 6_000): ReadonlyArray<Fact> => [
  mailing(by, at),
  { is: "mailed", by, due: at, outcome }
]

const streaming = (by: string, n: number, ending: StreamPlan["ending"] = "complete"): Fact => ({
  is: "streaming",
  by,
  n,
  first: 7,
  length: 3,
  ending
})
const producing = (caller: string, n: number, by = a): Fact => ({ is: "producing", by, caller, n })
const streamed = (by: string, n: number, outcome: StreamOutcome, items: ReadonlyArray<number>): Fact => ({
  is: "streamed",
  by,
  n,
  outcome,
  items
})
/** A stream that `a` serves from start to end. Its items should be 7, 8 and 9. */
const stream = (
  outcome: StreamOutcome,
  items: ReadonlyArray<number>,
  ending?: StreamPlan["ending"],
  by = b,
  n = 99
): ReadonlyArray<Fact> => [
  streaming(by, n, ending),
  producing(by, n),
  { is: "produced", by: a, caller: by, n },
  streamed(by, n, outcome, items)
]

const [bun, released] = ["n7.7", "n8.8"]

/** A node on Bun and one of the last release exchange everything that they can with `a`, and are killed. */
const visits: ReadonlyArray<Fact> = [
  { is: "started", by: bun, kind: "full", isBun: true },
  { is: "started", by: released, kind: "released" },
  ...[bun, released].flatMap((by): ReadonlyArray<Fact> => [
    ...subscribed(by, 1),
    posted(by, 1),
    { is: "delivered", by: a, all: [[1, by, "red", 1]] },
    { is: "delivered", by, all: [[1, a, "red", 1]] }
  ]),
  ...stream("complete", [7, 8, 9], "complete", bun),
  streaming(a, 50),
  producing(a, 50, bun),
  streamed(a, 50, "complete", [7, 8, 9]),
  ...[bun, released].flatMap((by, index): ReadonlyArray<Fact> => [
    { is: "sent", by, over: "channel", n: 1 },
    { is: "heard", by: a, over: "channel", all: [[by, 1]] },
    { is: "heard", by, over: "channel", all: [[a, 1]] },
    { is: "served", by: a, caller: by, n: 1 },
    { is: "served", by, caller: a, n: 50 + index },
    killed(by),
    { is: "ended", by, how: "SIGKILL" }
  ])
]

/** The recovery after round `n`, in which everything works. */
const recovery = (n: number): ReadonlyArray<Step> => [
  { is: "healed" },
  ...(["channel", "socket.io"] as const).flatMap((over) => [
    ...each((by) => ({ is: "sent", by, over, n })),
    ...each((by) => ({ is: "heard", by, over, all: ids.map((from) => [from, n] as const) }))
  ]),
  ...each((by) => posted(by, n)),
  ...each((by) => ({ is: "delivered", by, all: ids.map((from) => [1, from, "red", n] as const) })),
  ...mailed(a, "failed", n * 4_000 - 2_000),
  ...mailed(a, "stored", n * 4_000),
  ...each((by) => [
    { is: "served", by: a, caller: by, n },
    { is: "called", by, n, outcome: "answered" },
    { is: "published", by, state: `${n}` }
  ]),
  ...(["complete", "thrown", "abandoned"] as const).flatMap((ending, index) =>
    each((by) => stream(ending, [7, 8, 9], ending, by, 3 * n + index))
  ),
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
    ...each((by) => ({ is: "started", by, kind: "full" })),
    ...each((by) => ids.filter((peer) => peer !== by).map((peer) => ({ is: "seen", by, peer, tag: "Up" }))),
    ...each((by) => subscribed(by, 1)),
    runs(a, "job"),
    runs(a, "cart-1"),
    fault("dns"),
    ...recovery(1),
    ...visits,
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

const without = (...kinds: ReadonlyArray<Fact["is"]>) =>
  recovery(2).filter((step) => typeof step === "number" || !kinds.includes(step.is))

/** A recovery after these steps and the death of `b`, whose last message on the topics has not arrived. */
const afterLastMessage = (before: ReadonlyArray<Step>, after: ReadonlyArray<Step>): ReadonlyArray<Step> => [
  ...before,
  posted(b, 2),
  killed(b),
  { is: "ended", by: b, how: "SIGKILL" },
  down(a, b, "closed"),
  down(c, b, "closed"),
  gap("n2", c),
  ...after,
  ...recovery(2).flatMap((step): ReadonlyArray<Step> => {
    if (typeof step === "number") return [step]
    if (("by" in step && step.by === b) || ("caller" in step && step.caller === b)) return []
    if (step.is === "heard") return [{ ...step, all: step.all.filter(([from]) => from !== b) }]
    if (step.is === "delivered") return [{ ...step, all: step.all.filter(([, from]) => from !== b) }]
    return [step.is === "present" ? { ...step, states: { [a]: "2", [c]: "2" } } : step]
  })
]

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

const accepted: Record<string, ReadonlyArray<Step>> = {
  "a second recovery": recovery(2),
  "a busy node that reports a death within 30 seconds": [
    killed(c),
    { is: "ended", by: c, how: "SIGKILL" },
    down(b, c, "closed"),
    ...blocks(a, 6),
    down(a, c),
    ...blocks(a, 2)
  ],
  "a former member that is found again within two minutes": [...parted, 119_000, ...pulses, seen(b, a, "Up"), 9_000],
  "Down of a killed process": [killed(b), down(a, b, "closed")],
  "Down of a process that reports its pause later": [6_000, down(a, b), ...pause(b, 7_000)],
  "Down of a process that is starved in consecutive pulses": [...pause(b, 3_000), ...pause(b, 3_000), down(a, b)],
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
    { is: "started", by: "n4.4", kind: "full" },
    runs("n4.4", "job"),
    1,
    { is: "pulse", by: "n4.4", lag: 0 }
  ],
  "a run again after its process was killed": [due(a), killed(a), due(b)],
  "a run on both sides of a partition": [fault("partition", "n1"), 6_000, due(a), due(b)],
  "a run again by its own process after a partition": [...parted, due(a), seen(b, a, "Up"), due(a)],
  "an entity beside that of a stopped process": [9_000, runs(b, "cart-1"), ...pause(a, 10_000)],
  "an entity that has moved": [runs(a, "cart-1", false), runs(b, "cart-1")],
  "a stream that breaks after some items": stream("may have run", [7, 8]),
  "a stream that fails before its handler runs": [streaming(b, 99), streamed(b, 99, "has not run", [])],
  "a handler that ends only during the recovery": [
    ...stream("abandoned", [7, 8, 9], "abandoned").filter(({ is }) => is !== "produced"),
    { is: "healed" },
    { is: "produced", by: a, caller: b, n: 99 },
    ...without("healed")
  ],
  "Down across an overloaded line": [overloaded("n2"), 6_000, down(a, b)],
  "a loss on a topic with a gap": [posted(b, 3), gap("n2"), got([3])],
  "a gap without a loss": [gap("n2"), posted(b, 2), got([2])],
  "a subscription that misses what was published before it resolved": [
    posted(b, 3),
    ...subscribed(a, 2),
    posted(b, 4),
    got([4], 2)
  ],
  "a gap for the last message of a killed publisher": afterLastMessage([], [gap("n2")]),
  "no further gap for a publisher that dies while it is out of sight": afterLastMessage([gap("n2")], []),
  "a mailing again after its process was killed during it": [mailing(a), killed(a), mailing(b)],
  "a mailing again after it was cut short": [leaving(a), ...mailed(a, "cut short"), mailing(b)],
  "a failed mailing again if its process was killed right after it": [
    ...mailed(a, "failed"),
    900,
    killed(a),
    mailing(b)
  ],
  "a failed mailing again if its process was paused until it was killed": [
    ...mailed(a, "failed"),
    4_000,
    killed(a),
    { is: "ended", by: a, how: "SIGKILL" },
    mailing(b)
  ],
  "a failed mailing again if its process died behind a cut link": [
    fault("cut", "n1", "n2"),
    ...mailed(a, "failed"),
    9_000,
    killed(a),
    mailing(b)
  ],
  "a failed mailing again on a node whose clock was wrong": [
    fault("clock", "n2"),
    ...mailed(a, "failed"),
    9_000,
    killed(a),
    mailing(b)
  ],
  "a mailing on both sides of a partition": [fault("partition", "n1"), 6_000, ...mailed(a, "stored"), mailing(b)],
  "two mailings at once after a partition, until the two meet again": [...parted, 25_000, mailing(a), mailing(b)],
  "a mailing beside that of a paused process": [mailing(a), 6_000, mailing(b), ...pause(a, 7_000)],
  "a mailing beside one that outlasts stopTimeout": [mailing(a), leaving(a), 3_000, mailing(b)],
  "a peak of memory": growth({ heap: 500e6 }, 4)
}

const rejected: Record<string, readonly [RegExp, ReadonlyArray<Step>]> = {
  "Down without a fault": [/^members: n1.1 saw Down\(timeout\) of n2.2/, [down(a, b)]],
  "Down within one side of a partition": [/^members/, [fault("partition", "n3"), down(a, b)]],
  "Down after a partition of 3 s": [/^members/, [fault("partition", "n1"), 3_000, { is: "healed" }, 3_000, down(a, b)]],
  "Down during loss and delay": [/^members/, [fault("loss", "n1"), fault("delay", "n2"), 6_000, down(a, b)]],
  "Down by silence that a release sees": [
    /^members: n9.9/,
    [{ is: "started", by: "n9.9", kind: "released" }, down("n9.9", a), 1, { is: "pulse", by: "n9.9", lag: 0 }]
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
  "a message of a topic twice": [/^topics: .* received 1 of n2.2 after 1/, [got([1])]],
  "messages of a topic out of order": [
    /^topics: .* received 2 of n2.2 after 3/,
    [posted(b, 3), gap("n2"), got([3, 2])]
  ],
  "a message of a topic that nobody published": [/^topics: .* of 1 published/, [got([2])]],
  "a message of another topic": [/^topics: .* a message of green/, [posted(b, 2), got([2], 1, "green")]],
  "a message after the end of its subscription": [
    /^topics: .* is not open/,
    [{ is: "unsubscribed", by: a, subscription: 1 }, posted(b, 2), got([2])]
  ],
  "a loss on a topic without a gap": [/^topics: .* lost 2 of n2.2/, [posted(b, 3), got([3])]],
  "a gap that comes before the lost message": [/lost 2 of n2.2/, [gap("n2"), posted(b, 3), got([3])]],
  "a gap that comes after the next message": [/lost 2 of n2.2/, [posted(b, 3), got([3]), gap("n2")]],
  "a gap that names another publisher": [/lost 2 of n2.2/, [posted(b, 3), gap("n3"), got([3])]],
  "the loss of the first message after subscribe": [/lost 2 of n2.2/, [...subscribed(a, 2), posted(b, 3), got([3], 2)]],
  "a loss between two messages from before subscribe": [
    /lost 3 of n2.2/,
    [posted(b, 4), ...subscribed(a, 2), got([2, 4], 2)]
  ],
  "no gap for the last message of a killed publisher": [/at n1.1 a gap for the end of n2.2/, afterLastMessage([], [])],
  "no messages of topics after the faults": [/a message of n2.2 by topic/, without("delivered")],
  "a subscribe that never resolves": [/at n1.1 the start of subscription 2/, [subscribing(a, 2), ...recovery(2)]],
  "a skipped mailing": [/^mailing: n1.1 skipped the run 6000/, [mailing(a, 8_000)]],
  "a stored mailing again, even after a kill": [
    /which n1.1 had stored/,
    [...mailed(a, "stored"), killed(a), mailing(b)]
  ],
  "a failed mailing again": [/which n1.1 had failed/, [...mailed(a, "failed"), mailing(b)]],
  "a failed mailing again after a hand-over": [
    /which n1.1 had failed/,
    [...mailed(a, "failed"), 1, leaving(a), 1, seen(b, a, "Left"), mailing(b)]
  ],
  "a failed mailing again if its process was killed long after it": [
    /which n1.1 had failed/,
    [...mailed(a, "failed"), 4_000, ...pulses, killed(a), down(b, a, "closed"), mailing(b)]
  ],
  "a failed mailing again by its own process, even in a partition": [
    /which n1.1 had failed/,
    [fault("partition", "n1"), 6_000, ...mailed(a, "failed"), mailing(a)]
  ],
  "two mailings at once": [/^mailing: n2.2 started the run 8000 while n1.1/, [mailing(a), mailing(b, 8_000)]],
  "two mailings at once in one process": [/while n1.1/, [...pause(a, 9_000), mailing(a), mailing(a, 8_000)]],
  "two mailings at once after a short pause": [/while n1.1/, [mailing(a), ...pause(a, 4_000), mailing(b)]],
  "two mailings at once within one side of a partition": [
    /while n1.1/,
    [fault("partition", "n3"), 6_000, mailing(a), mailing(b)]
  ],
  "a mailing beside one that is within stopTimeout": [
    /while n1.1/,
    [mailing(a), leaving(a), 2_000, seen(b, a, "Left"), mailing(b)]
  ],
  "no mailing after the faults": [/a run of the mailing/, without("mailing", "mailed")],
  "a mailing that does not catch up": [
    /a run of the mailing/,
    [{ is: "healed" }, mailing(a, 6_000, 9_000), ...without("healed", "mailing", "mailed")]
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
  "Down beside an overloaded line": [/^members/, [overloaded("n3"), 6_000, down(a, b)]],
  "items of a stream out of order": [/^streams: .* has 9 at index 1/, stream("complete", [7, 9, 8])],
  "an item of a stream twice": [/^streams: .* has 7 at index 1/, stream("may have run", [7, 7])],
  "a hole in a stream, even before an error": [/^streams: .* has 9 at index 1/, stream("may have run", [7, 9])],
  "a stream without its first item": [/^streams: .* has 8 at index 0/, stream("may have run", [8, 9])],
  "a stream with an item too many": [/^streams: .* has 10 at index 3/, stream("complete", [7, 8, 9, 10])],
  "a stream that ends early without an error": [/"complete" after 2 of 3/, stream("complete", [7, 8])],
  "a handler's error that overtakes an item": [/"thrown" after 2 of 3/, stream("thrown", [7, 8], "thrown")],
  "a handler's error that is lost": [/should end as "thrown"/, stream("complete", [7, 8, 9], "thrown")],
  "items without a handler": [/has not run$|has not run \(/, [streaming(b, 99), streamed(b, 99, "may have run", [7])]],
  "a stream that ends twice": [/is not open/, [...stream("may have run", []), streamed(b, 99, "may have run", [])]],
  "a stream whose handler runs twice": [/which has run/, [...stream("may have run", []), producing(b, 99, c)]],
  "a stream whose error denies that it ran": [/"has not run" .* and has run/, stream("has not run", [])],
  "a stream that runs after an error that denies it": [
    /which has not run/,
    [streaming(b, 99), streamed(b, 99, "has not run", []), producing(b, 99)]
  ],
  "a stream that never ends": [/at n2.2 the end of stream 99/, [streaming(b, 99), ...recovery(2)]],
  "a handler that never ends": [
    /at n1.1 the end of its handler for stream 99 of n2.2/,
    [...stream("abandoned", [7, 8, 9], "abandoned").filter(({ is }) => is !== "produced"), ...recovery(2)]
  ],
  "no streams after the faults": [/a stream that started after/, without("streaming", "producing", "streamed")],
  "Down of a busy node": [/n1.1 saw Down\(timeout\) of n2.2/, [...blocks(b, 3), down(a, b)]],
  "Down across one cut link while the witness is busy": [
    /n1.1 saw Down\(timeout\) of n2.2/,
    [fault("cut", "n1", "n2"), ...blocks(c, 3), down(a, b)]
  ],
  "a second job beside that of a busy node": [/job: n2.2 started it/, [...blocks(a, 3), runs(b, "job")]],
  "a busy node that takes over 30 seconds to report a death": [
    /n1.1 has not reported the end of n3.3/,
    [killed(c), { is: "ended", by: c, how: "SIGKILL" }, down(b, c, "closed"), ...blocks(a, 7)]
  ],
  "a former member that is still missing after two minutes": [/n2.2 has not found n1.1 again/, [...parted, 121_000]],
  "no calls after the faults": [/an answer to a call/, without("called")],
  "no entities after the faults": [/an answer of cart-1/, without("answered")],
  "no schedule after the faults": [/a run of the schedule/, without("due")],
  "old entries after the faults": [
    /the presence of n2.2/,
    [{ is: "published", by: b, state: "x" }, ...without("present")]
  ]
}

describe("the checker of histories from runs with random faults", () => {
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
    assert.include(lacking("delivered"), "too little: no messages by topic")
    assert.include(lacking("mailed"), "too little: no runs of the mailing: failed")
    assert.include(lacking("fault"), "too little: no faults")
    assert.include(lacking("finished"), "too little: the run has not finished")
    assert.include(violationsOf([], 60).join("\n"), "too little: no faults: clock")
    assert.include(lacking("streamed"), "too little: no items of streams")
  })

  it("rejects a run that should have retired the seeds and kept a node busy, unless both had an effect", () => {
    const plan: Fact = { is: "plan", seed: 1, minutes: 2, hasLastingFaults: true }
    assert.lengthOf(violationsOf([plan]), 5)
    for (const violation of violationsOf([plan]))
      assert.match(violation, /^too little: no (without the seeds|busy node)/)
    const retired: ReadonlyArray<Step> = [{ is: "seeds", areRetired: true }, ...parted, seen(b, a, "Up")]
    assert.deepStrictEqual(
      violationsOf([plan, ...retired, ...blocks(a, 1), down(a, bun, "closed"), ...recovery(2)]),
      []
    )
  })

  it("rejects a run in which Bun or the last release did not take part", () => {
    const withSilent = (id: string) =>
      violationsOf(
        [],
        1,
        (step) => !("by" in step) || step.by !== id || ["started", "signal", "ended"].includes(step.is)
      )
    for (const what of ["messages", "topics", "calls", "streamed calls"]) {
      assert.include(withSilent(bun).join("\n"), `too little: no Bun: ${what} to it`)
    }
    const unheard = violationsOf([], 1, (step) => step.is !== "served" || step.caller !== released)
    assert.match(unheard.join("\n"), /^too little: no last release: calls from it [^\n]*$/)
    for (const what of ["messages", "topics", "calls"]) {
      assert.include(withSilent(released).join("\n"), `too little: no last release: ${what} to it`)
    }
  })

  it("rejects a long run in which some kind of fault never hit a node on Bun", () => {
    const comes: Fact = { is: "started", by: "n7.9", kind: "plain", isBun: true }
    const found = violationsOf([comes, fault("stop", "n7"), fault("kill", "n1")], 60).join("\n")
    assert.include(found, "too little: no Bun: hit by kill")
    assert.notInclude(found, "too little: no Bun: hit by stop")
  })

  it("expects a node of the last release to have a link to Bun, and to use topics, calls and presence", () => {
    const [onBun, visitor] = ["n7.9", "n8.10"]
    const [lacks = ""] = violationsOf([
      { is: "started", by: onBun, kind: "plain", isBun: true },
      { is: "started", by: visitor, kind: "released" },
      ...recovery(2)
    ])
    const lacksAt = (id: string) => lacks.split("; ").find((each) => each.includes(`at ${id} `)) ?? ""
    assert.include(lacksAt(onBun), `${visitor} as alive`)
    assert.include(lacksAt(a), `a message of ${visitor} by topic`)
    assert.include(lacksAt(a), `the presence of ${visitor}`)
    assert.include(lacksAt(visitor), `a message of ${a} by topic`)
    assert.include(lacksAt(visitor), "an answer to a call")
  })
})

describe("the plan of a run with random faults", () => {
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

  it.effect("splits off only plain nodes while the seeds are retired, with and without a busy node", () =>
    Effect.gen(function* () {
      const [first, later] = yield* Effect.all([lastingFaultsOf(1, 20, 0), lastingFaultsOf(1, 20, 6)])
      assert.notInclude([...seedSlots, undefined], first.busy?.slot)
      assert.isUndefined(later.busy)
      for (const { retirement } of [first, later]) {
        assert.isNotEmpty(retirement?.side)
        assert.isAtLeast(Math.min(...(retirement?.side ?? [])), fullNodes)
      }
    })
  )

  it.effect("hits a node on Bun with each kind of fault within two passes through all kinds", () =>
    Effect.gen(function* () {
      for (const nodes of [8, 20]) {
        const rounds = yield* Effect.replicateEffect(makePlan(1, nodes), 2 * faultKinds.length)
        const faults = rounds.flatMap((round) => round.faults).slice(0, 2 * faultKinds.length)
        const onBun = faults.filter(({ order: [victim = 0] }) => bunSlots.includes(victim))
        assert.includeMembers(
          onBun.map(({ kind }) => kind),
          kindsWithVictim
        )
      }
    })
  )
})
