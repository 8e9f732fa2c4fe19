import { describe, expect, it } from "vitest"
import type { Verdict } from "../../../src/protocol/wire/linkFrames.ts"
import { peer } from "./bench.ts"
import { withWitnesses } from "./witnessing.ts"

/** What the other members do while `x@host` is silent. */
interface Others {
  /** Their answer to each CHECK, if any. */
  readonly answer?: { readonly verdict: Verdict; readonly ageMs: number }
  /** Whether one of them asks about `x@host` too. */
  readonly asks?: boolean
  /** The intervals between the heartbeats of the first two, in steps of 250 ms. More than 5 steps count as a late answer. */
  readonly gaps?: readonly [number, number]
  readonly areSilent?: boolean
}

const vouching: Others = { answer: { verdict: "heard", ageMs: 0 }, asks: true }
const late: Others = { gaps: [7, 9] }

/** A node with the member `x@host` and three others. */
const setUp = () => {
  const { link, node, witnesses } = withWitnesses(3)
  const ask = (): void => node.frame(witnesses[2]!, { _tag: "Check", nonce: 1, instance: peer("x@host").instance })
  let steps = 0
  /** Lets time pass. Returns the events about `x@host`, and the numbers of its dials and of the queries about it. */
  const pass = (ms: number, { answer, areSilent, asks, gaps }: Others = {}, isHeard = false) => {
    let queries = 0
    for (let passed = 0; passed < ms; passed += 250) {
      node.pass(250)
      steps++
      if (isHeard) node.heartbeat(link)
      if (areSilent === true) continue
      if (asks === true) ask()
      for (const [index, each] of witnesses.entries()) {
        for (const frame of node.sent(each)) {
          if (frame._tag !== "Check") continue
          queries++
          if (answer !== undefined) node.frame(each, { _tag: "Vouch", nonce: frame.nonce, ...answer })
        }
        if (steps % (gaps?.[index] ?? 1) === 0) node.heartbeat(each)
      }
    }
    const events = node.events().flatMap((event) => (event.endsWith(" x@host") ? event.split(" ")[0] : []))
    return { events, dials: node.take("Dial").filter(({ name }) => name === "x@host").length, queries }
  }
  const answerLate = (): void => {
    pass(2_000)
    node.heartbeat(link)
  }
  return { node, link, witnesses, ask, pass, answerLate }
}

const kept = { events: ["Suspected"], dials: 0 }
const givenUp = { events: ["Suspected", "Unreachable"] }
const down = { events: ["Suspected", "Down(timeout)"] }

describe("a silent member whose line is full", () => {
  it("keeps its link without a dial, and recovers on it", () => {
    const { answerLate, pass } = setUp()
    answerLate()
    expect(pass(30_000, vouching)).toMatchObject(kept)
    expect(pass(250, {}, true).events).toEqual(["Recovered"])
  })

  it.for([0, 1])("counts as having answered late only after more than the time of a probe (%i ms more)", (more) => {
    const { link, node, pass, witnesses } = setUp()
    node.passHearing(node.state.times.probeWatchedAfter + more, ...witnesses)
    node.heartbeat(link)
    expect(pass(30_000, vouching)).toMatchObject(more > 0 ? kept : givenUp)
  })

  it("counts as having answered late if its byte arrives after another node has asked about it", () => {
    const { ask, link, node, pass } = setUp()
    pass(250)
    ask()
    node.heartbeat(link)
    expect(pass(30_000, vouching)).toMatchObject(kept)
  })

  it("becomes unreachable after at most 11 times downAfter", () => {
    const { answerLate, pass } = setUp()
    answerLate()
    expect(pass(59_000, vouching)).toMatchObject(kept)
    expect(pass(7_000, vouching).events).toEqual(["Unreachable"])
  })

  it("is dialled when the witnesses stop hearing it, and is down one downAfter after they last did", () => {
    const { answerLate, pass } = setUp()
    answerLate()
    pass(20_000, vouching)
    expect(pass(4_500, { asks: true })).toMatchObject({ events: [], dials: 1 })
    expect(pass(1_500, { asks: true }).events).toEqual(["Down(timeout)"])
  })

  it("gains no time from a witness's answer that was delayed on its way", () => {
    const { answerLate, node, pass, witnesses } = setUp()
    answerLate()
    pass(2_750, { asks: true })
    node.pass(250)
    const check = node.sent(witnesses[0]!).find((frame) => frame._tag === "Check")!
    pass(2_500, { asks: true })
    node.frame(witnesses[0]!, { _tag: "Vouch", nonce: check.nonce, verdict: "heard", ageMs: 2_900 })
    expect(pass(750, { asks: true }).events).toEqual(["Down(timeout)"])
  })

  it("is unreachable as usual if its link is lost", () => {
    const { answerLate, link, node, pass } = setUp()
    answerLate()
    node.close(link)
    expect(pass(6_250, vouching)).toMatchObject(givenUp)
  })

  it("keeps its link although it reports that it receives nothing", () => {
    const { answerLate, link, node } = setUp()
    answerLate()
    node.heartbeat(link, 7_000)
    node.heartbeat(link, 8_000)
    expect(node.take("Close")).toEqual([])
  })
})

