import { assert, describe, it } from "@effect/vitest"
import * as Channel from "@gc/core/Channel"
import { Cluster } from "@gc/core/Cluster"
import * as Leader from "@gc/core/Leader"
import * as Observer from "@gc/core/Observer"
import * as Peer from "@gc/core/Peer"
import * as Topics from "@gc/core/Topics"
import { Transport } from "@gc/core/Transport"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Metric from "effect/Metric"
import * as References from "effect/References"
import * as Schema from "effect/Schema"
import type * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { hostname } from "node:os"
import { pass } from "../support/topics.ts"
import { addressOf, makeWorld } from "../support/world.ts"

const cookie = `hex:${"0123456789abcdef".repeat(4)}`
const peer = Peer.fromAddress(addressOf("a"))
const types = { heartbeat: 0x11, inquire: 0x1d }

/** Starts a node and an observer. `rewrite` replaces each frame that the observer sends. */
const start = Effect.fnUntraced(function* (rewrite: (frame: Uint8Array) => Uint8Array = (frame) => frame) {
  const world = yield* makeWorld()
  const node = yield* world.start("a")
  const real = world.network.transport("w")
  const transport: Transport["Service"] = {
    ...real,
    dial: (address, security) =>
      Effect.map(real.dial(address, security), (connection) => ({
        ...connection,
        send: (frames) => connection.send(frames.map((frame) => rewrite(frame as Uint8Array)) as never)
      }))
  }
  const observer = yield* Effect.provideService(Observer.make({ cluster: "test", cookie }), Transport, transport)
  return { node, observer }
})

const collect = Effect.fnUntraced(function* <A extends { readonly _tag: string }, E>(stream: Stream.Stream<A, E>) {
  const events: Array<A> = []
  const reading = Stream.runForEach(stream, (event) => Effect.sync(() => events.push(event)))
  const fiber = yield* Effect.forkScoped(Effect.flip(reading), { startImmediately: true })
  const reports = () => events.filter((event): event is A & Observer.Activity => event._tag === "Activity")
  return { fiber, reports, tags: () => events.map(({ _tag }) => _tag) }
})

