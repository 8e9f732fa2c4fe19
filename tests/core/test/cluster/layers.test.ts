import { assert, describe, it } from "@effect/vitest"
import { Channel, Cluster, Leader, Presence, Topics } from "@gc/core"
import { TestNodes } from "@gc/testkit"
import { Clock, Context, Effect, Exit, Fiber, Layer, Metric, Schema, Scope, Stream, type Tracer } from "effect"
import { TestClock } from "effect/testing"
import { AsyncLocalStorage } from "node:async_hooks"
import { failures, logging } from "../support/background.ts"
import { scheduling } from "../support/schedules.ts"

const cron = "*/5 * * * * *"
const key = "gc/schedule/test/report"
const everyFailure = Object.values<() => Effect.Effect<never, unknown>>(failures)

const count = (lines: ReadonlyArray<string>, part: string) => lines.filter((line) => line.includes(part)).length

/** Builds a layer with a logger that adds its warnings and errors to `lines`. */
const build = <A, E, R>(node: TestNodes.TestNode, layer: Layer.Layer<A, E, R>, lines: Array<string>) =>
  node.build(Layer.provide(layer, logging(lines)))

describe("Leader.layer", () => {
  it.effect.each(Object.entries<() => Effect.Effect<never, unknown>>(failures))(
    "logs a job that %s, cleans up, and hands it over",
    ([, fail]) =>
      Effect.gen(function* () {
        const { nodes } = yield* TestNodes.make(["a", "b"])
        const [lines, steps]: [Array<string>, Array<string>] = [[], []]
        for (const [host, node] of Object.entries(nodes)) {
          const note = (step: string) => Effect.sync(() => steps.push(`${host} ${step}`))
          const job = Effect.andThen(
            Effect.acquireRelease(note("starts"), () => note("stops")),
            host === "a" ? Effect.suspend(fail) : Effect.void
          )
          yield* build(node, Leader.layer("import", job), lines)
        }
        yield* TestClock.adjust("10 seconds")
        assert.deepStrictEqual(steps, ["a starts", "a stops", "b starts"])
        assert.strictEqual(count(lines, "the job import failed"), 1)
        yield* nodes.b.stop
        yield* TestClock.adjust("1 second")
        assert.deepStrictEqual(steps.slice(3, 5), ["b stops", "a starts"])
      })
  )

  it.effect("doubles a failing job's restart delay up to 30 s, and resets it after a minute's run", () =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["a"])
      const starts: Array<number> = []
      const job = Effect.gen(function* () {
        if (starts.push(yield* Clock.currentTimeMillis) === 8) yield* Effect.sleep("1 minute")
        return yield* Effect.fail("away")
      })
      yield* build(nodes.a, Leader.layer("import", job, { settle: 0 }), [])
      yield* TestClock.adjust("155 seconds")
      const gaps = starts.slice(1).map((at, index) => Math.round((at - (starts[index] ?? 0)) / 1_000))
      assert.deepStrictEqual(gaps, [1, 2, 4, 8, 16, 30, 30, 61, 2])
    })
  )

  it.effect("keeps its name while it has withdrawn, and waits if its metadata has filled up in the meantime", () =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["a"])
      const lines: Array<string> = []
      let starts = 0
      const job = Effect.suspend(() => (starts++ === 0 ? Effect.fail("away") : Effect.void))
      yield* build(nodes.a, Leader.layer("import", job, { settle: 0 }), lines)
      yield* TestClock.adjust(100)
      assert.strictEqual((yield* Effect.flip(nodes.a.build(Leader.layer("import", job)))).key, "name")
      yield* Effect.scoped(
        Effect.gen(function* () {
          for (let index = 0; yield* Effect.isSuccess(nodes.a.cluster.annotate(`filler${index}`, "x")); index++);
          yield* TestClock.adjust("1500 millis")
        })
      )
      assert.deepStrictEqual([starts, count(lines, "cannot make this node a candidate")], [1, 1])
      yield* TestClock.adjust("2 seconds")
      assert.strictEqual(starts, 2)
    })
  )

  it.effect("stays the leader until its job has stopped, and logs a failure of the job's cleanup", () =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["a", "b"])
      const lines: Array<string> = []
      let [running, most] = [0, 0]
      const stop = Effect.suspend(() => (running--, Effect.die("cannot flush")))
      const job = Effect.andThen(
        Effect.sync(() => (most = Math.max(most, ++running))),
        Effect.ensuring(Effect.never, Effect.delay(stop, "2 seconds"))
      )
      for (const node of Object.values(nodes)) yield* build(node, Leader.layer("import", job), lines)
      yield* TestClock.adjust("10 seconds")
      yield* nodes.a.stop
      yield* TestClock.adjust("5 seconds")
      assert.deepStrictEqual([running, most, lines.length, count(lines, "cannot flush")], [1, 1, 1, 1])
    })
  )

  it.effect("fails to build if an option is invalid or the name is taken", () =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["a"])
      const store = { get: () => Effect.undefined, set: () => Effect.void }
      const schedule = (options: object) => Leader.layerSchedule("x", { cron, ...options }, () => Effect.void)
      yield* nodes.a.build(Leader.layer("taken", Effect.void))
      const wrong = [
        ["name", Leader.layer("taken", Effect.void)],
        ["name", Leader.layerSchedule("taken", { cron }, () => Effect.void)],
        ["minMembers", Leader.layer("x", Effect.void, { minMembers: 0 })],
        ["cron", schedule({ cron: "often" })],
        ["lastRun", schedule({ lastRun: () => 0 })],
        ["store", schedule({ store })],
        ["store", schedule({ store: Effect.succeed({}) })],
        ["store", schedule({ store: Effect.succeed(store), lastRun: Effect.undefined })]
      ] as const
      for (const [option, layer] of wrong) assert.strictEqual((yield* Effect.flip(nodes.a.build(layer))).key, option)
    })
  )
})

