import { assert, describe, it } from "@effect/vitest"
import { judge, stateOf } from "../page/judge.ts"
import { apply, type Known, unknown } from "../page/known.ts"
import { summaryOf } from "../page/summary.ts"
import { cut, duration, figure, labeller, list, percent, plain, textOf as textWith } from "../page/words.ts"
import type { Absent, Difference, Figures, Node, Trouble, Update } from "../src/internal/update.ts"

const node = (version = "1.0.0", startedAt = 1_000): Node => ({
  instance: "00",
  startedAt,
  addresses: ["tls://10.0.0.1:4370"],
  metadata: {},
  appKeys: [],
  version
})

/** Nodes that see each other, except for the given differences: with `a: { b: "unseen" }`, a does not see b. */
const cluster = (
  names: string,
  differs: Readonly<Record<string, Readonly<Record<string, Difference>>>> = {},
  update: Partial<Update> = {}
): Known => {
  const known = unknown()
  const nodes = Object.fromEntries(names.split("").map((name) => [name, node()]))
  const views = Object.fromEntries(names.split("").map((name) => [name, { differs: differs[name] ?? {} }]))
  apply(known, { reset: true, at: 5_000, cluster: "orders", isSettled: true, nodes, views })
  apply(known, { at: 5_000, ...update })
  return known
}

const absent = (was: Absent["was"], why = "of a reason."): Absent => ({
  was,
  since: 0,
  why,
  sources: ["dns"],
  addresses: []
})

const textOf = (parts: ReturnType<typeof judge>["verdict"]): string => textWith(parts, (name) => name)

const verdict = (known: Known) => {
  const judged = judge(known)
  return [judged.level, textOf(judged.verdict), ...judged.problems.map(({ what }) => textOf(what))]
}

const summary = (known: Known) => textOf(summaryOf(known, judge(known)))

/** An update with figures that cover the given nodes. */
const measured = (names: string, more: Partial<Figures> = {}): Partial<Update> => ({
  figures: { ...unknown().figures, loads: names.split("").map((name) => ({ name, calls: 0, failed: 0 })), ...more }
})

const overloaded = (name: string): Trouble => ({
  kind: "overloaded",
  name,
  since: 0,
  nodes: [],
  headline: [{ name }, " is overloaded"],
  detail: [{ name }, " was busy."],
  fix: "Add processes."
})

const overdue = (name: string): Trouble => ({ ...overloaded(name), kind: "overdue" })

const blind = { unseen: "unseen" } as const

