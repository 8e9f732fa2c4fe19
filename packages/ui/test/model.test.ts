import { assert, describe, it } from "@effect/vitest"
import { seeds } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import * as Random from "effect/Random"
import * as TestClock from "effect/testing/TestClock"
import { judge } from "../page/judge.ts"
import type { Known } from "../page/known.ts"
import { textOf } from "../page/words.ts"
import type { Kind } from "../src/internal/update.ts"
import { candidates, type Fault, hosts, simulate } from "./simulation.ts"

const ofNodes = ["killed", "stopped", "frozen", "isolated"] as const
const ofServer = ["cut", "paused", "closed"] as const

/** The milliseconds for which a fault can have effects after it has ended, mostly because dials back off. */
const aftermath = 35_000

/** The milliseconds within which the page has to withdraw the all-clear. A silence takes 3 seconds to show. */
const noticeTime = { exit: 500, silence: 4_500 }

const hostOf = (name: string) => name.replace(/^node@|:\d+$/g, "")

const verdictOf = (known: Known) => textOf(judge(known).verdict, hostOf)

/** Returns the statements on the page that no fault justifies. */
const falsehoods = (known: Known, faults: ReadonlyArray<Fault>): ReadonlyArray<string> => {
  const had = (at: number, kinds: ReadonlyArray<Fault["kind"]>, name?: string) =>
    faults.some(
      ({ from, host, kind, to }) =>
        kinds.includes(kind) && (name === undefined || host === hostOf(name)) && from <= at && at <= to + aftermath
    )
  // The page can only take a node's word for the death of another if it can't see that one itself.
  const looksDead = (at: number, name: string) =>
    had(at, ["killed", "frozen"], name) ||
    (had(at, ["isolated"]) && (had(at, ["hidden", "stopped"], name) || had(at, ofServer)))
  const isTrue = (kind: Kind, at: number, name: string): boolean => {
    if (kind === "down") return looksDead(at, name)
    if (kind === "left") return had(at, ["stopped"], name)
    if (kind === "restarted") return had(at, ["killed", "stopped"], name)
    if (kind === "up") return had(at, ["stopped"], name) || looksDead(at, name)
    if (kind === "lost" || kind === "regained") return had(at, ofServer) || had(at, [...ofNodes, "hidden"], name)
    if (kind === "leader") return candidates.includes(hostOf(name)) && (at < 20_000 || had(at, ofNodes))
    if (kind === "updated" || kind === "name_conflict") return false
    return had(at, ofNodes, name) || had(at, ["isolated"])
  }
  const { at } = known
  const { level, problems } = judge(known)
  const isJustified = ({ absent, key, nodes: [name = ""] }: (typeof problems)[number]): boolean => {
    if (absent?.was === "down") return looksDead(at, name) || had(at, ["stopped"], name)
    if (absent !== undefined) return had(at, ofNodes, name)
    if (/^(split|pair|leaders)/.test(key)) return had(at, ["isolated"])
    if (key.startsWith("job")) return candidates.every((host) => had(at, ofNodes, host)) || had(at, ["isolated"])
    if (key.startsWith("silent ")) return had(at, [...ofNodes, "hidden"], name) || had(at, ["isolated", "cut"])
    return had(at, [...ofNodes, "hidden", "cut"])
  }
  const unnoticed = faults.filter(({ from, host, kind, to }) => {
    // It is no problem that a node has left, as long as the page doesn't count it.
    if (kind === "stopped" && !known.nodes.has(`node@${host}`)) return false
    // Behind a cut, an exit is a silence too.
    const isHeard = !faults.some((each) => each.kind === "cut" && each.from <= from && from <= each.to)
    const isExit = (kind === "killed" || kind === "stopped") && isHeard
    return at < to && at - from > (isExit ? noticeTime.exit : noticeTime.silence)
  })
  const unmarked = faults.filter(({ from, kind, to }) => {
    const isGap = kind === "closed" || (kind === "paused" && to - from > noticeTime.silence)
    return isGap && at > to + noticeTime.exit && !known.gaps.some((gap) => gap.from <= from && to <= gap.to)
  })
  return [
    ...unmarked.map(({ from }) => `no gap at ${from}`),
    ...known.happened.flatMap(({ at: then, kind, nodes }) =>
      nodes.filter((name) => !isTrue(kind, then, name)).map((name) => `event: ${name} ${kind} at ${then}`)
    ),
    ...known.gaps.filter(({ to }) => !had(to, ["paused", "closed"])).map(({ to }) => `gap until ${to}`),
    ...problems.filter((each) => !isJustified(each)).map(({ what }) => `problem: ${textOf(what, hostOf)}`),
    ...(level === "ok" ? unnoticed.map(({ host, kind }) => `all-clear while ${host} is ${kind}`) : [])
  ]
}

