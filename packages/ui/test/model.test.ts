import { assert, describe, it } from "@effect/vitest"
import { seeds } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import * as Random from "effect/Random"
import * as TestClock from "effect/testing/TestClock"
import { judge } from "../page/judge.ts"
import type { Known } from "../page/known.ts"
import { textOf } from "../page/words.ts"
import type { Kind } from "../src/internal/update.ts"
import { type Fault, hosts, plain, type Setup, simulate } from "./simulation.ts"

const ofNodes = ["killed", "stopped", "frozen", "isolated"] as const
const ofServer = ["cut", "paused", "closed", "unopened"] as const

/** The milliseconds for which a fault can have effects after it has ended, mostly because dials back off. */
const aftermath = 35_000

/** The milliseconds within which the page has to withdraw the all-clear. A silence takes 3 seconds to show. */
const noticeTime = { exit: 500, silence: 4_500 }

const hostOf = (name: string) => name.replace(/^node[^@]*@|:\d+$/g, "")

const verdictOf = (known: Known) => textOf(judge(known).verdict, hostOf)

/** Returns the statements on the page that no fault justifies. */
const falsehoods = (
  known: Known,
  faults: ReadonlyArray<Fault>,
  { candidates, discovery, names }: Setup
): ReadonlyArray<string> => {
  const had = (at: number, kinds: ReadonlyArray<Fault["kind"]>, name?: string) =>
    faults.some(
      ({ from, host, kind, to }) =>
        kinds.includes(kind) && (name === undefined || host === hostOf(name)) && from <= at && at <= to + aftermath
    )
  // The page can only take a node's word for the death of another if it can't see that one itself.
  const looksDead = (at: number, name: string) =>
    had(at, ["killed", "frozen"], name) ||
    (names === "generated" && faults.some(({ kind, node }) => kind === "killed" && node === name)) ||
    (had(at, ["isolated"]) && (had(at, ["hidden", "stopped"], name) || had(at, ofServer)))
  const isTrue = (kind: Kind, at: number, name: string): boolean => {
    if (kind === "down") return looksDead(at, name)
    if (kind === "left") return had(at, ["stopped"], name)
    // The page may only hear of a restart once its server is back.
    const wasUnseen =
      had(at, ofServer) &&
      faults.some((each) => each.host === hostOf(name) && ["killed", "stopped"].includes(each.kind))
    if (kind === "restarted") return had(at, ["killed", "stopped"], name) || wasUnseen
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
    // A page that is cut off can't learn that a node has come back.
    const hasExited = (host: string) =>
      faults.some((each) => each.host === host && ["killed", "stopped"].includes(each.kind))
    if (
      had(at, ["cut"]) &&
      (absent?.was === "left" ? hasExited(hostOf(name)) : key.startsWith("job") && candidates.every(hasExited))
    )
      return true
    if (absent !== undefined) return had(at, ofNodes, name)
    // A node that resumes takes a few seconds to notice that another one has gone meanwhile.
    const areTwoAway = hosts.filter((host) => had(at, ofNodes, host)).length > 1
    if (key.startsWith("pair") && had(at, ["frozen"]) && areTwoAway) return true
    if (/^(split|pair|leaders)/.test(key)) return had(at, ["isolated"])
    if (key.startsWith("job")) return candidates.every((host) => had(at, ofNodes, host)) || had(at, ["isolated"])
    if (key.startsWith("silent ")) return had(at, [...ofNodes, "hidden"], name) || had(at, ["isolated", "cut"])
    return had(at, [...ofNodes, "hidden", "cut"])
  }
  // What has happened before the page was opened is only known to the nodes that have been running ever since.
  const isKnowable = (time: number) =>
    !faults.some(({ kind, to }) => kind === "unopened" && to >= time) ||
    hosts.some((host) => !faults.some((each) => each.host === host && each.to + aftermath >= time))
  const exits = candidates.map((host) =>
    faults.findLast((each) => each.host === host && ["killed", "stopped"].includes(each.kind) && at < each.to)
  )
  const lostAt = Math.max(...exits.map((exit) => exit?.from ?? Infinity))
  // A deploy may have removed the job on purpose, if it has replaced all nodes.
  const hasOldNode = hosts.some((host) => !faults.some((each) => each.host === host && each.to >= lostAt))
  const isJobLost = at - lostAt > noticeTime.silence && hasOldNode && isKnowable(lostAt)
  const unnoticed = faults.filter(({ from, kind, node = "", to }) => {
    // Unless discovery still lists a crashed node, one that was away at the time and has returned passes for its replacement.
    const isReplaced =
      discovery === "registry" &&
      faults.some((each) => each.host !== "page" && each.from < from && each.to + aftermath > from && each.to <= at)
    if (kind === "killed" && (isReplaced || !isKnowable(from))) return false
    // It is no problem that a node has left, as long as the page doesn't count it.
    if (kind === "stopped" && !known.nodes.has(node)) return false
    // Behind a cut, an exit is a silence too.
    const isHeard = !faults.some((each) => each.kind === "cut" && each.from <= from && from <= each.to)
    const isExit = (kind === "killed" || kind === "stopped") && isHeard
    return at < to && at - from > (isExit ? noticeTime.exit : noticeTime.silence)
  })
  const unmarked = faults.filter(({ from, kind, to }) => {
    const isGap = kind === "closed" || (kind === "paused" && to - from > noticeTime.silence)
    // The simulated network tells even a paused host that a link has closed, which interrupts its pause.
    const hasWoken = faults.some(
      (each) => ["killed", "stopped"].includes(each.kind) && each.to > from && each.from < to
    )
    const isMarked = (kind === "paused" && hasWoken) || known.gaps.some((gap) => gap.from <= from && to <= gap.to)
    const isOfThisServer = !faults.some((each) => each.kind === "unopened" && each.from >= to)
    return isGap && isOfThisServer && at > to + noticeTime.exit && !isMarked
  })
  return [
    ...unmarked.map(({ from }) => `no gap at ${from}`),
    ...known.happened.flatMap(({ at: then, kind, nodes }) =>
      nodes.filter((name) => !isTrue(kind, then, name)).map((name) => `event: ${name} ${kind} at ${then}`)
    ),
    ...known.gaps.filter(({ to }) => !had(to, ["paused", "closed"])).map(({ to }) => `gap until ${to}`),
    ...problems.filter((each) => !isJustified(each)).map(({ what }) => `problem: ${textOf(what, hostOf)}`),
    ...(level === "ok" && isJobLost ? ["all-clear while nobody runs the job"] : []),
    ...(level === "ok" ? unnoticed.map(({ host, kind }) => `all-clear while ${host} is ${kind}`) : [])
  ]
}

