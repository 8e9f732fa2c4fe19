import * as Discovery from "@gc/core/Discovery"
import { TopicLedger } from "@gc/harness/TopicLedger"
import * as Clock from "effect/Clock"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Scope from "effect/Scope"
import { held } from "../presences.ts"
import { makeWorld, peersOf, type TestNode } from "../world.ts"
import { type App, startApp } from "./app.ts"
import { type Dice, diceOf, type Plan } from "./plan.ts"

/** Uses every feature of an app from time to time. Calls may fail, but writing and publishing must not. */
const use = Effect.fnUntraced(function* (app: App, hosts: ReadonlyArray<string>, { int, pick }: Dice) {
  yield* app.write(`k${int(1, 4)}`, int(0, 3) === 0 ? undefined : int(0, 999))
  yield* app.publish
  app.call(pick(hosts))
  yield* Effect.sleep(int(10, pick([500, 8_000])))
})

const discoveryOf = ({ hosts, listing }: Plan, host: string, isRunning: (host: string) => boolean, dice: Dice) => {
  if (listing.kind !== "partial") return listing.kind === "seeds" ? listing.hosts : hosts
  let cached = { peers: peersOf([]), until: -Infinity }
  const lookup = Effect.map(Clock.currentTimeMillis, (now) => {
    if (now < cached.until) return cached.peers
    const earlier = dice.some(hosts.slice(0, hosts.indexOf(host)).filter(isRunning), 1)
    const answer = new Set([...earlier, ...dice.some(hosts.filter(isRunning), listing.extra)])
    cached = { peers: peersOf([...answer]), until: now + listing.cachedFor }
    return cached.peers
  })
  return Discovery.poll({ name: "partial", lookup: () => lookup })
}

/** Starts and stops the nodes of a plan, each with its app. */
export const makeFleet = Effect.fnUntraced(function* (plan: Plan) {
  const { hosts, jitter, latency, seed } = plan
  const world = yield* makeWorld({ jitter, latency, seed })
  const { network } = world
  for (const host of hosts) network.transport(host)
  const scope = yield* Scope.fork(yield* Effect.scope, "parallel")
  const ledger = new TopicLedger()
  const running = new Map<string, { app: App; using: Fiber.Fiber<void>; end: Effect.Effect<void> }>()
  /** Every run of a node, including those that have ended. */
  const runs: Array<TestNode> = []

  const start = Effect.fnUntraced(
    function* (host: string) {
      const dice = diceOf(`${seed} ${host} ${runs.length}`)
      yield* network.restart(host)
      const node = yield* world.start(host, { peers: discoveryOf(plan, host, (each) => running.has(each), dice) })
      runs.push(node)
      const onHost = Effect.provideService(Clock.Clock, network.clock(host))
      const { end, it: app } = yield* onHost(held(startApp(node, ledger)))
      const usage = Effect.ignoreCause(Effect.forever(use(app, hosts, dice)), { log: "Error" })
      running.set(host, { app, using: yield* Effect.forkScoped(onHost(usage)), end })
    },
    Scope.provide(scope),
    Effect.orDie
  )

  /** Stops a node, and returns whether it was running. */
  const stop = Effect.fnUntraced(function* (host: string, how: "crash" | "leave") {
    // A paused process handles its signal when it resumes.
    if (how === "leave") yield* network.clock(host).sleep(Duration.millis(1))
    const run = running.get(host)
    if (run === undefined) return false
    running.delete(host)
    if (how === "crash") yield* network.kill(host)
    yield* Fiber.interrupt(run.using)
    if (how === "leave") yield* run.app.node.cluster.leave
    yield* Effect.andThen(run.end, run.app.node.stop)
    return true
  })

  const stopUsing = Effect.suspend(() => Fiber.interruptAll(Array.from(running.values(), ({ using }) => using)))
  const apps = (): ReadonlyArray<App> => hosts.flatMap((host) => running.get(host)?.app ?? [])
  return { network, ledger, runs, apps, start, stop, stopUsing }
})

export type Fleet = Effect.Success<ReturnType<typeof makeFleet>>