/** Starts a simulation in which every state of the page is checked, and waits for the first all-clear. */
const checked = Effect.fnUntraced(function* (seed: number) {
  const wrong = new Map<string, number>()
  const verdicts: Array<string> = []
  const simulation = yield* simulate(seed, (known, faults) => {
    for (const each of falsehoods(known, faults)) if (!wrong.has(each)) wrong.set(each, known.at)
    if (verdicts.at(-1) !== verdictOf(known)) verdicts.push(verdictOf(known))
  })
  const { faults, known, wait } = simulation
  const untilClear = Effect.gen(function* () {
    for (let seconds = 0; seconds < 120; seconds++) {
      yield* wait(1_000)
      if (judge(known).level === "ok" && known.nodes.size === hosts.length) break
    }
    const story = JSON.stringify({ faults, wrong: [...wrong], verdict: verdictOf(known) })
    assert.deepStrictEqual([verdictOf(known), ...wrong.keys()], ["All 4 nodes are up and see each other"], story)
  })
  yield* untilClear
  verdicts.splice(0, verdicts.length - 1)
  const events = () => known.happened.flatMap(({ kind, nodes }) => nodes.map((name) => `${hostOf(name)} ${kind}`))
  return { ...simulation, events, untilClear, verdicts }
})

describe("the model of the page, against a simulated cluster", { timeout: 120_000 }, () => {
  it.effect.each(seeds(6, 100))("only states what is true, and returns to the all-clear, with seed %i", (seed) =>
    Effect.gen(function* () {
      const { begin, untilClear, wait } = yield* checked(seed)
      const repairs = new Map<string, Effect.Effect<void, unknown>>()
      for (let step = 0; step < 10; step++) {
        const host = yield* Random.choice([...hosts, "page", "page"])
        const repair = repairs.get(host)
        if (repairs.delete(host)) yield* repair!
        else {
          const kinds: ReadonlyArray<Fault["kind"]> = host === "page" ? ofServer : [...ofNodes, "hidden"]
          repairs.set(host, yield* begin(yield* Random.choice(kinds), host))
        }
        yield* wait(yield* Random.choice([300, 2_500, 5_000, 8_000, 20_000]))
      }
      yield* Effect.all(repairs.values())
      yield* untilClear
    }).pipe(Random.withSeed(seed))
  )

  it.effect("calls a frozen leader silent and then down, and keeps its start", () =>
    Effect.gen(function* () {
      const { begin, known, untilClear, verdicts, wait } = yield* checked(0)
      const resume = yield* begin("frozen", "a")
      yield* wait(20_000)
      assert.deepStrictEqual(verdicts.slice(1), ["a is silent", "3 of 4 nodes are up; a is down"])
      yield* resume
      yield* untilClear
      assert.include(known.starts[0]?.nodes, "node@a")
    })
  )

  it.effect.each(["paused", "closed"] as const)(
    "marks the time for which its server was %s, and keeps the events",
    (kind) =>
      Effect.gen(function* () {
        const { begin, events, known, untilClear, wait } = yield* checked(0)
        yield* yield* begin("killed", "d")
        yield* untilClear
        const before = events()
        assert.include(before, "d restarted")
        const resume = yield* begin(kind)
        yield* wait(20_000)
        yield* resume
        yield* untilClear
        assert.deepStrictEqual([events(), known.gaps.length], [before, 1])
      })
  )

  it.effect("gives no all-clear to a page that reconnects before its server has noticed a pause", () =>
    Effect.gen(function* () {
      const { begin, known, reconnect, wait } = yield* checked(0)
      yield* begin("paused")
      yield* wait(20_000)
      reconnect()
      assert.strictEqual(verdictOf(known), "Checking 4 nodes")
    })
  )

  it.effect("doesn't believe a resumed node about one that has left while the page wasn't watching", () =>
    Effect.gen(function* () {
      const { begin, events, untilClear, wait } = yield* checked(0)
      const thaw = yield* begin("frozen", "c")
      yield* wait(8_000)
      const reopen = yield* begin("closed")
      const restart = yield* begin("stopped", "b")
      yield* wait(20_000)
      yield* reopen
      yield* wait(20_000)
      yield* thaw
      yield* wait(10_000)
      yield* restart
      yield* untilClear
      assert.include(events(), "b left")
    })
  )

  it.effect("doesn't date a crash back to when a node that was cut off dropped the victim", () =>
    Effect.gen(function* () {
      const { begin, events, untilClear, wait } = yield* checked(0)
      const heal = yield* begin("isolated", "c")
      yield* wait(10_000)
      const restart = yield* begin("killed", "d")
      yield* wait(5_000)
      yield* Effect.all([heal, restart])
      yield* untilClear
      assert.includeMembers(events(), ["d dropped", "d down"])
    })
  )

  it.effect("still knows the nodes and the job if all nodes have died while it wasn't watching", () =>
    Effect.gen(function* () {
      const { begin, known, wait } = yield* checked(0)
      const reopen = yield* begin("closed")
      for (const host of hosts) yield* begin("killed", host)
      yield* TestClock.adjust("1 hour")
      yield* reopen
      yield* wait(5_000)
      assert.deepStrictEqual(
        judge(known).problems.map(({ headline, what }) => textOf(headline ?? what, hostOf)),
        [...hosts.map((host) => `${host} is down`), "The job digest has no leader"]
      )
    })
  )

  it.effect("shows the nodes and the leader as unknown while its server is cut off", () =>
    Effect.gen(function* () {
      const { begin, known, untilClear, wait } = yield* checked(0)
      const heal = yield* begin("cut")
      yield* wait(30_000)
      assert.strictEqual(verdictOf(known), "This page can't reach any node")
      assert.deepStrictEqual(known.jobs.get("digest"), { leaders: [], candidates: [], unknown: ["node@a", "node@b"] })
      yield* heal
      yield* untilClear
    })
  )
})