/** Starts a simulation in which every state of the page is checked, and waits for the first all-clear. */
const checked = Effect.fnUntraced(function* (seed: number, setup = plain) {
  const wrong = new Map<string, number>()
  const verdicts: Array<string> = []
  const simulation = yield* simulate(seed, setup, (known, faults) => {
    for (const each of falsehoods(known, faults, setup)) if (!wrong.has(each)) wrong.set(each, known.at)
    if (verdicts.at(-1) !== verdictOf(known)) verdicts.push(verdictOf(known))
  })
  const { faults, known, wait } = simulation
  const untilClear = Effect.gen(function* () {
    for (let seconds = 0; seconds < 120; seconds++) {
      yield* wait(1_000)
      if (judge(known).level === "ok" && known.nodes.size === hosts.length) break
    }
    const story = JSON.stringify({ setup, faults, wrong: [...wrong], verdict: verdictOf(known) })
    assert.deepStrictEqual([verdictOf(known), ...wrong.keys()], ["All 4 nodes are up and see each other"], story)
  })
  yield* untilClear
  verdicts.splice(0, verdicts.length - 1)
  const events = () => known.happened.flatMap(({ kind, nodes }) => nodes.map((name) => `${hostOf(name)} ${kind}`))
  return { ...simulation, events, untilClear, verdicts }
})