describe("the verdict on a cluster", () => {
  it.each<[string, Known, ReadonlyArray<string>]>([
    ["empty", unknown(), ["none", "No nodes have been found yet"]],
    ["of one node", cluster("a"), ["ok", "Only one node is up"]],
    ["whose nodes haven't reported yet", cluster("abc", {}, { isSettled: false }), ["none", "Checking 3 nodes"]],
    [
      "with a job whose candidate has crashed, and has been replaced by another kind of node",
      cluster("ab", {}, { jobs: { outbox: { leaders: [], candidates: [], leaderless: { since: 0, lost: ["c"] } } } }),
      ["bad", "The job outbox has no leader", "The job outbox has no leader, because its last candidate, c, is gone"]
    ],
    [
      "with a job that its candidates don't start",
      cluster("ab", {}, { jobs: { outbox: { leaders: [], candidates: ["a"], leaderless: { since: 0, lost: [] } } } }),
      ["soft", "The job outbox has no leader", "The job outbox has no leader, although it has 1 candidate"]
    ],
    [
      "with a job that has two leaders",
      cluster("ab", {}, { jobs: { outbox: { leaders: ["a", "b"], candidates: [] } } }),
      ["bad", "The job outbox has 2 leaders", "The job outbox runs on a and b at the same time"]
    ],
    [
      "with a job that has only just lost its leader",
      cluster("ab", {}, { jobs: { outbox: { leaders: [], candidates: [] } } }),
      ["none", "The job outbox is waiting for a leader"]
    ],
    ["healthy", cluster("abc"), ["ok", "All 3 nodes are up and see each other"]],
    [
      "with a node that is down",
      cluster("ab", {}, { absent: { c: absent("down") } }),
      ["bad", "2 of 3 nodes are up; c is down", "c is down"]
    ],
    [
      "with a node that left",
      cluster("ab", {}, { absent: { c: absent("left") } }),
      ["soft", "2 of 3 nodes are up; c left", "c left"]
    ],
    [
      "with a node that left, and that no discovery lists",
      cluster("ab", {}, { absent: { c: { ...absent("left"), sources: [] } } }),
      ["ok", "Both nodes are up and see each other"]
    ],
    [
      "with an overloaded node",
      cluster("abc", {}, measured("abc", { troubles: [overloaded("a")] })),
      ["soft", "a is overloaded", "a was busy."]
    ],
    [
      "with three overloaded nodes",
      cluster("abc", {}, measured("abc", { troubles: ["a", "b", "c"].map(overloaded) })),
      ["soft", "3 nodes are overloaded", "a, b and c are overloaded."]
    ],
    [
      "with three nodes whose reports are overdue",
      cluster("abc", {}, measured("", { troubles: ["a", "b", "c"].map(overdue) })),
      ["soft", "3 nodes are not reporting", "a, b and c are not reporting."]
    ],
    [
      "with a silent node whose reports are overdue",
      cluster("abc", { a: { c: "suspect" } }, measured("ab", { troubles: [overdue("c")] })),
      ["soft", "c is silent", "c is silent"]
    ],
    [
      "with an overloaded node and a silent one",
      cluster("abc", { a: { c: "suspect" } }, measured("abc", { troubles: [overloaded("a")] })),
      ["soft", "c is silent", "c is silent", "a was busy."]
    ],
    [
      "with an overloaded node and one that is down",
      cluster("ab", {}, { absent: { c: absent("down") }, ...measured("ab", { troubles: [overloaded("a")] }) }),
      ["bad", "2 of 3 nodes are up; c is down", "c is down", "a was busy."]
    ],
    [
      "with a wrong cookie",
      cluster("ab", {}, { absent: { "10.0.0.3:4370": absent("never") } }),
      ["bad", "2 of 3 nodes are up; 10.0.0.3:4370 cannot join", "10.0.0.3:4370 cannot join"]
    ],
    [
      "split into two halves",
      cluster("abcd", {
        a: { c: blind.unseen, d: blind.unseen },
        b: { c: blind.unseen, d: blind.unseen },
        c: { a: blind.unseen, b: blind.unseen },
        d: { a: blind.unseen, b: blind.unseen }
      }),
      [
        "bad",
        "The cluster is split into groups of 2 and 2 nodes that do not see each other",
        "a and b have no link to c and d"
      ]
    ],
    [
      "with a node that is cut off",
      cluster("abc", { a: { c: "unreachable" }, b: { c: "unreachable" }, c: { a: "unseen", b: "unseen" } }),
      ["bad", "c is cut off from the 2 other nodes", "a and b have no link to c"]
    ],
    [
      "with one pair that does not see each other",
      cluster("abc", { a: { b: "unreachable" }, b: { a: "unreachable" } }),
      ["bad", "a and b do not see each other", "a and b do not see each other"]
    ],
    [
      "in which one node does not see another, but is seen by it",
      cluster("abc", { a: { b: "unseen" } }),
      ["bad", "a does not see b, although that node sees it", "a does not see b, although that node sees it"]
    ],
    [
      "with two nodes that the page can't ask",
      cluster("abc", {}, { views: { a: { differs: {}, error: "refused." }, b: { differs: {}, error: "refused." } } }),
      [
        "soft",
        "3 nodes are up, but it is unknown whether a and b see each other",
        "a and b are not responding to this page's queries"
      ]
    ],
    [
      "in which a node doesn't see one that the page can't ask",
      cluster("abc", { a: { b: "unseen" } }, { views: { b: { differs: {}, error: "refused." } } }),
      ["bad", "a does not see b", "a does not see b", "b is not responding to this page's queries"]
    ],
    ["whose nodes have just begun to disagree", cluster("abc", { a: { b: "unknown" } }), ["none", "Checking 3 nodes"]],
    ["with a new node", cluster("abc", {}, { checking: ["c"] }), ["none", "Checking c"]],
    [
      "with a silent node",
      cluster("abc", { a: { c: "suspect" }, b: { c: "suspect" } }),
      ["soft", "c is silent", "c is silent"]
    ],
    [
      "in which no node answers",
      cluster("", {}, { absent: { a: absent("down"), b: absent("down") } }),
      ["bad", "No nodes are responding", "a is down", "b is down"]
    ]
  ])("%s", (_, known, expected) => assert.deepStrictEqual(verdict(known), expected))

  it("reports more than two silent nodes, and more than four broken pairs, as one problem each", () => {
    const doubts = { c: "suspect", d: "suspect", e: "suspect" } as const
    assert.deepStrictEqual(verdict(cluster("abcde", { a: doubts })).slice(1), [
      "3 of 5 nodes are silent",
      "c, d and e are silent"
    ])
    const all = Object.fromEntries("bcdef".split("").map((name) => [name, "unseen" as const]))
    const known = cluster("abcdefgh", { a: all })
    assert.include(verdict(known), "5 pairs of nodes do not see each other")
    assert.strictEqual(stateOf(known, judge(known), "b"), "not seen by 1")
  })

  it("reports more than two nodes that the page cannot query as one problem", () => {
    const view = { differs: {}, error: "no answer" }
    const known = cluster("abcd", {}, { views: { a: view, b: view, c: view } })
    assert.deepStrictEqual(verdict(known).slice(2), ["a, b and c are not responding to this page's queries"])
  })

  it("accepts any node name, even __proto__", () => {
    const known = cluster("a", {}, { nodes: JSON.parse('{"__proto__": {"startedAt": 1}}') })
    assert.strictEqual(judge(known).names.length, 2)
  })
})

