// Joins an Effect node of this checkout and an @gc/node of the given release in one process, and prints what each gets from calling the other.
import * as Cluster from "@gc/core/Cluster"
import * as Static from "@gc/discovery-static"
import { folderOf } from "@gc/harness/released"
import * as Procedures from "@gc/rpc/Procedures"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Fiber, Latch, Layer, Logger, Schema, Stream } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { once } from "node:events"
import { pathToFileURL } from "node:url"

const released = await import(pathToFileURL(`${folderOf(process.argv[2])}/packages/node/src/index.ts`).href)

const shared = { cluster: "tests", cookie: `hex:${"5a".repeat(32)}` }
const tcp = { host: "127.0.0.1", port: 0 }
const old = await released.join(
  { ...shared, node: "old@127.0.0.1", transport: { tcp }, discovery: { static: { nodes: [] } } },
  { environment: false, signals: false }
)
// Headers and streamed answers came with 0.1.0.
const hasStreams = "stream" in old

const SoldOut = Schema.TaggedStruct("SoldOut", { message: Schema.String })
const group = RpcGroup.make(
  Rpc.make("echo", { payload: Schema.Date, success: Schema.Date }),
  Rpc.make("fail", { error: SoldOut }),
  Rpc.make("items", { success: Schema.String, stream: true }),
  Rpc.make("wait")
)
const [started, cancelled] = [Latch.makeUnsafe(), Latch.makeUnsafe()]
const expectCancel = (cancel) =>
  Effect.all([started.await, cancel, cancelled.await, started.close, cancelled.close]).pipe(Effect.as("cancelled"))

old.serve("old.echo", (message) => message)
old.serve("old.fail", () => Promise.reject(Object.assign(new Error("no tea"), { code: "SoldOut" })))
old.serve("old.items", (_, { headers }) => (hasStreams ? ReadableStream.from(["a", headers.tenant]) : "a"))
old.serve("old.wait", (_, { signal }) => {
  started.openUnsafe()
  return once(signal, "abort").then(() => void cancelled.openUnsafe())
})

const served = group.prefix("new.")
const handlers = served.toLayer({
  "new.echo": (date) => Effect.succeed(date),
  "new.fail": () => Effect.fail({ _tag: "SoldOut", message: "no tea" }),
  "new.items": (_, { headers }) => Stream.make("b", headers.tenant),
  "new.wait": () => Effect.onInterrupt(Effect.andThen(started.open, Effect.never), () => cancelled.open)
})

const program = Effect.gen(function* () {
  const { any } = yield* Procedures.makeClients(group.prefix("old."))
  const options = { headers: { tenant: "7" } }
  const waiting = yield* Effect.forkChild(any["old.wait"]())
  const fromEffect = {
    wait: yield* expectCancel(Fiber.interrupt(waiting)),
    answer: (yield* Effect.withSpan(any["old.echo"](new Date(3), options), "request")).getTime(),
    error: yield* Effect.flip(any["old.fail"]()),
    items: yield* Stream.runCollect(any["old.items"](undefined, options))
  }
  const call = (work) => Effect.promise(() => work.catch(({ code, message }) => ({ code, message })))
  const controller = new AbortController()
  old.call("new.wait", undefined, { signal: controller.signal }).catch(() => {})
  const fromOld = {
    wait: yield* expectCancel(Effect.sync(() => controller.abort())),
    answer: yield* call(old.call("new.echo", new Date(3))),
    error: yield* call(old.call("new.fail")),
    ...(hasStreams && { items: yield* call(Array.fromAsync(old.stream("new.items", undefined, options))) })
  }
  return { fromEffect, fromOld }
})

const layer = Procedures.layerServer(served).pipe(
  Layer.provide(handlers),
  Layer.provideMerge(Cluster.layer({ ...shared, node: "new@127.0.0.1" })),
  Layer.provide([Static.layer(old.self.addresses), Tcp.layer(tcp)]),
  Layer.provide(Layer.succeed(Logger.LogToStderr, true))
)
const results = await Effect.runPromise(Effect.provide(Effect.scoped(program), layer))
await old.leave()
console.log(`${JSON.stringify(results)}\ndone`)
