// Runs the app with the Effect API. Each piece is a layer, and all of them close side by side, after the background work.
import { runMain } from "@effect/platform-node/NodeRuntime"
import { Channel, Cluster, Leader, Program, Topics } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as Registry from "@gc/registry"
import * as Procedures from "@gc/rpc/Procedures"
import * as Tcp from "@gc/transport-tcp"
import { Effect, FiberSet, Layer, ManagedRuntime, Schema, Stream } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { setTimeout as sleep } from "node:timers/promises"
import { appOf, choose } from "./app.mjs"

class Events extends Topics.Service()("Events", { name: "events", schema: Schema.String }) {}

class Devices extends Registry.Service()("Devices", { name: "devices", input: Schema.String, output: Schema.String }) {}

const groupOf = (names) =>
  RpcGroup.make(...names.map((name) => Rpc.make(name, { payload: Schema.String, success: Schema.String })))

class Calls extends Procedures.Service()("Calls", { group: groupOf(["checkout", "export"]) }) {}

export const start = async (settings, options, say, onReady) => {
  const { seeds, way } = settings
  let run
  let members
  let runTask
  const calls = new Set()
  const awaited = (effect) => {
    const call = run(effect)
    calls.add(call)
    return call.finally(() => calls.delete(call))
  }
  const gc = {
    isStopping: () => Effect.runSync(members)[0].state === "stopping",
    send: (channel, node, id) => run(services[channel].use(({ send }) => send(node, id))),
    sendToAny: (channel, id) =>
      run(
        Effect.flatMap(
          Cluster.Cluster.use(({ members }) => members),
          (members) => services[channel].use(({ send }) => send(choose(members), id))
        )
      ),
    broadcast: (channel, id) => run(services[channel].use(({ broadcast }) => broadcast(id))),
    publish: (topic, message) => run(Events.use(({ publish }) => publish(topic, message))),
    call: (name, id) => awaited(Calls.use(({ any }) => any[name](id)).pipe(Effect.timeout(10_000))),
    commandAny: (id) =>
      awaited(Devices.use(({ call }) => call(choose(Effect.runSync(members)), id, { timeout: 10_000 }))),
    waitUntil: (work) => void runTask(reported(work)),
    follow: (topic, begin, isLast) =>
      run(
        Effect.scoped(
          Effect.gen(function* () {
            const events = yield* Events.use(({ subscribe }) => subscribe(topic))
            const reading = Stream.runForEachWhile(events, ({ message }) =>
              Effect.promise(async () => !(await isLast(message)))
            )
            yield* Effect.all([Effect.promise(begin), reading], { concurrency: 2 })
          })
        )
      )
  }
  const app = appOf(settings, gc, say)
  const reported = (work) => Effect.map(Effect.promise(work), (line) => void (line && say(...line)))
  const each =
    (handle) =>
    ({ from, message }) =>
      reported(async () => (message === undefined ? ["gap", from] : handle(message, from)))

  const services = {}
  for (const name of Object.keys(app.channels))
    services[name] = class extends Channel.Service()(name, { name, schema: Schema.String }) {}
  const readerOf = ([name, handle]) => services[name].layerHandler(each(handle))
  const serverOf = ([name, handle]) => {
    const group = groupOf([name])
    const handlers = group.toLayer({
      [name]: (id) =>
        Effect.as(
          reported(() => handle(id)),
          "ok"
        )
    })
    return Layer.provide(Procedures.layerServer(group), handlers)
  }
  const holdOf = ([key, handle]) => {
    const handler = (id) =>
      Effect.as(
        reported(() => handle(id)),
        "ok"
      )
    return Layer.effectDiscard(Devices.use(({ hold }) => hold(key, handler)))
  }
  const background = Effect.gen(function* () {
    const tasks = yield* FiberSet.make()
    runTask = yield* FiberSet.runtime(tasks)()
    yield* Effect.addFinalizer(() => FiberSet.awaitEmpty(tasks))
  })
  const jobOf = ([name, begin]) =>
    Leader.layer(name, Effect.acquireRelease(Effect.sync(begin), reported), { settle: 200 })
  const scheduleOf = ([name, handle]) =>
    Leader.layerSchedule(name, { cron: "* * * * * *", settle: 200 }, (due) =>
      Effect.uninterruptible(reported(() => handle(due)))
    )
  const watching = Effect.gen(function* () {
    const { events, messageGaps } = yield* Cluster.Cluster
    members = (yield* Cluster.Cluster).members
    run = Effect.runPromiseWith(yield* Effect.context())
    const print = (stream) => Effect.forkScoped(Stream.runForEach(stream, (line) => Effect.sync(() => say(...line))))
    yield* print(Stream.map(messageGaps, ({ member }) => ["gap", member]))
    const downs = Stream.filter(events, ({ _tag }) => _tag === "Down")
    yield* print(Stream.map(downs, ({ member }) => ["down", member.name]))
  })
  // Closing the clients would cancel the calls in progress, so an app has to wait for those that it wants to finish.
  const awaitingCalls = Effect.addFinalizer(() => Effect.promise(() => Promise.allSettled(calls)))
  const ClusterLive = Layer.provide(Cluster.layer(options), [
    Static.layer(seeds),
    Tcp.layer({ host: "127.0.0.1", port: 0 })
  ])
  const WorkLive = Layer.mergeAll(
    Layer.empty,
    ...Object.entries(app.channels).map(readerOf),
    ...Object.entries(app.subscriptions).map(([topic, handle]) => Events.layerHandler(topic, each(handle))),
    ...Object.entries(app.procedures).map(serverOf),
    ...Object.entries(app.holds).map(holdOf),
    ...Object.entries(app.jobs).map(jobOf),
    ...Object.entries(app.schedules).map(scheduleOf)
  )
  const AppLive = Layer.effectDiscard(background).pipe(
    Layer.provide(WorkLive),
    Layer.provide([Layer.effectDiscard(watching), Layer.effectDiscard(awaitingCalls)]),
    Layer.provide([Events.layer, Calls.layer, Devices.layer, ...Object.values(services).map(({ layer }) => layer)]),
    Layer.provideMerge(ClusterLive)
  )
  const main = Cluster.Cluster.useSync((cluster) => {
    onReady(`127.0.0.1:${cluster.self.addresses[0].port}`, app, gc, (count) => run(cluster.awaitMembers(count)))
  })
  if (way === "ManagedRuntime") {
    const runtime = ManagedRuntime.make(AppLive)
    process.once(
      "SIGTERM",
      () =>
        void sleep(settings.delay)
          .then(() => runtime.dispose())
          .then(() => process.exit())
    )
    return runtime.runPromise(main)
  }
  const program = Effect.provide(Effect.andThen(main, Effect.never), AppLive)
  return way === "runMain" ? runMain(program) : Program.run(program)
}