// scheduleWorlds.long.test.ts checks the guarantees of a schedule. These tests cover what its worlds don't look at.
describe("Leader.layerSchedule", () => {
  /** A schedule on one node, whose store takes `writeTime` for each write. */
  const stored = Effect.fnUntraced(function* (values: Map<string, string>, writeTime: number) {
    const { nodes } = yield* TestNodes.make(["a"])
    const [lines, runs]: [Array<string>, Array<number>] = [[], []]
    const store = Effect.succeed<Leader.Store>({
      get: (name) => Effect.sync(() => values.get(name)),
      set: (name, value) => Effect.map(Effect.sleep(writeTime), () => void values.set(name, value))
    })
    const layer = Leader.layerSchedule("report", { cron, store }, (due) => Effect.sync(() => runs.push(+due / 1_000)))
    yield* build(nodes.a, layer, lines)
    return { lines, runs, node: nodes.a }
  })

  it.effect.each(["", "7", "1970-01-01 00:00:05", "1970-13-45T00:00:00Z"])("logs and replaces an invalid %j", (text) =>
    Effect.gen(function* () {
      const values = new Map([[key, text]])
      const { lines, runs } = yield* stored(values, 0)
      yield* TestClock.adjust("11 seconds")
      assert.deepStrictEqual([runs, values.get(key), lines.length], [[5, 10], "1970-01-01T00:00:10.000Z", 1])
      assert.include(lines[0], `contains "${text}" under "${key}"`)
    })
  )

  it.effect("runs on time while writes to the store hang, and logs that it cannot store", () =>
    Effect.gen(function* () {
      const { lines, node, runs } = yield* stored(new Map(), Infinity)
      yield* TestClock.adjust("41 seconds")
      yield* node.stop
      assert.deepStrictEqual(runs, [5, 10, 15, 20, 25, 30, 35, 40])
      assert.deepStrictEqual([lines.length, count(lines, "cannot store"), count(lines, "is stopping")], [3, 3, 1])
    })
  )

  it.effect("finishes a write to the store before it stops", () =>
    Effect.gen(function* () {
      const values = new Map<string, string>()
      const { lines, node } = yield* stored(values, 2_000)
      yield* TestClock.adjust("5500 millis")
      yield* node.stop
      assert.deepStrictEqual([values.get(key), lines], ["1970-01-01T00:00:05.000Z", []])
    })
  )

  it.effect("doesn't let a former leader's retried write overwrite the time of a later run", () =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      const writes: Array<string> = []
      let isCutOff = true
      for (const [host, node] of Object.entries(nodes)) {
        const store = Effect.succeed<Leader.Store>({
          get: () => Effect.sync(() => writes.at(-1)),
          set: (_, value) =>
            host === "a" && isCutOff ? Effect.fail("away") : Effect.sync(() => void writes.push(value))
        })
        const layer = Leader.layerSchedule("report", { cron, store }, () => Effect.void)
        yield* build(node, layer, [])
      }
      yield* TestClock.adjust("6 seconds")
      yield* run(nodes.a.cluster.leave)
      yield* TestClock.adjust("5 seconds")
      isCutOff = false
      yield* TestClock.adjust("3 seconds")
      // The new leader finds the store empty, and first writes a starting time.
      assert.deepStrictEqual(writes.slice(1), ["1970-01-01T00:00:10.000Z"])
    })
  )

  const storedAtStart = Effect.succeed("1970-01-01T00:00:00Z")

  /** A schedule on each host, whose store answers a read with `get`. */
  const reading = Effect.fnUntraced(function* (
    hosts: ReadonlyArray<string>,
    get: (host: string) => Effect.Effect<string, unknown>
  ) {
    const { nodes } = yield* TestNodes.make(hosts)
    const [lines, runs]: [Array<string>, Array<string>] = [[], []]
    for (const [host, node] of Object.entries(nodes)) {
      const store = Effect.succeed<Leader.Store>({ get: () => get(host), set: () => Effect.void })
      const run = (due: Date) => Effect.sync(() => runs.push(`${host} ${+due / 1_000}`))
      yield* build(node, Leader.layerSchedule("report", { cron: "*/30 * * * * *", store }, run), lines)
    }
    return { runs, handovers: () => count(lines, "the store has not returned the last run for 60 s") }
  })

  it.effect.each([
    ["fails", Effect.fail("denied")],
    ["hangs", Effect.never]
  ] as const)("hands leadership over after a minute if only the leader's store %s", ([, fault]) =>
    Effect.gen(function* () {
      const { handovers, runs } = yield* reading(["a", "b"], (host) => (host === "a" ? fault : storedAtStart))
      yield* TestClock.adjust("95 seconds")
      assert.deepStrictEqual([runs, handovers()], [["b 30", "b 60", "b 90"], 1])
    })
  )

  it.effect.each([
    [["a"], 0],
    [["a", "b"], 2]
  ] as const)("stops handing over if no candidate can read, until one can again (%j)", ([hosts, expected]) =>
    Effect.gen(function* () {
      let isDown = true
      const { handovers } = yield* reading(hosts, () => (isDown ? Effect.fail("away") : storedAtStart))
      yield* TestClock.adjust("200 seconds")
      assert.strictEqual(handovers(), expected)
      isDown = false
      yield* TestClock.adjust("35 seconds")
      isDown = true
      yield* TestClock.adjust("100 seconds")
      assert.strictEqual(handovers(), expected + Math.sign(expected))
    })
  )

  it.effect("doesn't repeat a run on a new leader whose own store is out of date", () =>
    Effect.gen(function* () {
      const { nodes, start } = yield* TestNodes.make(["a"])
      const runs: Array<number> = []
      const schedule = () => {
        let value = "1970-01-01T00:00:00Z"
        const store = Effect.succeed<Leader.Store>({
          get: () => Effect.sync(() => value),
          set: (_, next) => Effect.sync(() => void (value = next))
        })
        return Leader.layerSchedule("report", { cron: "* * * * *", store }, (due) => Effect.sync(() => runs.push(+due)))
      }
      yield* nodes.a.build(schedule())
      yield* TestClock.adjust("70 seconds")
      yield* (yield* start("b")).build(schedule())
      yield* Effect.andThen(TestClock.adjust("5 seconds"), nodes.a.kill)
      yield* TestClock.adjust("50 seconds")
      assert.deepStrictEqual(runs, [60_000, 120_000])
    })
  )

  it.effect.each(["nothing", "a slow store"])("counts only failed runs as unstored if it stores to %s", (memory) =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["a"])
      let [runs, value]: [number, string | undefined] = [0, undefined]
      const store = Effect.succeed<Leader.Store>({
        get: () => Effect.sync(() => value),
        set: (_, next) => Effect.map(Effect.sleep(500), () => void (value = next))
      })
      const run = () => (++runs % 3 === 0 ? Effect.fail("away") : Effect.void)
      yield* build(nodes.a, Leader.layerSchedule("report", memory === "nothing" ? { cron } : { cron, store }, run), [])
      yield* TestClock.adjust("31 seconds")
      const counts = (yield* Metric.snapshot).flatMap((each) =>
        each.id === "gc_schedule_runs_total" && each.type === "Counter"
          ? [`${each.attributes?.["result"]} ${each.state.count}`]
          : []
      )
      assert.deepStrictEqual(counts.toSorted(), ["stored 4", "unstored 2"])
    }).pipe(Effect.provideService(Metric.MetricRegistry, new Map()))
  )

  it.effect("gives each run a root span, and logs a run that fails while it is stopping", () =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["a"])
      const [lines, spans]: [Array<string>, Array<Tracer.Span>] = [[], []]
      const run = Effect.map(Effect.currentSpan, (span) => spans.push(span)).pipe(
        Effect.andThen(Effect.never),
        Effect.ensuring(Effect.die("cannot roll back"))
      )
      const layer = Leader.layerSchedule("report", { cron }, () => run)
      yield* Effect.withSpan(build(nodes.a, layer, lines), "startup")
      yield* TestClock.adjust("6 seconds")
      yield* nodes.a.stop
      const seen = spans.map(({ attributes, name, parent }) => [name, parent._tag, attributes.get("gc.due")])
      assert.deepStrictEqual(seen, [["report", "None", "1970-01-01T00:00:05.000Z"]])
      assert.match(lines[0] ?? "", /^the scheduled run of report .* failed .*cannot roll back/)
    })
  )

  it.effect("repeats no run if it has no store and the clock is set back", () =>
    Effect.gen(function* () {
      const { jump, on, pass } = yield* scheduling("2027-01-01T00:00:30Z")
      const runs: Array<string> = []
      const options = { cron: "*/10 * * * *", timeZone: "UTC" }
      const run = (due: Date) => Effect.sync(() => runs.push(due.toISOString().slice(11, 16)))
      yield* on("a", Layer.launch(Leader.layerSchedule("report", options, run)))
      for (const minutes of [0, 30, -5, 5]) {
        jump(minutes * 60_000)
        yield* pass(15)
      }
      assert.deepStrictEqual(runs, ["00:10", "00:20", "00:30"])
    })
  )
})

