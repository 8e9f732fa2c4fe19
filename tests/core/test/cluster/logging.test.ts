import { assert, describe, it } from "@effect/vitest"
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import * as Discovery from "@gc/core/Discovery"
import * as NameResolver from "@gc/core/NameResolver"
import * as NodeName from "@gc/core/NodeName"
import * as Peer from "@gc/core/Peer"
import { Reason } from "@gc/core/unstable/Errors"
import { Transport } from "@gc/core/Transport"
import { SimulatedNetwork, TestDiscovery } from "@gc/testkit"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Logger from "effect/Logger"
import * as References from "effect/References"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { addressOf, peersOf } from "../support/world.ts"

const unknownHost = `memory memory://z:4370: ${Reason.sentence("host_unknown", "ENOTFOUND")}`

interface Line {
  readonly level: string
  readonly text: string
  readonly detail: unknown
}

/** Nodes without event subscribers, and the log of each. */
const makeNodes = Effect.gen(function* () {
  const network = yield* SimulatedNetwork.make({ latency: "1 millis" })
  const start = Effect.fnUntraced(function* (host: string, discovery: Discovery.Source) {
    const lines: Array<Line> = []
    const logger = Logger.make<unknown, void>(({ fiber, logLevel, message }) => {
      const { detail } = fiber.getRef(References.CurrentLogAnnotations)
      lines.push({ level: logLevel, text: String(message), detail })
    })
    const cluster = yield* Cluster.make({
      cluster: "test",
      node: `${host}@${host}`,
      cookie: `hex:${"0123456789abcdef".repeat(4)}`
    }).pipe(
      Effect.provideService(Transport, network.transport(host, { port: 4370 })),
      Effect.provideService(Discovery.Discovery, discovery),
      Effect.provide(Logger.layer([logger]))
    )
    /** The lines logged since the last call. */
    const news = (about = ""): ReadonlyArray<Line> =>
      lines.splice(0).filter(({ text }) => text.startsWith(about) && text !== "joined the cluster")
    return { cluster, logger, news }
  })
  return { network, start }
})

