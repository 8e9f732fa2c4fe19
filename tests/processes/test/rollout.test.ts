/** The checker of a rollout accepts a good history, and each of its checks rejects a doctored one. */
import { assert, describe, it } from "vitest"
import { requiredBroadcasts } from "../src/rollout/broadcasts.ts"
import { Checker } from "../src/rollout/checker.ts"
import { requiredErrands } from "../src/rollout/errands.ts"
import {
  type Api,
  apis,
  type Build,
  type Errand,
  errands,
  type Fact,
  media,
  type Medium
} from "../src/rollout/history.ts"

const joins = (by: string, api: Api, build: Build, peers: ReadonlyArray<string>): ReadonlyArray<Fact> => [
  { is: "started", by, name: by, api, build },
  { is: "subscribed", by, topic: "red" },
  { is: "candidate", by },
  ...peers.flatMap((peer): ReadonlyArray<Fact> => [
    { is: "seen", by, peer, event: "up" },
    { is: "seen", by: peer, peer: by, event: "up" },
    { is: "entry", by, owner: peer, n: 0 },
    { is: "entry", by: peer, owner: by, n: 0 }
  ])
]

const call = (by: string, server: string, n: number): ReadonlyArray<Fact> => [
  { is: "calling", by, n },
  { is: "served", by: server, caller: by, n },
  { is: "answered", by, n, answer: n }
]

const publishes = (by: string, n: number, ...receivers: ReadonlyArray<string>): ReadonlyArray<Fact> => [
  { is: "publishing", by, topic: "red", n },
  ...receivers.map((receiver): Fact => ({ is: "received", by: receiver, from: by, n }))
]

const updates = (owner: string, by: string): ReadonlyArray<Fact> => [
  { is: "announcing", by: owner, n: 1 },
  { is: "entry", by, owner, n: 1 }
]

const run = (by: string, due: number): ReadonlyArray<Fact> => [
  { is: "running", by, due },
  { is: "ran", by, due }
]

const leads = (by: string, isLeading = true): Fact => ({ is: "leading", by, isLeading })

const broadcasts = (by: string, n: number, medium: Medium = "channel"): Fact => ({
  is: "broadcasting",
  by,
  medium,
  from: by,
  n
})

const hears = (by: string, from: string, n: number, medium: Medium = "channel"): Fact => ({
  is: "heard",
  by,
  medium,
  from,
  n
})

const reaches = (by: string, receiver: string): ReadonlyArray<Fact> =>
  media.flatMap((medium) => [broadcasts(by, 1, medium), hears(receiver, by, 1, medium)])

const asks = (by: string, errand: Errand, n: number): Fact => ({ is: "asking", by, errand, n })

const handles = (by: string, caller: string, n: number, step = 1): Fact => ({ is: "handled", by, caller, n, step })

const returns = (by: string, n: number, indexes: ReadonlyArray<number>): Fact => ({ is: "returned", by, n, indexes })

const upTo = (length: number): ReadonlyArray<number> => Array.from({ length }, (_, at) => at + 1)

/** The server does the first step of an errand, and the caller any second one. */
const errand = (by: string, server: string, kind: Errand, n: number): ReadonlyArray<Fact> => [
  asks(by, kind, n),
  ...upTo(errands[kind].steps).map((step) => handles(step === 1 ? server : by, by, n, step)),
  returns(by, n, upTo(errands[kind].answers))
]

const allErrands = (by: string, server: string): ReadonlyArray<Fact> =>
  Object.keys(errands).flatMap((kind, n) => errand(by, server, kind as Errand, n))

/** A process answers a last call and a last stream, and leaves its peers. */
const leaves = (by: string, caller: string, peers: ReadonlyArray<string>): ReadonlyArray<Fact> => [
  { is: "terminated", by },
  leads(by, false),
  ...call(caller, by, 2),
  ...errand(caller, by, "streams", 8),
  ...peers.flatMap((peer): ReadonlyArray<Fact> => [
    { is: "seen", by: peer, peer: by, event: "left" },
    { is: "entry", by: peer, owner: by }
  ]),
  { is: "ended", by, how: "exit code 0" }
]