const Entry = Schema.Struct({ id: Schema.Int, text: Schema.String })
class Audit extends Channel.Service<Audit>()("test/Audit", { name: "audit", schema: Entry }) {}
class Chat extends Topics.Service<Chat>()("test/Chat", { name: "chat", schema: Schema.Int }) {}
class Online extends Presence.Service<Online>()("test/Online", { name: "online", schema: Schema.Null }) {}

type Handle = (id: number) => Effect.Effect<unknown, unknown, Scope.Scope>

/** For each feature, a layer that handles numbers, and an effect that sends one to the other nodes. */
const features = {
  "a channel": {
    handler: (handle: Handle) => Audit.layerHandler(({ message }) => handle(message.id)),
    send: (id: number) => Audit.use((audit) => Effect.asVoid(audit.broadcast({ id, text: "" })))
  },
  "a topic": {
    handler: (handle: Handle) =>
      Chat.layerHandler("lobby", (event) => handle(event._tag === "Gap" ? -1 : event.message)),
    send: (id: number) => Chat.use((chat) => chat.publish("lobby", id))
  }
}

describe.each(Object.entries(features))("the handler of %s", (_, feature) => {
  const Services = Layer.merge(Audit.layer, Chat.layer)
  /** Sends the numbers up to `length` to a handler on another node. */
  const deliver = Effect.fnUntraced(function* (length: number, handle: Handle) {
    const { nodes } = yield* TestNodes.make(["a", "b"])
    const lines: Array<string> = []
    const handler: Layer.Layer<never, unknown, Audit | Chat> = feature.handler(handle)
    yield* build(nodes.b, Layer.provide(handler, Services), lines)
    const services = yield* nodes.a.build(Services)
    yield* TestClock.adjust("1 second")
    for (let id = 0; id < length; id++)
      yield* Effect.provide<void, unknown, Audit | Chat, Audit | Chat>(feature.send(id), services)
    yield* TestClock.adjust("1 second")
    return { lines, node: nodes.b }
  })

  it.effect("fails to build without the layer of its service", () =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["a"])
      const alone = feature.handler(() => Effect.void) as Layer.Layer<never, unknown>
      assert.match(String(yield* Effect.exit(nodes.a.build(alone))), /Service not found: test\/(Audit|Chat)/)
    })
  )

  it.effect("is logged and called again after any failure, one message at a time and in its own scope", () =>
    Effect.gen(function* () {
      const steps: Array<string> = []
      const { lines } = yield* deliver(everyFailure.length, (id) =>
        Effect.acquireRelease(
          Effect.sync(() => steps.push(`open ${id}`)),
          () => Effect.map(Effect.sleep(10), () => steps.push(`close ${id}`))
        ).pipe(Effect.andThen(Effect.suspend(everyFailure[id] as () => Effect.Effect<never, unknown>)))
      )
      assert.deepStrictEqual(
        steps,
        everyFailure.flatMap((_fail, id) => [`open ${id}`, `close ${id}`])
      )
      assert.deepStrictEqual(
        [lines.length, count(lines, "continuing with")],
        [everyFailure.length, everyFailure.length]
      )
    })
  )

  it.effect.each([0, 1])("is interrupted when its node stops, which logs %i failures of its finalizers", (errors) =>
    Effect.gen(function* () {
      let isStopped = false
      const stop = Effect.suspend(() => ((isStopped = true), errors > 0 ? Effect.die("bug") : Effect.void))
      const { lines, node } = yield* deliver(1, () => Effect.ensuring(Effect.never, Effect.delay(stop, 100)))
      yield* node.stop
      assert.deepStrictEqual([isStopped, lines.length], [true, errors])
    })
  )

  it.effect("doesn't see the AsyncLocalStorage of the request that built its layer", () =>
    Effect.gen(function* () {
      const tenant = new AsyncLocalStorage<string>()
      const seen: Array<string | undefined> = []
      const fork = Effect.runForkWith(yield* Effect.context<Scope.Scope>())
      yield* Fiber.join(
        tenant.run("acme", () => fork(deliver(1, () => Effect.sync(() => seen.push(tenant.getStore())))))
      )
      assert.deepStrictEqual(seen, [undefined])
    })
  )
})

