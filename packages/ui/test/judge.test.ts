import { assert, describe, it } from "@effect/vitest"
import { judge, stateOf } from "../page/judge.ts"
import { apply, type Known, unknown } from "../page/known.ts"
import { list, plain, shortener } from "../page/words.ts"
import type { Absent, Difference, Node, Update } from "../src/internal/update.ts"

const node = (version = "1.0.0", startedAt = 1_000): Node => ({
  instance: "00",
  startedAt,
  addresses: ["tls://10.0.0.1:4370"],
  metadata: {},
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
  apply(known, { reset: true, at: 5_000, cluster: "orders", nodes, views })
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

const textOf = (parts: ReturnType<typeof judge>["verdict"]): string =>
  parts.map((part) => (typeof part === "string" ? part : part.name)).join("")

const verdict = (known: Known) => {
  const judged = judge(known)
  return [judged.level, textOf(judged.verdict), ...judged.problems.map(({ what }) => textOf(what))]
}

const blind = { unseen: "unseen" } as const

describe("the verdict on a cluster", () => {
  it.each<[string, Known, ReadonlyArray<string>]>([
    ["empty", unknown(), ["none", "No nodes have been found yet"]],
    ["of one node", cluster("a"), ["ok", "Only one node is up"]],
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

  it("lists the running versions, with that of the latest start first", () => {
    const nodes = { a: node("1.0.0", 1), b: node("2.0.0", 2), c: node("1.0.0", 1) }
    const { newest, versions } = judge(cluster("abc", {}, { nodes }))
    assert.deepStrictEqual([newest, versions], ["2.0.0", "1 of 3 nodes run 2.0.0, 2 of 3 nodes run 1.0.0."])
  })

  it("accepts any node name, even __proto__", () => {
    const known = cluster("a", {}, { nodes: JSON.parse('{"__proto__": {"startedAt": 1}}') })
    assert.strictEqual(judge(known).names.length, 2)
  })
})

describe("names on the page", () => {
  it("are shortened as far as they stay distinct", () => {
    assert.strictEqual(shortener(["a@10.0.0.1", "b@10.0.0.1"])("a@10.0.0.1"), "a")
    assert.strictEqual(shortener(["a@10.0.0.1", "a@10.0.0.2"])("a@10.0.0.1"), "10.0.0.1")
    assert.strictEqual(shortener(["a@x", "b@x", "a@y"])("a@x"), "a@x")
  })

  it("are listed up to three, and the rest is counted", () => {
    assert.deepStrictEqual(list(["a", "b", "c", "d", "e"]).at(-1), " and 2 more")
    assert.lengthOf(list(["a", "b", "c", "d"]), 7)
  })

  it("show invisible characters, and those that change the writing direction, as codes", () => {
    assert.strictEqual(plain("a\u202eb\u0000"), "a\\u202eb\\u0000")
  })
})