/** An old and a new process of an API exchange everything, and then each is replaced. `a` and `b` are left. */
const rolloutWith = (api: Api, [old, next, a, b]: readonly [string, string, string, string]): ReadonlyArray<Fact> => [
  ...joins(old, api, "old", []),
  ...joins(next, api, "new", [old]),
  ...call(old, next, 1),
  ...call(next, old, 1),
  ...allErrands(old, next),
  ...allErrands(next, old),
  ...publishes(old, 1, old, next),
  ...publishes(next, 1, old, next),
  ...updates(old, next),
  ...updates(next, old),
  ...reaches(old, next),
  ...reaches(next, old),
  leads(old),
  ...run(old, 1_000),
  ...leaves(old, next, [next]),
  leads(next),
  ...run(next, 2_000),
  ...joins(a, api, "old", [next]),
  ...leaves(next, a, [a]),
  leads(a),
  ...run(a, 3_000),
  ...joins(b, api, "old", [a])
]

const good: ReadonlyArray<Fact> = [
  ...rolloutWith("Effect", ["e1", "e2", "e3", "e4"]),
  ...["e3", "e4"].flatMap((by): ReadonlyArray<Fact> => [
    { is: "terminated", by },
    leads(by, false),
    { is: "ended", by, how: "exit code 0" }
  ]),
  ...rolloutWith("@gc/node", ["old", "new", "a", "b"])
]

const violationsOf = (history: ReadonlyArray<Fact>): ReadonlyArray<string> => {
  const checker = new Checker()
  for (const fact of history) checker.read(fact)
  return checker.verdict().violations
}

/** A stream whose caller receives these items. */
const streamed = (indexes: ReadonlyArray<number>): ReadonlyArray<Fact> => [
  asks("a", "streams", 9),
  handles("b", "a", 9),
  returns("a", 9, indexes)
]

const items = upTo(errands.streams.answers)

const rejected: Record<string, readonly [RegExp, ...Array<Fact>]> = {
  "a second leader": [/b started it before a had stopped/, leads("b")],
  "a leader that stops without leaving": [/a stopped it without leaving/, leads("a", false)],
  "a broadcast that is skipped": [
    /b heard 3 of a after 1/,
    ...reaches("a", "b"),
    broadcasts("a", 3),
    hears("b", "a", 3)
  ],
  "a broadcast that arrives twice": [
    /^socket.io: b heard 1 of a after 1/,
    ...reaches("a", "b"),
    hears("b", "a", 1, "socket.io")
  ],
  "a broadcast that nobody sent": [/of 0 sent/, hears("b", "a", 1)],
  "a last broadcast that never arrives": [/b never heard 2 of a/, ...reaches("a", "b"), broadcasts("a", 2)],
  "a call that fails": [/failed with left/, { is: "failed", by: "a", n: 9, error: "left" }],
  "a call without an outcome": [/call 9 of a never ended/, { is: "calling", by: "a", n: 9 }],
  "a call that runs twice": [/ran twice/, ...call("a", "b", 9), { is: "served", by: "a", caller: "a", n: 9 }],
  "an answer without a handler": [/answer of another/, { is: "answered", by: "a", n: 9, answer: 9 }],
  "a wrong answer": [
    /answer of another/,
    { is: "served", by: "b", caller: "a", n: 9 },
    { is: "answered", by: "a", n: 9, answer: 8 }
  ],
  "a stream that ends early": [/returned the parcels/, ...streamed(items.slice(0, -1))],
  "a stream that repeats an item in place of another": [/returned the parcels 1,1,3/, ...streamed(items.with(1, 1))],
  "a stream that never ends": [/errand 9 of a never finished/, ...streamed(items).slice(0, -1)],
  "a stream that fails after its last item": [
    /failed with left/,
    ...streamed(items).slice(0, -1),
    { is: "returned", by: "a", n: 9, indexes: items, error: "left" }
  ],
  "a message that an entity handles twice": [
    /did step 1 on a after step 1/,
    ...errand("a", "b", "persisted messages", 9),
    handles("a", "a", 9)
  ],
  "a workflow that never wakes up": [
    /errand 9 of a never finished/,
    asks("a", "workflows with a timer", 9),
    handles("b", "a", 9),
    returns("a", 9, [])
  ],
  "an errand that nobody started": [/never started/, handles("b", "a", 9)],
  "a changed value": [/b received 13/, { is: "changed", by: "b", value: "13" }],
  "a loss between two messages": [/at b, .* without a gap/, ...publishes("a", 1, "a"), ...publishes("a", 2, "a", "b")],
  "a loss of the last message": [/at b, the last messages were lost/, ...publishes("a", 1, "a")],
  "a loss with a gap for another node": [
    /at b, the last/,
    ...publishes("a", 1, "a"),
    { is: "gap", by: "b", node: "b" }
  ],
  "a message that arrives twice": [/at b, a message was repeated/, ...publishes("a", 1, "a", "b", "b")],
  "a message that nobody published": [/nobody published/, { is: "received", by: "b", from: "a", n: 9 }],
  "a live node that goes down": [
    /a saw down of b/,
    { is: "seen", by: "a", peer: "b", event: "down" },
    { is: "seen", by: "a", peer: "b", event: "up" }
  ],
  "a node that goes down instead of leaving": [
    /a saw down of new/,
    { is: "seen", by: "a", peer: "new", event: "down" }
  ],
  "a live node that leaves": [
    /a saw left of b/,
    { is: "seen", by: "a", peer: "b", event: "left" },
    { is: "seen", by: "a", peer: "b", event: "up" }
  ],
  "a member that has ended": [/a still has the member new/, { is: "seen", by: "a", peer: "new", event: "up" }],
  "an entry that disappears for a moment": [
    /a lost the entry of b/,
    { is: "entry", by: "a", owner: "b" },
    { is: "entry", by: "a", owner: "b", n: 0 }
  ],
  "an entry of a process that has ended": [
    /a still has the entry of new/,
    { is: "entry", by: "a", owner: "new", n: 1 }
  ],
  "an update that never arrives": [/a has an old entry of b/, { is: "announcing", by: "b", n: 1 }],
  "a value that was never set": [
    /wrong value 1/,
    { is: "entry", by: "a", owner: "b", n: 1 },
    { is: "announcing", by: "b", n: 1 }
  ],
  "a repeated run": [/b repeated the run 3000/, ...run("b", 3_000)],
  "a skipped run": [/b skipped the run 4000/, ...run("b", 5_000)],
  "two runs at once": [/before a had finished/, { is: "running", by: "a", due: 4_000 }, ...run("b", 5_000)]
}