describe("Channel.Service", () => {
  const large = (id: number) => ({ id, text: "x".repeat(4_000) })

  it.effect("doesn't make senders wait for a node that only sends, or whose reader has ended", () =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["web1", "web2", "former"])
      const lines: Array<string> = []
      const audit = Context.get(yield* nodes.web1.build(Audit.layer), Audit)
      yield* nodes.web2.build(Audit.layer)
      const { messages } = Context.get(yield* build(nodes.former, Audit.layer, lines), Audit)
      yield* audit.send("node@former", large(0))
      yield* run(Stream.runHead(messages))
      const startedAt = yield* Clock.currentTimeMillis
      yield* run(Effect.forEach(Array.from({ length: 1_000 }).keys(), (id) => audit.broadcast(large(id))))
      assert.isBelow((yield* Clock.currentTimeMillis) - startedAt, 1_000)
      yield* TestClock.adjust("6 seconds")
      assert.strictEqual(count(lines, "dropped 1000 incoming messages"), 1)
    }).pipe(Effect.provide(logging([])))
  )

  it.effect("keeps unread messages for the next reader, whose slowness makes the sender wait again", () =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      const audit = Context.get(yield* nodes.a.build(Audit.layer), Audit)
      const { messages } = Context.get(yield* nodes.b.build(Audit.layer), Audit)
      for (const id of [0, 1]) yield* audit.broadcast(large(id))
      yield* run(Stream.runHead(messages))
      yield* TestClock.adjust("4 seconds")
      const read: Array<number> = []
      yield* Effect.forkChild(Stream.runForEach(messages, ({ message }) => (read.push(message.id), Effect.never)))
      yield* TestClock.adjust(10)
      const sending = yield* Effect.forkChild(Effect.replicateEffect(audit.broadcast(large(2)), 1_000))
      yield* TestClock.adjust("10 seconds")
      assert.deepStrictEqual([read, sending.pollUnsafe()], [[1], undefined])
    })
  )

  it.effect("logs that its channel is open elsewhere, and reads it once it is free", () =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["a"])
      const [lines, read]: [Array<string>, Array<number>] = [[], []]
      const scope = yield* Scope.make()
      yield* Scope.provide(nodes.a.cluster.unstableInternals().channels.open("audit"), scope)
      const handler = Audit.layerHandler(({ message }) => Effect.sync(() => read.push(message.id)))
      const audit = Context.get(yield* build(nodes.a, Layer.provideMerge(handler, Audit.layer), lines), Audit)
      yield* Scope.close(scope, Exit.void)
      yield* audit.send("node@a", large(7))
      yield* TestClock.adjust("2 seconds")
      assert.deepStrictEqual([read, count(lines, "cannot read the channel audit")], [[7], 1])
    })
  )
})

describe("the layers of leaders, topics, channels and presences", () => {
  it.effect("wait for discovery only once for each node", () =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      const waits: Array<string> = []
      const on = (host: "a" | "b") =>
        Layer.succeed(Cluster.Cluster, {
          ...nodes[host].cluster,
          awaitDiscovery: () => Effect.map(Effect.sleep("3 seconds"), () => void waits.push(host))
        })
      const first = Leader.layer("import", Effect.void).pipe(Layer.provide(Chat.layer), Layer.provide(Audit.layer))
      const app = Layer.provideMerge(Layer.provide(Online.layer, on("b")), Layer.provide(first, on("a")))
      const online = Context.get(yield* run(Layer.build(app)), Online)
      assert.deepStrictEqual([waits, online.name], [["a", "b"], "online"])
    })
  )
})
