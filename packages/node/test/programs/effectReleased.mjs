// Joins an Effect node and an @gc/node in one process, and prints what each gets from calling the other. The argument, "effect" or "plain",
// says which of them runs the last release.
import { Effect, Fiber, Latch, Layer, Logger, Schema, Stream } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { once } from "node:events"
import { current, released } from "./releasedPackages.mjs"

const { Cluster, Procedures, Static, Tcp } = process.argv[2] === "effect" ? released : current
const { join } = process.argv[2] === "plain" ? released : current

const shared = { cluster: "tests", cookie: `hex:${"5a".repeat(32)}` }
const tcp = { host: "127.0.0.1", port: 0 }
const plain = await join(
  { ...shared, node: "plain@127.0.0.1", transport: { tcp }, discovery: { static: { nodes: [] } } },
  { environment: false, signals: false }
)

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

plain.serve("plain.echo", (message) => message)
plain.serve("plain.fail", () => Promise.reject(Object.assign(new Error("no tea"), { code: "SoldOut" })))
plain.serve("plain.items", (_, { headers }) => ReadableStream.from(["a", headers.tenant]))
plain.serve("plain.wait", (_, { signal }) => {
  started.openUnsafe()
  return once(signal, "abort").then(() => void cancelled.openUnsafe())
})

const served = group.prefix("effect.")
const handlers = served.toLayer({
  "effect.echo": (date) => Effect.succeed(date),
  "effect.fail": () => Effect.fail({ _tag: "SoldOut", message: "no tea" }),
  "effect.items": (_, { headers }) => Stream.make("b", headers.tenant),
  "effect.wait": () => Effect.onInterrupt(Effect.andThen(started.open, Effect.never), () => cancelled.open)
})

const program = Effect.gen(function* () {
  const { any } = yield* Procedures.makeClients(group.prefix("plain."))
  const options = { headers: { tenant: "7" } }
  const waiting = yield* Effect.forkChild(any["plain.wait"]())
  const fromEffect = {
    wait: yield* expectCancel(Fiber.interrupt(waiting)),
    answer: (yield* Effect.withSpan(any["plain.echo"](new Date(3), options), "request")).getTime(),
    error: yield* Effect.flip(any["plain.fail"]()),
    items: yield* Stream.runCollect(any["plain.items"](undefined, options))
  }
  const call = (work) => Effect.promise(() => work.catch(({ code, message }) => ({ code, message })))
  const controller = new AbortController()
  plain.call("effect.wait", undefined, { signal: controller.signal }).catch(() => {})
  const fromPlain = {
    wait: yield* expectCancel(Effect.sync(() => controller.abort())),
    answer: yield* call(plain.call("effect.echo", new Date(3))),
    error: yield* call(plain.call("effect.fail")),
    items: yield* call(Array.fromAsync(plain.stream("effect.items", undefined, options)))
  }
  return { fromEffect, fromPlain }
})

const layer = Procedures.layerServer(served).pipe(
  Layer.provide(handlers),
  Layer.provideMerge(Cluster.layer({ ...shared, node: "effect@127.0.0.1" })),
  Layer.provide([Static.layer(plain.self.addresses), Tcp.layer(tcp)]),
  Layer.provide(Layer.succeed(Logger.LogToStderr, true))
)
const results = await Effect.runPromise(Effect.provide(Effect.scoped(program), layer))
await plain.leave()
console.log(`${JSON.stringify(results)}\ndone`)