describe("the checker of a rollout", () => {
  it("accepts a good history, also with a loss that a gap reports", () => {
    assert.deepStrictEqual(violationsOf(good), [])
    assert.deepStrictEqual(violationsOf([...good, ...publishes("a", 1, "a"), { is: "gap", by: "b", node: "a" }]), [])
  })

  for (const [name, [violation, ...facts]] of Object.entries(rejected)) {
    it(`rejects ${name}`, () => {
      const found = violationsOf([...good, ...facts])
      assert.lengthOf(found, 1, found.join("\n"))
      assert.match(found.join(), violation)
    })
  }

  it("rejects a process that ends by itself, or with an error", () => {
    const unasked = good.filter(({ by, is }) => is !== "terminated" || by !== "e3")
    assert.include(violationsOf(unasked), "process: e3 ended: exit code 0")
    const failed = good.map((fact) => (fact.is === "ended" ? { ...fact, how: "exit code 1" } : fact))
    assert.include(violationsOf(failed), "process: e3 ended: exit code 1")
  })

  it("rejects a rollout in which too little happened", () => {
    const kinds = { served: "calls", received: "messages", entry: "updates of entries", running: "handovers" }
    for (const [kind, what] of Object.entries(kinds)) {
      const expected = apis.flatMap((api) =>
        ["old to new", "new to old"].map((direction) => `too little: no ${api}: ${what} from ${direction}`)
      )
      assert.includeMembers([...violationsOf(good.filter(({ is }) => is !== kind))], expected)
    }
    const without = (kind: Fact["is"]) => [...violationsOf(good.filter(({ is }) => is !== kind))]
    assert.include(without("leading"), "too little: no handovers of the job from new to old")
    assert.includeMembers(
      without("heard"),
      requiredBroadcasts.map((what) => `too little: no ${what}`)
    )
    const idle = violationsOf(good.filter((fact) => fact.is !== "served" || fact.n !== 2))
    assert.include(idle, "too little: no calls that new nodes finished while leaving")
    assert.includeMembers(
      without("handled"),
      requiredErrands.map((what) => `too little: no ${what}`)
    )
  })
})