describe("the model of the page, against a simulated cluster", { timeout: 120_000 }, () => {
  it.effect.each(seeds("1,3,5,12,18,34", 100))(
    "only states what is true, and returns to the all-clear, with seed %i",
    (seed) =>
      Effect.gen(function* () {
        const { begin, untilClear, wait } = yield* checked(seed, {
          names: seed % 2 === 0 ? "fixed" : "generated",
          discovery: seed % 4 < 2 ? "registry" : "list",
          candidates: yield* Random.choice([["a"], ["a", "b"]])
        })
        const repairs = new Map<string, Effect.Effect<void, unknown>>()
        // The nodes of a real cluster differ in age, and an operator often only opens the page once something has happened.
        if (yield* Random.nextBoolean) {
          const open = yield* begin("unopened")
          yield* wait(65_000)
          yield* yield* begin("stopped", "d")
          const host = yield* Random.choice(["a", "a", "b"])
          yield* wait(65_000)
          repairs.set(host, yield* begin(yield* Random.choice(["killed", "stopped"] as const), host))
          yield* wait(yield* Random.choice([300, 25_000, 65_000]))
          yield* open
          yield* wait(10_000)
        }
        for (let step = 0; step < 10; step++) {
          const host = yield* Random.choice([...hosts, "page", "page"])
          const repair = repairs.get(host)
          if (repairs.delete(host)) yield* repair!
          else {
            const kinds: ReadonlyArray<Fault["kind"]> = host === "page" ? ofServer : [...ofNodes, "hidden"]
            repairs.set(host, yield* begin(yield* Random.choice(kinds), host))
          }
          yield* wait(yield* Random.choice([300, 2_500, 5_000, 8_000, 25_000, 65_000]))
        }
        yield* Effect.all(repairs.values())
        yield* untilClear
      }).pipe(Random.withSeed(seed))
  )

  const defaults: Setup = { names: "generated", discovery: "registry", candidates: ["a"] }

  it.effect("keeps the job of a node with a generated name that has stopped beside a younger one", () =>
    Effect.gen(function* () {
      const { begin, known, untilClear, wait } = yield* checked(0, defaults)
      yield* wait(60_000)
      yield* yield* begin("stopped", "b")
      yield* wait(90_000)
      const open = yield* begin("unopened")
      const restart = yield* begin("stopped", "a")
      yield* open
      yield* wait(65_000)
      assert.strictEqual(verdictOf(known), "The job digest has no candidate")
      assert.strictEqual(judge(known).level, "soft")
      yield* restart
      yield* untilClear
    })
  )

  it.effect("shows a crash from before it was opened for ten minutes, even if another node has restarted since", () =>
    Effect.gen(function* () {
      const { begin, known, wait } = yield* checked(0, defaults)
      const open = yield* begin("unopened")
      yield* begin("killed", "d")
      yield* wait(25_000)
      yield* yield* begin("stopped", "c")
      yield* wait(540_000)
      yield* open
      yield* wait(20_000)
      assert.strictEqual(verdictOf(known), "3 of 4 nodes are up; d is down")
      yield* wait(20_000)
      assert.strictEqual(verdictOf(known), "All 3 nodes are up and see each other")
    })
  )

  it.effect.each(["closed", "unopened"] as const)(
    "lists the crash of a node that was replaced while it was %s",
    (kind) =>
      Effect.gen(function* () {
        const { begin, events, known, untilClear, wait } = yield* checked(0, defaults)
        const open = yield* begin(kind)
        const replace = yield* begin("killed", "d")
        yield* wait(25_000)
        yield* replace
        yield* wait(300_000)
        yield* open
        yield* untilClear
        assert.deepStrictEqual(
          events().filter((event) => event.endsWith("down")),
          ["d down"]
        )
        const [name = ""] = known.happened.find((event) => event.kind === "down")?.nodes ?? []
        assert.strictEqual(known.processes.get(name)?.pid, kind === "closed" ? process.pid : undefined)
      })
  )

  it.effect.each(["list", "registry"] as const)("keeps saying that all nodes have left, with a %s", (discovery) =>
    Effect.gen(function* () {
      const { begin, known, wait } = yield* checked(0, { ...defaults, discovery })
      for (const host of hosts) yield* begin("stopped", host)
      yield* wait(120_000)
      assert.deepStrictEqual([verdictOf(known), judge(known).level], ["All nodes have left", "bad"])
    })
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
