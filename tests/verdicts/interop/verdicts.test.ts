/**
 * A broken cluster never gets an all-clear, and a sound one never gets a warning. Each situation runs with two pairs of
 * a discovery and a transport, which cover all of them, or with every pair at the full size.
 */
import * as Channel from "@gc/core/Channel"
import { Cluster } from "@gc/core/Cluster"
import * as Topics from "@gc/core/Topics"
import { isFull } from "@gc/harness/size"
import { whileRunning } from "@gc/harness/whileRunning"
import { type Configuration, join } from "@gc/node"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as References from "effect/References"
import * as Schema from "effect/Schema"
import * as Scope from "effect/Scope"
import { afterAll, beforeAll, describe, expect, vi } from "vitest"
import {
  discoveries,
  formed,
  makeDeployment,
  namesOf,
  type Running,
  type Servers,
  startServers,
  transports
} from "./support/deployment.ts"
import { recurringFaults } from "./support/recurring.ts"
import {
  type AppFault,
  appFaults,
  changes,
  failingCalls,
  faults,
  priceClients,
  servePrices
} from "./support/situations.ts"
import * as Tools from "./support/tools.ts"
import { until } from "./support/until.ts"

// The rows mostly wait.
vi.setConfig({ maxConcurrency: 12, testTimeout: 240_000 })

const scope = Scope.makeUnsafe()
let servers: Servers

beforeAll(async () => {
  servers = await Effect.runPromise(Scope.provide(startServers, scope))
})
afterAll(() => Effect.runPromise(Scope.close(scope, Exit.void)))

/** Declares a row. All of its nodes share this process, so a pause of the process is a real fault, which spoils the row. */
const row = (name: string, test: Effect.Effect<void, unknown, Scope.Scope>): void =>
  whileRunning(name, () => Effect.provideService(test, References.MinimumLogLevel, "None"))

const allPairs = transports.flatMap((transport) => discoveries.map((discovery) => ({ discovery, transport })))

/** One pair for each transport. The offset gives gossip the first two faults, which it is most likely to hide. */
const pairsOf = (situation: number) =>
  isFull
    ? allPairs
    : transports.map((transport, index) => ({ transport, discovery: discoveries[(situation + 2 + 5 * index) % 6]! }))

/** Removes the name and the port from a node's settings, like the file of an app that sets them in its code. */
const ofNoNode = (settings: object): object => {
  const { node: _, transport, ...shared } = settings as { node: string; transport: Record<string, object> }
  const anyPort = Object.entries(transport).map(([key, options]) => [key, { ...options, port: 0 }])
  return { ...shared, transport: Object.fromEntries(anyPort) }
}

/** Starts a sound node, and one that runs an app in either API. `log` and `stop` belong to the second. */
const besideApp = Effect.fnUntraced(function* (api: string, { effect, node }: Pick<AppFault, "effect" | "node">) {
  const deployment = yield* makeDeployment(servers, "static", "tcp", "")
  const [planned, faulty] = [yield* deployment.plan("a"), yield* deployment.plan("c")]
  const sound = yield* deployment.run(planned)
  const app = yield* Effect.gen(function* () {
    if (api === "Effect") {
      const { cluster, log, stop } = yield* deployment.run(faulty)
      const fiber = yield* Effect.forkScoped(Effect.provideService(effect, Cluster, cluster))
      return { log, stop: Effect.andThen(Fiber.interrupt(fiber), stop) }
    }
    const log: Array<string> = []
    const joining = Effect.promise(() =>
      join(faulty.settings() as Configuration, {
        signals: false,
        log: ({ level, message }) => void log.push(`${level} ${message}`)
      })
    )
    const cluster = yield* Effect.acquireRelease(joining, (each) => Effect.promise(() => each.leave()))
    yield* Effect.forkScoped(Effect.promise(async () => node(cluster)))
    return { log, stop: Effect.promise(() => cluster.leave()) }
  })
  yield* formed([sound], [sound, faulty])
  return { sound, faulty, ...app }
})

