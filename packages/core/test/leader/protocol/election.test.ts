import { describe, expect, it } from "vitest"
import {
  choose,
  misledAfter,
  rankAfterPause,
  rankInPause,
  roleOf,
  type View,
  waitsForPeers
} from "../../../src/leader/protocol/election.ts"
import { participantEntryOf, readEntry } from "../../../src/leader/protocol/jobMetadata.ts"

const now = Date.UTC(2030, 0)
const idle = (name: string, since: number) => ({ name, since: now + since, runs: false })
const running = (name: string, since: number) => ({ ...idle(name, since), runs: true })
const cutOff = (candidate: View["own"]) => ({ ...candidate, isUnreachable: true })

const view = (own: View["own"], others: View["others"], rest: Partial<View> = {}): View => ({
  own,
  others,
  lowRank: undefined,
  minMembers: 1,
  misled: new Set(),
  isSettling: false,
  lacksAnswers: false,
  lacksPeers: false,
  isLockedOut: false,
  ...rest
})

describe("choose", () => {
  it("returns the same candidate on every node: the oldest that runs the job, or else the oldest, and then by name", () => {
    const kinds = [1, 2].flatMap((since) => [idle("", since), running("", since)])
    for (const a of kinds) {
      for (const b of kinds) {
        for (const c of kinds) {
          const all = Object.entries({ a, b, c }).map(([name, each]) => ({ ...each, name }))
          const expected = all
            .map(({ name, runs, since }) => `${Number(!runs)} ${since} ${name}`)
            .toSorted()[0]
            ?.at(-1)
          const chosen = all.map((own) =>
            choose(
              view(
                own,
                all.filter((each) => each !== own)
              )
            )
          )
          expect(chosen).toEqual([expected, expected, expected])
        }
      }
    }
  })

  it("needs minMembers to start the job, but not to keep it", () => {
    expect(choose(view(idle("a", 1), [], { minMembers: 2 }))).toBeUndefined()
    expect(choose(view(idle("a", 1), [idle("b", 2)], { minMembers: 2 }))).toBe("a")
    expect(choose(view(running("a", 1), [], { minMembers: 2 }))).toBe("a")
  })

  it("only applies a low rank between nodes that both run the job", () => {
    const paused = { lowRank: rankAfterPause(now) }
    expect(choose(view(running("a", 1), [running("b", 2)], paused))).toBe("b")
    expect(choose(view(running("a", 1), [idle("b", 2)], paused))).toBe("a")
    expect(choose(view(idle("a", 1), [idle("b", 2)], paused))).toBe("a")
  })

  it("gives this node the turn of a candidate that is idle, unreachable and takes it for the leader", () => {
    const chosen = (other: View["own"], ...misled: Array<string>) =>
      choose(view(idle("a", 3), [other, idle("c", 2)], { misled: new Set(misled) }))
    expect(chosen(cutOff(idle("b", 1)), "b")).toBe("a")
    expect(chosen(cutOff(idle("b", 1)), "c")).toBe("b")
    expect(chosen(cutOff(running("b", 1)), "b")).toBe("b")
    expect(chosen(idle("b", 1), "b")).toBe("b")
  })
})

describe("misledAfter", () => {
  const misled = new Set(["b", "c"])
  const others = [cutOff(idle("b", 2)), idle("c", 3), cutOff(idle("d", 4))]

  it("returns all other candidates of a leader", () => {
    expect([...misledAfter(view(idle("a", 1), others), "leader")]).toEqual(["b", "c", "d"])
  })

  it("keeps them while nobody has taken over", () => {
    expect([...misledAfter(view(idle("a", 5), others, { misled }), "follower")]).toEqual(["b", "c"])
  })

  it("only keeps those that are unreachable once another node leads", () => {
    const taken = view(idle("a", 5), [...others, running("e", 1)], { misled })
    expect([...misledAfter(taken, "follower")]).toEqual(["b"])
  })
})

describe("the ranks of leaders", () => {
  it("put one without a pause first, then those that have continued, and then those that wait, and all fit into an entry", () => {
    const ranks = [now + 1e12, ...[now, now + 1, 1e15].map(rankAfterPause), ...[0, 1, 1e15].map(rankInPause)]
    expect(ranks).toEqual([...new Set(ranks)].toSorted((one, other) => one - other))
    expect(ranks.map((rank) => readEntry(participantEntryOf(rank, true))?.since)).toEqual(ranks)
  })

  it("are those of the previous release during a pause, because its leaders compare them", () => {
    expect([5_000, 1e15].map(rankInPause)).toEqual([9_000_000_005_000, 9_999_999_999_999])
  })
})

describe("roleOf", () => {
  const doubts = [{}, { isSettling: true }, { lacksAnswers: true }, { lacksPeers: true }]

  it.each([
    ["the oldest candidate", idle("a", 1), idle("b", 2), ["leader", "settling", "waiting", "waiting"]],
    ["a younger candidate", idle("a", 2), idle("b", 1), ["follower", "settling", "follower", "follower"]],
    ["a candidate that sees a leader", idle("a", 1), running("b", 2), Array(4).fill("follower")],
    ["the only leader", running("a", 2), idle("b", 1), Array(4).fill("leader")],
    ["the older of two leaders", running("a", 1), running("b", 2), Array(4).fill("leader")],
    ["the younger of two leaders", running("a", 2), running("b", 1), Array(4).fill("follower")]
  ])("gives %s its role with each kind of doubt", (_, own, other, roles) => {
    expect(doubts.map((doubt) => roleOf(view(own, [other, idle("c", 3)], doubt)))).toEqual(roles)
  })

  it("keeps a node that is locked out from starting the job, but not from continuing it", () => {
    const roles = [idle("a", 1), running("a", 1)].map((own) => roleOf(view(own, [], { isLockedOut: true })))
    expect(roles).toEqual(["follower", "leader"])
  })
})

describe("waitsForPeers", () => {
  it("is only true for a node that lacks peers and would lead", () => {
    const waits = (since: number, lacksPeers: boolean) =>
      waitsForPeers(view(idle("a", since), [idle("b", 2)], { lacksPeers }))
    expect([waits(1, true), waits(1, false), waits(3, true)]).toEqual([true, false, false])
  })
})