describe("a silent member without signs of a full line", () => {
  it("is dialled after suspectAfter if it has never answered late, as when a firewall forgets its connections", () => {
    const { pass } = setUp()
    expect(pass(3_000, vouching).dials).toBe(1)
    expect(pass(3_000, vouching).events).toEqual(["Unreachable"])
  })

  it("is unreachable after downAfter if no other node asks about it", () => {
    const { answerLate, pass } = setUp()
    answerLate()
    expect(pass(6_000, { ...vouching, asks: false })).toMatchObject(givenUp)
  })

  it("is unreachable after downAfter if its late answer was long ago", () => {
    const { answerLate, pass } = setUp()
    answerLate()
    pass(60_000, {}, true)
    expect(pass(6_000, vouching)).toMatchObject(givenUp)
  })
})

describe("a node whose own line is full", () => {
  it("keeps a silent link without a dial, and queries witnesses only once in each downAfter", () => {
    expect(setUp().pass(30_000, late)).toEqual({ ...kept, queries: 3 * 5 })
  })

  it("declares a silent member down after at most 11 times downAfter", () => {
    const { pass } = setUp()
    expect(pass(59_000, late)).toMatchObject(kept)
    expect(pass(7_000, late).events).toEqual(["Down(timeout)"])
  })

  it("declares a silent member down after downAfter if another node asks about it too", () => {
    const { pass } = setUp()
    pass(2_750, late)
    expect(pass(3_250, { ...late, asks: true })).toMatchObject(down)
  })

  it("declares the member down if a witness has found it closed", () => {
    const { pass } = setUp()
    pass(10_000, late)
    expect(pass(9_000, { ...late, answer: { verdict: "closed", ageMs: 0 } }).events).toEqual(["Down(timeout)"])
  })

  it("dials the member when it hears nobody any more", () => {
    const { pass } = setUp()
    pass(10_000, late)
    expect(pass(4_250, { areSilent: true }).dials).toBe(1)
  })

  it("dials a silent member once it has heard nobody for suspectAfter, even if the others are back", () => {
    const { pass } = setUp()
    pass(10_000, late)
    pass(3_000, { areSilent: true })
    expect(pass(1_250).dials).toBe(1)
  })

  it("dials the member when the late answers have stopped", () => {
    const { pass } = setUp()
    pass(10_000, late)
    expect(pass(16_000).dials).toBe(0)
    expect(pass(4_000).dials).toBe(1)
  })

  it.each([
    ["a single member", [7, 1]],
    ["members that always answer together", [7, 7]]
  ] as const)("is not assumed from the late answers of %s", (_, gaps) => {
    const { pass } = setUp()
    pass(10_000, { gaps }, true)
    expect(pass(6_000, { gaps })).toMatchObject(down)
  })
})