describe.concurrent("the doctor, stats and the live page", () => {
  for (const [index, [fault, [cause, setUp]]] of Object.entries(faults).entries()) {
    for (const { discovery, transport } of pairsOf(index)) {
      row(
        `name ${fault}, with ${discovery} over ${transport}`,
        Effect.gen(function* () {
          const { faulty, page, sound } = yield* setUp(
            yield* makeDeployment(servers, discovery, transport, "5 minutes")
          )
          // Of a beacon that it can't read, a tool only knows the sender's host.
          const where = [faulty.name, `:${faulty.port}`, "127.0.0.1 sent beacons"]
          const isNamed = (text: string) => cause.test(text) && where.some((each) => text.includes(each))
          yield* until("the page names the node and the cause", () => page().complaints.some(isNamed), page)
          const [beside, own, apart, stats] = yield* Effect.all(
            [
              Tools.doctor(sound.settings()),
              Tools.doctor(faulty.settings()),
              Tools.doctor(ofNoNode(sound.settings())),
              Tools.stats(sound.settings())
            ],
            { concurrency: "unbounded" }
          )
          expect(beside, "the doctor beside a sound node").not.toEqual([])
          expect(own, "the doctor beside the faulty node").not.toEqual([])
          expect(apart, "the doctor whose configuration names no running node").not.toEqual([])
          expect([...beside, ...own, ...stats]).toSatisfy((said: Array<string>) => said.some(isNamed))
        })
      )
    }
  }

  for (const [index, [fault, { cause, setUp, warning }]] of Object.entries(recurringFaults).entries()) {
    for (const transport of isFull ? transports : [transports[index % 2]!]) {
      row(
        `name ${fault}, over ${transport}`,
        Effect.gen(function* () {
          const { culprit, sound } = yield* setUp(yield* makeDeployment(servers, "static", transport, ""))
          const isNamed = (text: string) => cause.test(text) && text.includes(culprit)
          const page = yield* Tools.page(sound.settings())
          yield* until("the page names the culprit and the cause", () => page().complaints.some(isNamed), page)
          const namesIt = (said: Array<string>) => said.some(isNamed)
          const stats = yield* Tools.stats(sound.settings())
          expect(stats, "stats").toSatisfy(namesIt)
          expect(stats.join(), "runs that were replaced").not.toContain('"kind":"missing"')
          expect(yield* Tools.doctor(sound.settings()), "the doctor").toSatisfy(namesIt)
          if (warning) expect(sound.log.filter((line) => /level=warn/i.test(line)).join("\n")).toMatch(warning)
        })
      )
    }
  }

  row(
    "don't miss a node behind NAT that can't reach its own listed address",
    Effect.gen(function* () {
      const { plan, run } = yield* makeDeployment(servers, "static", "tcp", "")
      const other = yield* run(yield* plan("a"))
      const advertise = `127.0.0.2:${other.port}`
      const discovery = { static: { nodes: [advertise, `127.0.0.1:${other.port}`] } }
      const planned = yield* plan("c", { transport: { advertise }, settings: { discovery } })
      const onlyNat = [expect.stringContaining("normal behind NAT")]
      expect(yield* Tools.doctor(planned.settings()), "before the start").toEqual(onlyNat)
      const node = yield* run(planned)
      yield* formed([node, other])
      expect(yield* Tools.stats(node.settings())).toEqual([])
      expect(yield* Tools.doctor(node.settings())).toEqual(onlyNat)
    })
  )

  for (const [fault, [apis, line, call]] of Object.entries(failingCalls)) {
    for (const api of apis) {
      row(
        `name ${fault}, which the server logs, with ${api}`,
        Effect.gen(function* () {
          const { log, sound } = yield* besideApp(api, servePrices)
          const clients = yield* Effect.provideService(priceClients, Cluster, sound.cluster)
          yield* Effect.forkScoped(Effect.forever(Effect.delay(Effect.exit(call(clients)), "200 millis")))
          yield* until(
            "the server has logged the failure",
            () => log.some((each) => line.test(each)),
            () => log
          )
          expect((yield* Tools.stats(sound.settings())).join()).toMatch(/price failed/)
        })
      )
    }
  }

  for (const api of ["Effect", "@gc/node"]) {
    row(
      `leave it to a call's error to say that its node is shutting down, with ${api}`,
      Effect.gen(function* () {
        const { faulty, sound, stop } = yield* besideApp(api, servePrices)
        const { group, procedures } = yield* Effect.provideService(priceClients, Cluster, sound.cluster)
        const calls = (api === "Effect" ? [group, procedures] : [procedures]).map((each) =>
          each.to(faulty.name).price(1)
        )
        yield* Effect.all(calls)
        yield* Effect.forkScoped(stop)
        const errors = yield* Effect.forEach(calls, (call) => Effect.flip(Effect.forever(call)), { concurrency: 2 })
        for (const { message } of errors)
          expect(message).toMatch(/shutting down|deploy|left the cluster|stopped serving/)
      })
    )
  }

  for (const [index, [change, setUp]] of Object.entries(changes).entries()) {
    for (const { discovery, transport } of pairsOf(index)) {
      row(
        `don't warn ${change}, with ${discovery} over ${transport}`,
        Effect.gen(function* () {
          const { nodes, page } = yield* setUp(yield* makeDeployment(servers, discovery, transport, "10 seconds"))
          const { settings } = nodes[0]!
          // A node that has gone is rightly missed for as long as discovery or a neighbour reports it.
          const isSettled = ({ cluster, port }: Running) =>
            Effect.map(cluster.peers, (all) =>
              all.every(
                ({ addresses, sources, state }) =>
                  state === "connected" || sources.length === 0 || addresses[0]?.port === port
              )
            )
          for (const each of nodes) yield* until("nothing reports a former member", () => isSettled(each))
          const isCalm = () => page().names.join() === namesOf(nodes) && page().complaints.length === 0
          yield* until("the page has no problem", isCalm, page)
          const said = yield* Effect.all(
            [Tools.doctor(settings()), Tools.doctor(ofNoNode(settings())), Tools.stats(settings())],
            { concurrency: "unbounded" }
          )
          expect([...said.flat(), ...page().complaints]).toEqual([])
        })
      )
    }
  }

  for (const [fault, { cause, dropsMessages, effect, node, other }] of Object.entries(appFaults)) {
    for (const api of ["Effect", "@gc/node"]) {
      row(
        `name ${fault}, with ${api}`,
        Effect.gen(function* () {
          const { faulty, sound } = yield* besideApp(api, { effect, node })
          const sending = Effect.gen(function* () {
            const topics = yield* Topics.make("orders", Schema.String)
            const channel = yield* Channel.make("orders", Schema.String)
            const send = fault.includes("topics") ? topics.publish("all", "tea") : channel.send(faulty.name, "tea")
            return yield* Effect.forever(Effect.delay(send, "200 millis"))
          })
          if (dropsMessages) yield* Effect.forkScoped(Effect.provideService(other ?? sending, Cluster, sound.cluster))
          const isNamed = (text: string) => cause.test(text) && text.includes(faulty.name)
          const page = yield* Tools.page(sound.settings())
          yield* until("the page names the node and the cause", () => page().complaints.some(isNamed), page)
          if (dropsMessages) expect(page().isFlawless).toBe(false)
          expect(yield* Tools.stats(sound.settings())).toSatisfy((said: Array<string>) => said.some(isNamed))
        })
      )
    }
  }
})
