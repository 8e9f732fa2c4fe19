import { assert, describe, it } from "@effect/vitest"
import { Cluster } from "@gc/core/Cluster"
import * as Discovery from "@gc/core/Discovery"
import * as Leader from "@gc/core/Leader"
import * as Readiness from "@gc/core/Readiness"
import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Redacted from "effect/Redacted"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { makeWorld, peersOf, seenBy, until } from "../support/world.ts"

/** A server whose requests run in the context that it was built in. */
class Server extends Context.Service<Server, Context.Context<Readiness.Readiness>>()("Server") {}

const ServerLive = Layer.effect(Server, Effect.context<Readiness.Readiness>())

const around = <E, R>(server: Layer.Layer<Server, E, R>) => Readiness.around(server, { drainDelay: 0 })

const serve = <E, R>(layer: Layer.Layer<Server, E, R>) =>
  Effect.map(Layer.build(layer), (services) => {
    const request = Effect.provideContext(Context.get(services, Server))
    return { request, isReady: request(Readiness.isReady) }
  })

const slowly = (delay: number) =>
  Discovery.poll({ name: "slow", lookup: () => Effect.delay(Effect.succeed(peersOf(["a"])), delay) })

describe("a server with Readiness.around", () => {
  it.effect.each(["outside", "inside"])("waits for the members of a cluster that is provided %s", (where) =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const a = yield* world.start("a")
      const joining = Effect.map(world.start("b", { peers: slowly(4_000) }), ({ cluster }) => cluster)
      const ClusterLive = Layer.effect(Cluster, joining)
      const { isReady } = yield* serve(
        where === "inside"
          ? around(Layer.provide(ServerLive, ClusterLive))
          : Layer.provide(around(ServerLive), ClusterLive)
      )
      assert.approximately(yield* until("ready", isReady), 4_500, 500)
      assert.deepStrictEqual(yield* seenBy(a), ["a", "b"])
    })
  )

  it.effect("isn't ready with a wrong cookie, even if a job has elected its node during a slow lookup", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      yield* world.start("a", { cookie: Redacted.make(`hex:${"0b".repeat(32)}`) })
      const { cluster } = yield* world.start("b", { peers: slowly(4_000) })
      const onNode = Effect.provideService(Cluster, cluster)
      const { isReady } = yield* onNode(serve(around(ServerLive)))
      const leader = yield* onNode(Leader.make("job", { settle: "1 second" }))
      yield* until("b leads", Effect.sync(leader.isSelfUnsafe))
      yield* TestClock.adjust("1 minute")
      assert.isFalse(yield* isReady)
    })
  )

  it.effect("isn't ready with a wrong cookie if it only starts after a job has elected its node", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      yield* world.start("a", { cookie: Redacted.make(`hex:${"0b".repeat(32)}`) })
      const { cluster } = yield* world.start("b", { peers: slowly(4_000) })
      const onNode = Effect.provideService(Cluster, cluster)
      const leader = yield* onNode(Leader.make("job", { settle: "1 second" }))
      yield* until("b leads", Effect.sync(leader.isSelfUnsafe))
      const { isReady } = yield* onNode(serve(around(ServerLive)))
      yield* TestClock.adjust("1 minute")
      assert.isFalse(yield* isReady)
    })
  )

  it.effect("is ready after 30 seconds if a discovery never answers", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const { cluster } = yield* world.start("b", { peers: { ...slowly(0), looks: () => Stream.never } })
      const { isReady } = yield* serve(Layer.provide(around(ServerLive), Layer.succeed(Cluster, cluster)))
      assert.strictEqual(yield* until("ready", isReady, 60_000, 1_000), 30_000)
    })
  )

  const otherCookie = `hex:${"5a".repeat(32)}`

  it.effect.each([
    ["differs", otherCookie],
    ["has another label", [{ label: "k2", cookie: otherCookie }]]
  ] as const)("isn't ready until it has a member, if the cookie of its only peer %s", ([, cookie]) =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      yield* world.start("a", { cookie })
      const { cluster } = yield* world.start("b", { peers: ["a"] })
      const { isReady } = yield* serve(Layer.provide(around(ServerLive), Layer.succeed(Cluster, cluster)))
      yield* TestClock.adjust("2 minutes")
      assert.isFalse(yield* isReady)
      yield* world.start("c", { peers: ["b"] })
      yield* until("ready", isReady, 1_000)
    })
  )

  it.effect("stays ready when a newcomer with another cookie is listed", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const { cluster } = yield* world.start("b", { peers: ["a"] })
      const { isReady } = yield* serve(Layer.provide(around(ServerLive), Layer.succeed(Cluster, cluster)))
      yield* until("ready", isReady)
      yield* world.start("a", { cookie: otherCookie })
      const isRefused = Effect.map(cluster.peers, ([peer]) => peer?.failure?.reason === "wrong_cookie")
      yield* until("a refusal", isRefused)
      yield* TestClock.adjust("1 second")
      assert.isTrue(yield* isReady)
    })
  )

  it.effect("stays ready when a temporary node that it has started leaves", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const visit = Effect.scoped(world.start("visitor"))
      const { isReady, request } = yield* serve(around(Layer.provide(ServerLive, Layer.effectDiscard(visit))))
      yield* request(visit)
      yield* TestClock.adjust("1 second")
      assert.isTrue(yield* isReady)
    })
  )
})

describe("awaitDiscovery", () => {
  it.effect("accepts the timeouts of a configuration and a deadline that has passed, and explains any other", () =>
    Effect.gen(function* () {
      const { cluster } = yield* (yield* makeWorld()).start("b", { peers: slowly(4_000) })
      const wait = (timeout: unknown) => cluster.awaitDiscovery({ timeout: timeout as number })
      yield* Effect.zip(Effect.all([wait(-1), wait("1s")]), TestClock.adjust("1 second"), { concurrent: true })
      const cause = yield* Effect.flip(Effect.sandbox(wait("soon")))
      assert.include(Cause.pretty(cause), 'option "timeout" is "soon": expected a duration')
    })
  )
})