describe("an observer of activity", () => {
  it.effect("gets the members, and a report about the process every 2 seconds", () =>
    Effect.gen(function* () {
      const { node, observer } = yield* start()
      const { reports, tags } = yield* collect(observer.observe(peer, { activity: true }))
      yield* pass(5_000)
      assert.deepStrictEqual(tags(), ["Up", "Synced", "Activity", "Activity", "Activity"])
      const [first, , last] = reports()
      assert.closeTo((last?.at ?? 0) - (first?.at ?? 0), 4_000, 20)
      assert.deepInclude(last, { hostname: hostname(), pid: process.pid, calls: [], topics: [] })
      assert.strictEqual(last?.runtime, `node ${process.versions.node}`)
      assert.isAbove(last?.memory ?? 0, 0)
      assert.deepStrictEqual(node.warnings, [])
    })
  )

  it.effect("learns how many messages a stuck subscription has lost, but neither topics nor messages", () =>
    Effect.gen(function* () {
      const { node, observer } = yield* start()
      const topics = yield* Effect.provideService(Topics.make("chat", Schema.String), Cluster, node.cluster)
      const subscription = yield* topics.subscribe("secret/7")
      for (let count = 0; count < 200; count++) {
        yield* topics.publish("secret/7", "secret".repeat(10_000))
        yield* pass(1)
      }
      yield* topics.publish("secret/7", "last")
      const { reports } = yield* collect(observer.observe(peer, { activity: true }))
      yield* pass(1_500)
      const unread = yield* subscription.pipe(
        Stream.filter((event) => event._tag !== "Gap"),
        Stream.takeUntil(({ message }) => message === "last"),
        Stream.runCount
      )
      const overflowed = 201 - unread
      assert.isAbove(overflowed, 100)
      assert.deepInclude(reports()[0]?.topics[0], { name: "chat", published: 201, overflowed, subscriptions: 1 })
      assert.notInclude(JSON.stringify(reports()), "secret")
      const metric = (yield* Metric.snapshot).find(({ id }) => id === "gc_topic_overflowed_messages_total")
      assert.deepInclude(metric?.state, { count: overflowed })
    }).pipe(Effect.provideService(Metric.MetricRegistry, new Map()))
  )

  const open = (cluster: Cluster["Service"]) =>
    Effect.provideService(Channel.make("mail", Schema.Finite), Cluster, cluster)
  const discards: Record<
    string,
    readonly [string, (cluster: Cluster["Service"]) => Effect.Effect<unknown, unknown, Scope.Scope>]
  > = {
    "their channel isn't open": ["unclaimed", () => Effect.void],
    "their channel was closed before they were read": [
      "unclaimed",
      (cluster) => Effect.forkScoped(Effect.scoped(Effect.andThen(open(cluster), Effect.sleep(1_000))))
    ],
    "they fail the channel's schema": [
      "invalid",
      (cluster) => Effect.flatMap(open(cluster), ({ messages }) => Effect.forkScoped(Stream.runDrain(messages)))
    ]
  }

  for (const [why, [cause, receive]] of Object.entries(discards)) {
    it.effect(`learns how many messages were discarded because ${why}`, () =>
      Effect.gen(function* () {
        const { node, observer } = yield* start()
        yield* receive(node.cluster)
        yield* pass(1)
        const sender = yield* node.cluster.openSender("mail")
        for (let count = 0; count < 3; count++) yield* sender.send(node.cluster.self.name, Buffer.from("no number"))
        const { reports } = yield* collect(observer.observe(peer, { activity: true }))
        yield* pass(9_000)
        assert.deepStrictEqual(reports().at(-1)?.discarded, [{ cause, channel: "mail", count: 3 }])
      })
    )
  }

  const cron = "*/20 * * * * *"
  it.effect.each<[string, (query: Effect.Effect<undefined, string>) => Layer.Layer<never, unknown, Cluster>]>([
    ["a job", (query) => Leader.layer("backup", query)],
    ["a schedule", (query) => Leader.layerSchedule("backup", { cron }, () => query)],
    ["a schedule's lastRun", (lastRun) => Leader.layerSchedule("backup", { cron, lastRun }, () => Effect.void)]
  ])("learns that %s keeps failing, and that it has recovered", ([, layerOf]) =>
    Effect.gen(function* () {
      const { node, observer } = yield* start()
      let isDown = true
      const layer = layerOf(Effect.suspend(() => (isDown ? Effect.fail("the database is down") : Effect.undefined)))
      yield* Effect.forkScoped(Effect.provideService(Layer.launch(layer), Cluster, node.cluster))
      const { reports } = yield* collect(observer.observe(peer, { activity: true }))
      yield* TestClock.adjust("100 seconds")
      assert.deepStrictEqual(reports().at(-1)?.failingJobs, ["backup"])
      isDown = false
      yield* TestClock.adjust("100 seconds")
      assert.deepStrictEqual(reports().at(-1)?.failingJobs, [])
    }).pipe(Effect.provideService(References.MinimumLogLevel, "None"))
  )

  it.effect("treats an invalid report as malformed", () =>
    Effect.gen(function* () {
      const { observer } = yield* start((frame) => {
        if (frame[0] !== types.inquire) return frame
        return Buffer.from([types.inquire, ...Buffer.from('{"about":"something else"}')])
      })
      const { fiber, tags } = yield* collect(observer.observe(peer, { activity: true }))
      yield* pass(500)
      assert.deepStrictEqual(tags(), ["Up", "Synced"])
      assert.strictEqual((yield* Fiber.join(fiber)).reason, "malformed")
    })
  )
})

describe("an observer that hasn't asked for activity", () => {
  it.effect("treats a report as malformed, rather than emitting an event that its caller doesn't know", () =>
    Effect.gen(function* () {
      const question = Buffer.from([types.inquire, ...Buffer.from('{"about":"activity"}')])
      const { observer } = yield* start((frame) => (frame[0] === types.heartbeat ? question : frame))
      const { fiber, tags } = yield* collect(observer.observe(peer))
      yield* pass(500)
      assert.deepStrictEqual(tags(), ["Up", "Synced"])
      assert.strictEqual((yield* Fiber.join(fiber)).reason, "malformed")
    })
  )
})