describe("the line below the headline", () => {
  const nodes = { a: node("1.0.0", 1), b: node("2.0.0", 2_000), c: node("2.0.0", 1) }

  it.each<[string, Partial<Update>]>([
    ["All run 1.0.0. Waiting for the nodes to report their activity.", {}],
    [
      "All run 1.0.0. No handlers are failing, and no messages are being dropped.",
      measured("abc", { isFlawless: true })
    ],
    ["All 3 nodes are up and see each other. All run 1.0.0.", measured("abc", { troubles: [overloaded("a")] })],
    ["2 of 3 nodes run 2.0.0, and the last one started 3 seconds ago.", { nodes, ...measured("abc") }],
    ["All run 1.0.0. The figures leave out 2 nodes without a recent report.", measured("a")]
  ])("can be: %s", (expected, update) => assert.strictEqual(summary(cluster("abc", {}, update)), expected))

  it("admits that calls to a silent node, or to one that is down, aren't counted", () => {
    const update = measured("abc", { isFlawless: true, calls: [{ name: "call.price", nodes: 2 }] })
    const expected = "All run 1.0.0. The figures leave out calls that failed because a node didn't respond."
    assert.strictEqual(summary(cluster("abc", { a: { c: "suspect" } }, update)), expected)
    assert.strictEqual(summary(cluster("ab", {}, { ...update, absent: { c: absent("down") } })), expected)
  })
})

describe("figures on the page", () => {
  it("never show a small number as 0", () => {
    assert.deepStrictEqual([0, 0.01, 2.14, 9.96, 14_380.4].map(figure), ["0", "<0.1", "2.1", "10", "14,380"])
    assert.deepStrictEqual([0.0001, 0.004, 0.08].map(percent), ["<0.1%", "0.4%", "8%"])
  })

  it("show a start that lies in the future, by the server's clock, as just now", () => {
    assert.deepStrictEqual(
      [-500, 74_000, 10_800_000].map((each) => duration(each).short),
      ["0 s", "74 s", "3 h"]
    )
  })

  it("stay in a chart for two minutes", () => {
    const known = unknown()
    for (const at of [1_000, 60_000, 122_000]) {
      apply(known, { at, ...measured("", { at, loads: [{ name: "a", latest: 0.5, calls: 0, failed: 0 }] }) })
    }
    assert.deepStrictEqual(
      known.charts.get("a")?.map(({ at }) => at),
      [60_000, 122_000]
    )
    apply(known, { at: 250_000, ...measured("", { at: 250_000 }) })
    assert.strictEqual(known.charts.size, 0)
  })
})

describe("names on the page", () => {
  it("are shortened as far as they stay distinct", () => {
    const labels = (...names: ReadonlyArray<string>) => names.map(labeller(names, new Map([["n@1", { label: "web" }]])))
    assert.deepStrictEqual(labels("a@10.0.0.1", "b@10.0.0.1", "10.0.0.2:4370"), ["a", "b", "10.0.0.2:4370"])
    assert.deepStrictEqual(labels("a@10.0.0.1", "a@10.0.0.2"), ["10.0.0.1", "10.0.0.2"])
    assert.deepStrictEqual(labels("a@x", "b@x", "a@y"), ["a@x", "b@x", "a@y"])
    assert.deepStrictEqual(labels("n@1", "web@x"), ["web", "x"])
  })

  it("are listed up to three, and the rest is counted", () => {
    assert.deepStrictEqual(list(["a", "b", "c", "d", "e"]).at(-1), " and 2 more")
    assert.lengthOf(list(["a", "b", "c", "d"]), 7)
  })

  it("show invisible characters, and those that change the writing direction, as codes", () => {
    assert.strictEqual(plain("a\u202eb\u0000"), "a\\u202eb\\u0000")
  })
})

describe("a long label", () => {
  it("loses a part of its host, and keeps its pid", () => {
    assert.strictEqual(cut("ip-10-0-12-34 (pid 15412)"), "ip-10-0-12…(pid 15412)")
  })
})
