/**
 * Puts `Leader.layerSchedule` through random outages, crashes and restarts, with each way of remembering the last run, and
 * checks the guarantees of the guide.
 */
import { assert, describe, it } from "@effect/vitest"
import { Leader } from "@gc/core"
import { seeds } from "@gc/harness/size"
import { closable } from "@gc/harness/closable"
import { TestNodes } from "@gc/testkit"
import { Clock, Effect, Layer, Random } from "effect"
import { TestClock } from "effect/testing"
import { failures, logging } from "../support/background.ts"

const hosts = ["a", "b", "c"] as const
const interval = 5_000
const cron = "*/5 * * * * *"
const key = "gc/schedule/test/report"

/** In a mix, some nodes have `lastRun` and others have nothing, as during a deploy that adds or removes the option. */
const memories = ["nothing", "a shared store", "a store on each node", "lastRun", "a mix"] as const
type Memory = (typeof memories)[number]

const faults = { ...failures, hangs: () => Effect.never }
type Fault = keyof typeof faults

const pick = <A>(choices: ReadonlyArray<A>) =>
  Effect.map(Random.nextIntBetween(0, choices.length - 1), (index) => choices[index] as A)

const world = Effect.fnUntraced(function* (memory: Memory, seed: number) {
  const clock = yield* Clock.Clock
  const now = () => clock.currentTimeMillisUnsafe()
  const lines: Array<string> = []
  // What a node writes at its signal is logged by the node, and not by the schedule's layer.
  const logged = Effect.provide(logging(lines))
  const net = yield* logged(TestNodes.make(hosts, { network: { seed } }))
  const up = new Map<string, TestNodes.TestNode>()
  const closings = new Map<string, Effect.Effect<void>>()
  const story: Array<string> = []
  const problems: Array<string> = []
  const tell = (text: string) => void story.push(`${now() / 1_000} ${text}`)

  const isDurable = memory === "a shared store" || memory === "lastRun"
  const hasStore = memory === "a shared store" || memory === "a store on each node"
  const shared = new Map<string, string>()
  const storedTime = () => Date.parse(shared.get(key) ?? "")
  let outage: { readonly of: "get" | "set" | "both"; readonly fault: Fault } | undefined
  let isGarbled = false
  let runFault: keyof typeof failures | undefined
  let runTime = 0
  /** The number of calls of the store that have failed. */
  let storeFailures = 0
  const access = <A>(method: "get" | "set", work: () => A): Effect.Effect<A, unknown> => {
    if (outage === undefined || (outage.of !== method && outage.of !== "both")) return Effect.sync(work)
    if (outage.fault !== "hangs") storeFailures++
    return faults[outage.fault]()
  }

  /** The latest run that has started, the runs that must not start again, and those that have failed. */
  let latest = -Infinity
  const ended = new Map<number, { readonly host: string; readonly at: number }>()
  const failed: Array<number> = []
  let running: string | undefined
  let isRestarting = false
  let maySkip = true
  const forget = (isForgotten: (due: number, end: { host: string; at: number }) => boolean) => {
    for (const [due, end] of ended) if (isForgotten(due, end)) ended.delete(due)
  }

  const run =
    (host: string, storesItself: boolean) =>
    (date: Date): Effect.Effect<void, unknown> => {
      const due = date.getTime()
      if (running !== undefined) problems.push(`${host} started ${due} beside ${running}`)
      if (ended.has(due)) problems.push(`${host} repeated ${due}`)
      if (due > latest + interval && !maySkip) problems.push(`${host} skipped from ${latest} to ${due}`)
      if (due > now()) problems.push(`${host} started ${due} early`)
      if (due > latest) [latest, maySkip, isRestarting] = [due, false, false]
      if (runFault !== undefined) {
        failed.push(due)
        ended.set(due, { host, at: now() })
        return failures[runFault]()
      }
      running = host
      return Effect.sleep(runTime).pipe(
        Effect.map(() => {
          if (storesItself && !(storedTime() > due)) shared.set(key, date.toISOString())
          ended.set(due, { host, at: now() })
        }),
        Effect.ensuring(Effect.sync(() => (running = undefined)))
      )
    }

  const join = Effect.fnUntraced(function* (host: string, node: TestNodes.TestNode) {
    const values = memory === "a shared store" ? shared : new Map<string, string>()
    const store = Effect.succeed<Leader.Store>({
      get: (name) => access("get", () => values.get(name)),
      set: (name, value) => access("set", () => void values.set(name, value))
    })
    const lastRun = Effect.suspend(() =>
      access("get", () => (isGarbled ? ("yesterday" as never) : storedTime() || undefined))
    )
    const hasLastRun = memory === "lastRun" || (memory === "a mix" && host !== "b")
    const options = hasLastRun ? { cron, lastRun } : hasStore ? { cron, store } : { cron }
    tell(`start ${host}${hasLastRun ? " with lastRun" : ""}`)
    const { close, layer } = closable(Leader.layerSchedule("report", options, run(host, hasLastRun)))
    yield* node.build(Layer.provide(layer, logging(lines)))
    closings.set(host, close)
    up.set(host, node)
  })

  const end = Effect.fnUntraced(function* (host: string, how: "kill" | "stop") {
    tell(`${how} ${host}`)
    const node = up.get(host) as TestNodes.TestNode
    up.delete(host)
    // A leader that crashes may not have told anyone of its last run, and in a mix, of those of its last seconds.
    const untold = memory === "a mix" ? 10_000 : 1_100
    if (how === "kill") forget((_, ending) => ending.host === host && ending.at > now() - untold)
    if (how === "kill" && running === host) running = undefined
    // The app on the first host ends without a signal.
    if (how === "stop" && host === hosts[0]) yield* net.run(closings.get(host)!)
    yield* node[how]
  })
  const startMissing = Effect.forEach(hosts, (host) =>
    Effect.suspend(() =>
      up.has(host) ? Effect.void : Effect.flatMap(logged(net.start(host)), (node) => join(host, node))
    )
  )
  const heal = Effect.sync(() => {
    tell("heal")
    ;[outage, isGarbled, runFault] = [undefined, false, undefined]
  })

  /** The first of the nodes is the oldest, and therefore usually the leader. */
  const endOne = Effect.gen(function* () {
    if (up.size === 1) return yield* startMissing
    const [oldest = "", other = ""] = up.keys()
    yield* end(yield* pick([oldest, oldest, other]), yield* pick(["kill", "stop"] as const))
  })
  const restartAll = Effect.gen(function* () {
    for (const host of up.keys()) yield* end(host, yield* pick(["kill", "stop"] as const))
    yield* TestClock.adjust(yield* Random.nextIntBetween(0, 30_000))
    // Only a run that is stored is safe now.
    forget((due) => !(isDurable && due <= storedTime()))
    ;[isRestarting, maySkip] = [true, maySkip || !isDurable || Number.isNaN(storedTime())]
    yield* startMissing
  })
  const breakStore = Effect.gen(function* () {
    const fault = yield* pick(Object.keys(faults) as Array<Fault>)
    outage = { of: yield* pick(["get", "set", "both"] as const), fault }
    tell(`${outage.of} ${fault}`)
  })
  const corrupt = Effect.sync(() => {
    tell("corrupt")
    if (memory === "lastRun") return void (isGarbled = true)
    shared.set(key, "yesterday")
    maySkip ||= isRestarting
  })
  const changeRuns = Effect.gen(function* () {
    runFault = yield* pick([undefined, ...(Object.keys(failures) as Array<keyof typeof failures>)])
    runTime = yield* pick([0, 500, 3_000])
    tell(`a run ${runFault ?? `takes ${runTime} ms`}`)
  })
  const steps: Array<Effect.Effect<unknown, unknown>> = [endOne, endOne, endOne, startMissing, changeRuns, heal]
  if (memory !== "a mix") steps.push(restartAll)
  if (isDurable || hasStore) steps.push(breakStore, breakStore)
  if (isDurable) steps.push(corrupt)

  for (const host of hosts) yield* join(host, net.nodes[host])
  for (let count = 0; count < 12; count++) {
    yield* TestClock.adjust(yield* Random.nextIntBetween(5_000, 25_000))
    yield* Effect.flatten(pick(steps))
  }
  yield* heal
  runTime = 0
  const healedAt = now()
  const isWell = () => latest > healedAt && latest >= now() - interval && (!isDurable || storedTime() === latest)
  // A read that hangs is given twice as long each time.
  while (!isWell() && now() < healedAt + 300_000) yield* TestClock.adjust(interval)
  if (!isWell()) problems.push(`at ${now()}, the last run is ${latest}, and ${storedTime()} is stored`)

  const loggedRuns = lines.flatMap((line) => /^the scheduled run of report that was due at (\S+)/.exec(line)?.[1] ?? [])
  const loggedStore = lines.filter((line) =>
    /^(cannot (read|store) the (last run|expression)|lastRun failed).* again in|^cannot \w+ "gc\/deaths/.test(line)
  )
  const context = `${memory}, seed ${seed}:\n${story.join("\n")}\n`
  assert.deepStrictEqual([...problems], [], context + problems.join("\n"))
  assert.deepStrictEqual(loggedRuns.map(Date.parse), failed, context)
  assert.strictEqual(loggedStore.filter((line) => !line.includes("TimeoutError")).length, storeFailures, context)
})

describe.each(memories)("a schedule that remembers its last run with %s", (memory) => {
  it.effect.each(seeds("7-9"))(
    "starts each run once, logs each failure and recovers from random faults (seed %i)",
    (seed) => Random.withSeed(world(memory, seed), `${memory} ${seed}`)
  )
})