describe("the log of a node", () => {
  it.effect("has a line for each change of a member's state", () =>
    Effect.gen(function* () {
      const { network, start } = yield* makeNodes
      const { source } = yield* TestDiscovery.make({ peers: peersOf(["a", "b", "c"]) })
      const a = yield* start("a", source)
      const b = yield* start("b", source)
      yield* start("c", source)
      const logged = Effect.fnUntraced(function* (seconds: number) {
        yield* TestClock.adjust(`${seconds} seconds`)
        const news = a.news("b@b ")
        assert.isTrue(news.every(({ level }) => level === "Info"))
        return news.map(({ text }) => text.slice("b@b ".length))
      })

      assert.deepStrictEqual(yield* logged(60), ["is up"])
      yield* network.blackhole(["a", "b"])
      const suspected = "is suspected, because its link has broken or gone silent"
      assert.deepStrictEqual(yield* logged(20), [
        suspected,
        "is unreachable from this node, but other members can still reach it"
      ])
      yield* network.heal
      assert.deepStrictEqual(yield* logged(60), ["is reachable from this node again"])
      yield* network.partition([["a"], ["b", "c"]])
      assert.deepStrictEqual(yield* logged(20), [suspected, `is down: ${Reason.explain("timeout").detail}`])
      yield* network.heal
      assert.deepStrictEqual(yield* logged(60), ["is up"])
      yield* Effect.forkChild(b.cluster.leave)
      assert.deepStrictEqual(yield* logged(1), ["has left"])
    })
  )

  it.effect("has at most ten changes of a member a minute, and then a summary", () =>
    Effect.gen(function* () {
      const { network, start } = yield* makeNodes
      const { source } = yield* TestDiscovery.make({ peers: peersOf(["a", "b"]) })
      const a = yield* start("a", source)
      yield* start("b", source)
      yield* TestClock.adjust("5 seconds")
      yield* Effect.forkChild(network.flap(["a", "b"], { down: "4 seconds", up: "2 seconds", times: 30 }))
      yield* TestClock.adjust("3 minutes")
      const lines = a.news().map(({ text }) => text)
      assert.isAtMost(lines.length, 40)
      assert.match(lines.join("\n"), /b@b is .*; its state has changed \d+ times since it was last logged/)
      yield* TestClock.adjust("2 minutes")
      const [last] = [...lines, ...a.news().map(({ text }) => text)].slice(-1)
      assert.match(last ?? "", /^b@b is (up|responding again)/)
    })
  )

  it.effect.each([
    { own: "127.0.0.1", peer: "b", blamesHost: true },
    { own: "127.0.0.1", peer: "127.0.0.2", blamesHost: false },
    { own: "a", peer: "b", blamesHost: false }
  ])(
    "blames the host option only if another machine refuses a node on loopback: $own to $peer",
    ({ blamesHost, own, peer }) =>
      Effect.gen(function* () {
        const { start } = yield* makeNodes
        yield* Effect.scoped(start(peer, (yield* TestDiscovery.make({ peers: [] })).source))
        const node = yield* start(own, (yield* TestDiscovery.make({ peers: peersOf([peer]) })).source)
        yield* TestClock.adjust("30 seconds")
        const refusals = node.news().filter(({ text }) => text.endsWith("[refused]"))
        assert.deepStrictEqual(
          refusals.map(({ text }) => text.includes("host option")),
          [blamesHost]
        )
      })
  )

  it.effect("repeats the causes of failed dials and lookups at growing intervals", () =>
    Effect.gen(function* () {
      const { start } = yield* makeNodes
      const name = NodeName.make("x@rosa")
      const { source } = yield* TestDiscovery.make({ peers: [...peersOf(["z"]), Peer.fromName(name)] })
      const resolver: NameResolver.NameResolver = {
        resolve: () => Effect.fail(new NameResolver.NameResolveError({ name, detail: "the name server says SERVFAIL" }))
      }
      const a = yield* Effect.provideService(start("a", source), NameResolver.NameResolver, resolver)
      yield* TestClock.adjust("30 seconds")
      const first = a.news()
      assert.sameMembers(
        first.map(({ detail }) => detail),
        [unknownHost, "cannot find an address for x@rosa: the name server says SERVFAIL"]
      )
      assert.isTrue(first.every(({ level }) => level === "Warn"))
      yield* TestClock.adjust("1 hour")
      const later = a.news()
      assert.isAtLeast(later.length, 2)
      assert.isAtMost(later.length, 16)
    })
  )

  it.effect("has the error of a channel's schema on one line", () =>
    Effect.gen(function* () {
      const { start } = yield* makeNodes
      const { source } = yield* TestDiscovery.make({ peers: peersOf(["a", "b"]) })
      const [a, b] = [yield* start("a", source), yield* start("b", source)]
      yield* TestClock.adjust("5 seconds")
      const open = <A>({ cluster }: typeof a, room: Schema.Codec<A>) =>
        Effect.provideService(Channel.make("rooms", Schema.Struct({ room })), Cluster.Cluster, cluster)
      const { messages } = yield* open(a, Schema.String)
      yield* Effect.forkChild(Effect.provide(Stream.runDrain(messages), Logger.layer([a.logger])))
      yield* Effect.forkChild((yield* open(b, Schema.Finite)).broadcast({ room: 1 }))
      yield* TestClock.adjust("1 second")
      assert.include(a.news("skipped a message")[0]?.detail as string, 'Expected string at ["room"]')
    })
  )

  it.effect("has the cause of a failed connect", () =>
    Effect.gen(function* () {
      const { start } = yield* makeNodes
      const a = yield* start("a", (yield* TestDiscovery.make({ peers: [] })).source)
      const connecting = yield* Effect.forkChild(Effect.flip(a.cluster.connect(Peer.fromAddress(addressOf("z")))))
      yield* TestClock.adjust("10 seconds")
      yield* Fiber.join(connecting)
      const text = `${Reason.explain("unreached_request").detail}: ${Reason.sentence("host_unknown", "ENOTFOUND")} [host_unknown]`
      assert.deepStrictEqual(a.news(), [{ level: "Warn", text, detail: unknownHost }])
    })
  )

  it.effect("has each failure of a discovery at most once a minute, and its recovery", () =>
    Effect.gen(function* () {
      const { start } = yield* makeNodes
      let lookup = (): Effect.Effect<ReadonlyArray<Peer.Peer>, Discovery.LookupFailed> => Effect.succeed([])
      const failing = (detail: string) => () => Effect.fail(new Discovery.LookupFailed({ detail }))
      const a = yield* start("a", Discovery.poll({ name: "list", interval: "5 seconds", lookup: () => lookup() }))
      const logged = Effect.fnUntraced(function* (minutes: number) {
        yield* TestClock.adjust(`${minutes} minutes`)
        return a.news().map(({ level, text }) => `${level} ${text}`)
      })
      assert.deepStrictEqual(yield* logged(1), [])
      lookup = failing("no route")
      assert.deepStrictEqual(yield* logged(10), [
        "Warn discovery list: no route; gc keeps using the last peers that this source found"
      ])
      lookup = failing("no such name")
      assert.deepStrictEqual(yield* logged(10), [
        "Warn discovery list: no such name; gc keeps using the last peers that this source found"
      ])
      lookup = () => Effect.succeed([])
      assert.deepStrictEqual(yield* logged(1), ["Info discovery is working again"])
      let lookups = 0
      lookup = () => (lookups++ % 2 === 0 ? failing(`answer ${lookups} is wrong`)() : Effect.succeed([]))
      assert.isAtMost((yield* logged(10)).length, 20)
      assert.isAbove(lookups, 100)
    })
  )
})
