/** Plays a situation with real nodes in virtual time, and returns its history. */
import { Cluster } from "@gc/core/Cluster"
import { TestNodes } from "@gc/testkit"
import * as Clock from "effect/Clock"
import * as ClusterWorkflowEngine from "effect/cluster/ClusterWorkflowEngine"
import type * as Context from "effect/Context"
import * as Deferred from "effect/Deferred"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Latch from "effect/Latch"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as Metric from "effect/Metric"
import * as Random from "effect/Random"
import { CurrentLogAnnotations, MinimumLogLevel } from "effect/References"
import * as Scope from "effect/Scope"
import { SqlClient } from "effect/sql/SqlClient"
import * as TestClock from "effect/testing/TestClock"
import * as EffectCluster from "../../src/index.ts"
import { layerApp, send } from "./app.ts"
import { makeDatabase, type Outages } from "./database.ts"
import type { Attempt, History } from "./history.ts"
import { drive, layerPlanned, type Note } from "./plannedApp.ts"
import type { Aim, Plan } from "./plans.ts"
import type { Call, Event, Situation } from "./situation.ts"

export type Layers = Pick<typeof EffectCluster, "layer" | "layerClientOnly">

export interface Options {
  readonly layers?: Layers
  /** How many milliseconds to wait at the end while nothing moves. */
  readonly patience?: number
}

/** The nodes have this many milliseconds to start before a situation's time begins. */
const warmUp = 4_000

interface Process {
  readonly host: string
  readonly node: TestNodes.TestNode
  readonly outages: Outages
  readonly awake: Latch.Latch
  readonly layers: Scope.Closeable
  readonly callers: Scope.Closeable
  state: "starting" | "running" | "stopping" | "dead"
  services?: Context.Context<Effect.Services<ReturnType<typeof send>>>
}

