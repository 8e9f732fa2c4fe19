/** What the tools say about nodes with generated names, if their discovery forgets a node once it has gone. */
import { Cluster } from "@gc/core/Cluster"
import * as Leader from "@gc/core/Leader"
import { whileRunning } from "@gc/harness/whileRunning"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as References from "effect/References"
import * as Scope from "effect/Scope"
import { afterAll, beforeAll, describe, expect, vi } from "vitest"
import { type Deployment, makeDeployment, type Running, type Servers, startServers } from "./support/deployment.ts"
import * as Tools from "./support/tools.ts"
import { until } from "./support/until.ts"

// The rows mostly wait.
vi.setConfig({ maxConcurrency: 8, testTimeout: 240_000 })

const scope = Scope.makeUnsafe()
let servers: Servers

beforeAll(async () => {
  servers = await Effect.runPromise(Scope.provide(startServers, scope))
})
afterAll(() => Effect.runPromise(Scope.close(scope, Exit.void)))

const row = (name: string, test: Effect.Effect<void, unknown, Scope.Scope>): void =>
  whileRunning(name, () => Effect.provideService(test, References.MinimumLogLevel, "None"))

const plan = (deployment: Deployment, appVersion: string, lease?: string) =>
  deployment.plan("", { settings: { node: undefined, appVersion }, ...(lease && { lease }) })

const seeEachOther = (nodes: ReadonlyArray<Running>, size = nodes.length) =>
  Effect.forEach(nodes, ({ cluster }) =>
    until(`${size} members`, () => Effect.map(cluster.members, ({ length }) => length === size))
  )

const isFlawless = (page: Tools.Page, size: number) =>
  until("the page to settle", () => Effect.sync(() => page().isFlawless && page().names.length === size))

describe.each(["dns", "redis", "postgres"] as const)("with %s", (discovery) => {
  row(
    "a crash is shown by tools that start after discovery has dropped the node",
    Effect.gen(function* () {
      const deployment = yield* makeDeployment(servers, discovery, "tcp", "")
      const start = Effect.flatMap(plan(deployment, "1"), deployment.run)
      const [a, b] = [yield* start, yield* start]
      const { crash } = yield* deployment.spawn(yield* plan(deployment, "victim", "15 seconds"))
      yield* seeEachOther([a, b], 3)
      const name = (yield* a.cluster.members).find(({ appVersion }) => appVersion === "victim")!.name
      const sourcesOf = ({ cluster }: Running) =>
        Effect.map(cluster.peers, (peers) => peers.find((peer) => peer.name === name)?.sources ?? [])
      for (const node of [a, b])
        yield* until("discovery to list it", () =>
          Effect.map(sourcesOf(node), (all) => all.some((each) => each !== "neighbours"))
        )
      yield* crash
      for (const node of [a, b])
        yield* until("discovery to drop it", () => Effect.map(sourcesOf(node), ({ length }) => length === 0))

      const page = yield* Tools.page(a.settings())
      const isDown = () => page().complaints.some((text) => text.startsWith(`${name} is down`))
      yield* until("the page to show the crash", () => Effect.sync(isDown))
      expect((yield* Tools.stats(a.settings())).join()).toContain(`{"kind":"missing","node":"${name}"`)
      expect((yield* Tools.doctor(a.settings())).join()).toContain(name)
    })
  )

  row(
    "a rolling deploy raises no alarm, on a page that is open or is opened afterwards",
    Effect.gen(function* () {
      const deployment = yield* makeDeployment(servers, discovery, "tcp", "")
      const start = Effect.fnUntraced(function* (version: string) {
        const node = yield* deployment.run(yield* plan(deployment, version))
        const job = yield* Effect.forkScoped(
          Effect.provideService(Leader.run("outbox", Effect.never), Cluster, node.cluster)
        )
        return { ...node, stop: Effect.andThen(node.stop, Fiber.interrupt(job)) }
      })
      const nodes = [yield* start("1"), yield* start("1"), yield* start("1")]
      yield* seeEachOther(nodes)
      const open = yield* Tools.page(nodes[0]!.settings())
      yield* isFlawless(open, 3)
      const complaints = new Set<string>()
      const note = Effect.sync(() => open().complaints.forEach((each) => complaints.add(each)))
      yield* Effect.forkScoped(Effect.forever(Effect.delay(note, 50)))

      for (let round = 0; round < 3; round++) {
        nodes.push(yield* start("2"))
        yield* seeEachOther(nodes)
        yield* nodes.shift()!.stop
        yield* seeEachOther(nodes)
      }
      const late = yield* Tools.page(nodes[0]!.settings())
      yield* Effect.all([isFlawless(open, 3), isFlawless(late, 3)])
      const others = yield* Effect.all([Tools.stats(nodes[0]!.settings()), Tools.doctor(nodes[0]!.settings())])
      expect([...complaints, ...late().complaints, ...others.flat()]).toEqual([])
    })
  )
})
