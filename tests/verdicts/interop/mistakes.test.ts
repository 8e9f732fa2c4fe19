/**
 * A node that has evidence of a mistake in its set-up names the cause, as does the doctor, and a healthy set-up gets no
 * warning. All rows run at once with the default timers. Each has one transport, or both at the full size.
 */
import { isFull } from "@gc/harness/size"
import { whileRunning } from "@gc/harness/whileRunning"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as References from "effect/References"
import * as Scope from "effect/Scope"
import * as Semaphore from "effect/Semaphore"
import { setTimeout as sleep } from "node:timers/promises"
import { afterAll, beforeAll, describe, expect, vi } from "vitest"
import { discoveries, type Servers, startServers, transports } from "./support/deployment.ts"
import { type Expected, rowsOf, type SetUp } from "./support/mistakes.ts"
import { type Kind, makeSite, type Site, type Started } from "./support/site.ts"
import * as Tools from "./support/tools.ts"
import { until } from "./support/until.ts"

vi.setConfig({ maxConcurrency: 1_000, testTimeout: 600_000 })

const scope = Scope.makeUnsafe()
let servers: Servers

beforeAll(async () => {
  servers = await Effect.runPromise(Scope.provide(startServers, scope))
})
afterAll(() => Effect.runPromise(Scope.close(scope, Exit.void)))

/** How long a node has to stay quiet. The latest warning that could be false is due after 30 s and one lookup. */
const quietTime = "37 seconds"

/** A crash may be logged, but not as a mistake in the set-up. */
const aboutCrash = / is down|is suspected|is unreachable/

const warningsOf = (nodes: ReadonlyArray<Started>) => nodes.flatMap(({ warnings }) => warnings)

const lackingMembers = ({ nodes }: Site) =>
  Effect.filter(nodes, ({ members }) => Effect.map(members, (count) => count < nodes.length))

const expectWarning = Effect.fnUntraced(function* (site: Site, cause: RegExp) {
  const namesCause = (text: string) => cause.test(text)
  const warned = Effect.map(lackingMembers(site), (all) => all.filter(({ warnings }) => warnings.some(namesCause)))
  yield* until(
    "the log of a node that lacks a member names the cause",
    () => Effect.map(warned, ({ length }) => length > 0),
    () => warningsOf(site.nodes)
  )
  const { settings } = (yield* warned).at(-1)!
  // A running node only reports a failure once it has lasted.
  let said: ReadonlyArray<string> = []
  for (let tries = 0; tries < 4 && !said.some(namesCause); tries++)
    said = yield* Effect.delay(
      Effect.andThen(gate.withPermit(awaitCalm), Tools.doctor(settings)),
      Math.min(tries, 1) * 4_000
    )
  expect(said.join("\n"), "the doctor").toMatch(cause)
})

const expectQuiet = Effect.fnUntraced(function* ({ nodes }: Site) {
  yield* Effect.sleep(quietTime)
  expect(
    warningsOf(nodes).filter((text) => !aboutCrash.test(text)),
    "false warnings"
  ).toEqual([])
})

const expectComparison = Effect.fnUntraced(function* (site: Site) {
  yield* expectQuiet(site)
  expect(yield* lackingMembers(site), "nodes that lack a member").toHaveLength(site.nodes.length)
  const comparedBy = ({ settings }: Started) =>
    Effect.map(Tools.findings(settings), (all) =>
      all.filter(({ step }) => step === "compare").map(({ detail }) => detail)
    )
  const [first, last] = [site.nodes.find(isOnFirst)!, site.nodes.find(isOnLast)!]
  const values = yield* comparedBy(last)
  expect(values.join(), "the doctor").toContain(site.cluster)
  if (site.discovery === "static") return
  // The other two nodes have each other, so one of them has to stop before the doctor finds nobody beside the other.
  yield* Effect.forEach(
    site.nodes.filter((each) => each !== first && each !== last),
    ({ stop }) => stop
  )
  const others = yield* comparedBy(first)
  expect(others, "the doctor on another machine").toHaveLength(values.length)
  expect(others, "the doctor on another machine").not.toEqual(values)
})

const isOn =
  (machine: number) =>
  ({ settings }: Started) =>
    (settings as { node: string }).node.startsWith(`web-${machine}@`)
const [isOnFirst, isOnLast] = [isOn(1), isOn(3)]

const check = Effect.fnUntraced(function* (kind: Kind, expected: Expected, setUp: SetUp) {
  const site = yield* gate.withPermit(Effect.andThen(awaitCalm, makeSite(servers, kind)))
  if (typeof expected === "object" && "refused" in expected)
    return expect(String(yield* Effect.flip(setUp(site))), "the error").toMatch(expected.refused)
  yield* setUp(site)
  if (expected === "quiet") return yield* expectQuiet(site)
  if (expected === "cannotKnow") return yield* expectComparison(site)
  if (expected !== "forms") return yield* expectWarning(site, expected.warns)
  yield* until(
    "the cluster has formed",
    () => Effect.map(lackingMembers(site), ({ length }) => length === 0),
    () => warningsOf(site.nodes)
  )
})

const titleOf = (expected: Expected): string =>
  typeof expected === "object"
    ? "warns" in expected
      ? "warns of"
      : "refuses"
    : { forms: "forms a cluster despite", cannotKnow: "can't know of", quiet: "stays quiet with" }[expected]

const gate = Semaphore.makeUnsafe(1)

/** Waits until this process has time to spare. If all rows began together, their servers would time out. */
const awaitCalm = Effect.promise(async () => {
  for (let isCalm = false; !isCalm;) {
    const before = performance.eventLoopUtilization()
    await sleep(30)
    isCalm = performance.eventLoopUtilization(before).utilization < 0.7
  }
})

/** Declares a row. It is repeated if it fails after a pause of this process, which is a real fault for all its nodes. */
const row = (kind: Kind, name: string, expected: Expected, setUp: SetUp): void =>
  whileRunning(`${titleOf(expected)} ${name}, with ${kind.discovery} over ${kind.transport} and ${kind.api}`, () =>
    Effect.provideService(check(kind, expected, setUp), References.MinimumLogLevel, "None")
  )

describe.concurrent("a node", () => {
  for (const [offset, discovery] of discoveries.entries()) {
    for (const [index, [name, expected, setUp]] of rowsOf(discovery, isFull).entries()) {
      for (const transport of isFull ? transports : [transports[(index + offset) % 2]!]) {
        row({ discovery, transport, api: (index + offset) % 3 === 0 ? "Effect" : "@gc/node" }, name, expected, setUp)
      }
    }
    const plugin = Tools.plugins.discovery!.find(({ key }) => key === discovery)!
    for (const option of Object.keys(plugin.options!.fields)) {
      const typo = `${option}${option.at(-1)}`
      row(
        { discovery, transport: "tcp", api: "@gc/node" },
        `the option ${typo}`,
        { refused: new RegExp(`${typo}[^]*${option}`) },
        (site) => site.start(1, { discovery: { [typo]: "1" } })
      )
    }
  }
})