const playOut = Effect.fnUntraced(function* (
  situation: Situation,
  { layers = EffectCluster, ...limits }: Options,
  isSettled: (history: History) => boolean
) {
  const { calls, events, latency, plans = [], seed } = situation
  yield* TestClock.setTime(Date.UTC(2030, 0))
  const { clientOf, firedTimers, storedResults } = yield* makeDatabase(situation.databaseLatency)
  const hosts = [
    ...(situation.hasClient ? ["client"] : []),
    ...Array.from({ length: situation.runners }, (_, n) => `r${n}`)
  ]
  const pauseLogger = Logger.make(({ message }) => {
    const seconds = /(?:is quarantined for|waits for up to) (\d+) s.* went down while/.exec(String(message))?.[1]
    if (seconds !== undefined) history.pauses.push({ from: now(), to: now() + Number(seconds) * 1_000 })
  })
  const withPauses = Effect.provide([Logger.layer([pauseLogger]), Layer.succeed(MinimumLogLevel, "Warn")])
  // New nodes find the others through this one, which runs no app.
  const { network, nodes, start } = yield* withPauses(
    TestNodes.make(["seed", ...hosts], { network: { latency, seed } })
  )
  const clock = yield* Clock.Clock
  const zero = clock.currentTimeMillisUnsafe() + warmUp
  const now = () => clock.currentTimeMillisUnsafe() - zero
  const history: History = {
    attempts: [],
    runs: [],
    copies: [],
    faults: [],
    pauses: [],
    log: [],
    moments: [],
    results: {},
    endedAt: 0
  }
  const processes: Array<Process> = []
  const running = () => processes.filter(({ awake, state }) => state === "running" && awake.isOpen())
  const isRunner = ({ host }: Process) => host !== "client"
  const isOld = ({ host }: Process) => host === "r0" && calls.some(({ kind }) => kind === "Redeem")
  const fork = <A, E>(effect: Effect.Effect<A, E>) => Effect.forkDetach(effect, { startImmediately: true })

  const aims: Array<Aim & { readonly plan: number; readonly reached: Deferred.Deferred<void> }> = []
  const reach = (plan: number, aim: Aim) => {
    const reached = Deferred.makeUnsafe<void>()
    aims.push({ ...aim, plan, reached })
    return Deferred.await(reached)
  }
  const noteOn =
    (process: Process): Note =>
    (plan, what, step) =>
      Effect.suspend(() => {
        if (process.state === "dead") return Effect.void
        history.moments.push({ plan, what, step, node: process.host, at: now() })
        const hits = aims.filter((aim) => aim.plan === plan && aim.what === what && (aim.step ?? step) === step)
        return Effect.forEach(hits, ({ reached }) => Deferred.succeed(reached, undefined), { discard: true })
      })

  const launch = Effect.fnUntraced(function* (host: string, node: TestNodes.TestNode) {
    const process: Process = {
      host,
      node,
      outages: { refuse: 0, hang: 0, loseAnswers: 0 },
      awake: Latch.makeUnsafe(true),
      layers: Scope.makeUnsafe(),
      callers: Scope.makeUnsafe("parallel"),
      state: "starting"
    }
    processes.push(process)
    const logger = Logger.make(({ fiber, message }) => {
      const fields = fiber.getRef(CurrentLogAnnotations)
      if (process.state !== "dead") history.log.push({ at: now(), node: host, text: String(message), fields })
    })
    const ownClock = Object.assign(Object.create(network.clock(host)) as Clock.Clock, {
      sleep: (...given: Parameters<typeof clock.sleep>) => Effect.andThen(clock.sleep(...given), process.awake.await)
    })
    const options = { shardingConfig: { shardsPerGroup: 8, ...situation.config } }
    const app = isRunner(process) ? layerApp(situation, history, host, now, isOld(process)) : Layer.empty
    const planned = isRunner(process) && plans.length > 0 ? layerPlanned(plans, history, noteOn(process)) : Layer.empty
    const build = Effect.gen(function* () {
      process.services = yield* planned.pipe(
        Layer.provideMerge(app),
        Layer.provideMerge(ClusterWorkflowEngine.layer),
        Layer.provideMerge(isRunner(process) ? layers.layer(options) : layers.layerClientOnly(options)),
        Layer.provideMerge([
          Layer.effect(SqlClient, clientOf(process.outages, process.awake.await)),
          Layer.succeed(Cluster, node.cluster),
          Layer.succeed(Clock.Clock, ownClock),
          Layer.succeed(MinimumLogLevel, "Warn"),
          Logger.layer([logger])
        ]),
        Layer.fresh,
        Layer.buildWithScope(process.layers)
      )
      process.state = "running"
    })
    yield* fork(build)
  })

  const join = Effect.suspend(() => {
    const host = `r${situation.runners + history.faults.filter(({ fault }) => fault === "join").length}`
    history.faults.push({ fault: "join", node: host, from: now(), to: now() })
    return Effect.flatMap(Effect.orDie(withPauses(start(host))), (node) => launch(host, node))
  })

  const leave = ({ host }: Process, left: Attempt["left"]) => {
    for (const attempt of history.attempts) {
      if (attempt.node === host && attempt.to === Infinity) Object.assign(attempt, { left, to: now() })
    }
  }

  const die = (process: Process) => {
    process.state = "dead"
    process.awake.closeUnsafe()
    leave(process, "death")
    for (const span of [...history.runs, ...history.copies]) {
      if (span.node === process.host) span.to = Math.min(span.to, now())
    }
  }

  const stop = Effect.fnUntraced(function* (process: Process) {
    const span = { fault: "stop" as const, node: process.host, from: now(), to: Infinity }
    history.faults.push(span)
    process.state = "stopping"
    if (situation.knowsSignals) process.node.cluster.unstableInternals().shutdown.begin()
    leave(process, "stop")
    yield* Scope.close(process.callers, Exit.void)
    yield* Effect.exit(Scope.close(process.layers, Exit.void))
    yield* process.node.cluster.leave
    span.to = now()
    die(process)
  }, fork)

  const attempt = Effect.fnUntraced(function* (call: Call, id: number, node: string, timeout = Infinity) {
    const own: Attempt = { id, node, from: now(), to: Infinity, items: [] }
    history.attempts.push(own)
    const end = (how: Partial<Attempt>) =>
      Effect.sync(() => own.to === Infinity && Object.assign(own, how, { to: now() }))
    const sent = Effect.exit(Effect.onExit(send(call, own), (exit) => end({ exit })))
    yield* timeout === Infinity ? sent : Effect.raceFirst(sent, Effect.delay(end({ left: "timeout" }), timeout))
    return own
  })

  const makeCall = Effect.fnUntraced(function* (call: Call, id: number) {
    const caller = running()[call.from % running().length]
    if (caller === undefined) return
    const hasKey = call.kind === "Book" || call.kind === "Order"
    yield* attempt(call, id, caller.host, call.timeout).pipe(
      Effect.tap(({ left }) =>
        left === "timeout" && hasKey ? Effect.delay(attempt(call, id, caller.host), 500) : Effect.void
      ),
      Effect.provideContext(caller.services!),
      Effect.forkIn(caller.callers, { startImmediately: true })
    )
  })

  const inject = Effect.fnUntraced(function* ({ fault, isForAll, lasts = 0, on }: Event) {
    if (fault === "join") return yield* join
    if (fault === "stopAll") return yield* Effect.forEach(running().filter(isRunner), stop, { discard: true })
    const busy = on === undefined ? running().find(({ host }) => host === history.runs.at(-1)?.node) : undefined
    const victim = busy ?? running()[(on ?? 0) % running().length]
    if (victim === undefined) return
    if (fault === "stop") return void (yield* stop(victim))
    const { host } = victim
    const note = (node: string) => history.faults.push({ fault, node, from: now(), to: now() + lasts })
    const afterwards = (effect: Effect.Effect<unknown>) => Effect.asVoid(fork(Effect.delay(effect, lasts)))
    if (fault === "refuse" || fault === "hang" || fault === "loseAnswers") {
      for (const each of isForAll ? processes.filter(({ state }) => state !== "starting") : [victim]) {
        note(each.host)
        each.outages[fault] = Math.max(each.outages[fault], zero + now() + lasts)
      }
      return
    }
    note(host)
    switch (fault) {
      case "kill":
      case "powerLoss":
        die(victim)
        return yield* fault === "kill" ? victim.node.kill : network.pause(host)
      case "freeze":
        yield* Effect.andThen(victim.awake.close, network.pause(host))
        return yield* afterwards(Effect.andThen(victim.awake.open, network.resume(host)))
      case "cut":
        for (const other of processes) if (other !== victim) yield* network.cut(host, other.host)
        return
      case "partition":
        yield* network.partition([[host]])
        return yield* afterwards(network.heal)
    }
  })

  const startPlan = Effect.fnUntraced(function* (plan: Plan, id: number) {
    const strike = Effect.fnUntraced(function* (event: Aim & Event) {
      yield* reach(id, event)
      if (event.at > 0) yield* Effect.sleep(event.at)
      const owner = history.moments.findLast((moment) => moment.plan === id && moment.node !== "client")!.node
      const on = running().findIndex(({ host }) => host === owner)
      // An owner that is already stopping can still lose its database, but the client has to stay.
      if (on >= 0) yield* inject({ ...event, on })
      else if (event.fault !== "stop" && event.fault !== "kill") yield* inject({ ...event, on: 0, isForAll: true })
    })
    for (const event of plan.events ?? []) yield* fork(strike(event))
    const client = processes[0]!
    yield* fork(
      Effect.provideContext(
        drive(id, plan, noteOn(client), (aim) => reach(id, aim)),
        client.services!
      )
    )
  })

  const keepOneRunner = Effect.suspend(() => (running().some(isRunner) ? Effect.void : join))

  for (const host of hosts) yield* launch(host, nodes[host]!)
  const healedAt = Math.max(0, ...calls.map(({ at }) => at), ...events.map(({ at, lasts = 0 }) => at + lasts))
  const steps = [
    ...calls.map((call, id) => ({ at: call.at, run: makeCall(call, id) })),
    ...plans.map((plan, id) => ({ at: 0, run: startPlan(plan, id) })),
    ...events.map((event) => ({ at: event.at, run: inject(event) })),
    {
      at: healedAt + 1_000,
      run: Effect.suspend(() => Effect.forEach(running().filter(isOld), stop, { discard: true }))
    },
    { at: healedAt + 1_000, run: keepOneRunner }
  ]
  for (const { at, run } of steps.toSorted((one, other) => one.at - other.at)) {
    if (at > now()) yield* TestClock.adjust(at - now())
    yield* run
  }

  // A full node frees a place after up to two minutes, while a forgotten claim lasts ten.
  const { patience = situation.config.maxResidentEntities === undefined ? 100_000 : 200_000 } = limits
  let timers = { fired: firedTimers(), at: 0 }
  const movedAt = () =>
    Math.max(
      healedAt,
      timers.at,
      ...history.pauses.map(({ to }) => to),
      history.moments.at(-1)?.at ?? 0,
      ...Object.values(situation.troubles).map(({ until }) => until),
      ...[...history.attempts, ...history.runs].flatMap(({ from, to }) => [from, to]).filter(Number.isFinite)
    )
  do {
    yield* TestClock.adjust("5 seconds")
    if (plans.length > 0) yield* keepOneRunner
    history.results = storedResults()
    history.endedAt = now()
    if (firedTimers() > timers.fired) timers = { fired: firedTimers(), at: now() }
  } while (!isSettled(history) && now() - movedAt() < patience && now() < 3_600_000)

  // Closing the nodes would change the history, so this returns a copy.
  for (const { awake } of processes) awake.closeUnsafe()
  const copy = <A>(all: Array<A>) => all.map((each) => ({ ...each }))
  const { attempts, copies, endedAt, faults, log, moments, pauses, results, runs } = history
  return {
    attempts: copy(attempts),
    runs: copy(runs),
    copies: copy(copies),
    faults: copy(faults),
    pauses: copy(pauses),
    log: copy(log),
    moments: copy(moments),
    results,
    endedAt
  } satisfies History
})

/** After the last fault, it waits until the history `isSettled`, or nothing has moved for a long time. */
export const play = (situation: Situation, isSettled: (history: History) => boolean, options: Options = {}) =>
  playOut(situation, options, isSettled).pipe(
    Effect.scoped,
    Effect.provide(Layer.fresh(TestClock.layer())),
    Effect.provideService(MinimumLogLevel, "None"),
    Effect.provideService(Metric.MetricRegistry, new Map()),
    Effect.withTracerEnabled(false),
    Random.withSeed(situation.seed)
  )
