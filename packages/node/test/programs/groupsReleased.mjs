// Joins an Effect node of this checkout and one of the last release in one process. Each serves a group that the other calls with
// different schemas, and the program prints the results.
import { Context, Effect, Layer, Logger, Schema, Stream } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { current, released } from "./releasedPackages.mjs"

const maxMessageSize = 2 ** 16

const groupOf = (Note) =>
  RpcGroup.make(
    Rpc.make("Put", { payload: { note: Note }, success: Note }),
    Rpc.make("Rows", { success: Note, stream: true }),
    Rpc.make("Upload", { payload: Schema.Uint8Array, success: Note })
  )
// Without its shape, a value of one of these schemas can't be read with the other.
const [Served, Called] = [groupOf(Schema.String), groupOf(Schema.UndefinedOr(Schema.String))]

const handlers = Served.toLayer({
  Put: ({ note }, { headers }) => Effect.succeed(`${note} ${headers.tenant}`),
  Rows: () => Stream.range(1, 100).pipe(Stream.map(String), Stream.rechunk(1)),
  Upload: () => Effect.succeed("stored")
})

const start = Effect.fnUntraced(function* ({ Cluster, ClusterRpc, Static, Tcp }, name, seeds) {
  const options = { cluster: "tests", node: `${name}@127.0.0.1`, cookie: `hex:${"5a".repeat(32)}`, maxMessageSize }
  const node = yield* Layer.build(
    Layer.provide(Cluster.layer(options), [Static.layer(seeds), Tcp.layer({ host: "127.0.0.1", port: 0 })])
  )
  // The long names fill the metadata, so the last group is only in the separate list.
  const fillers = Array.from({ length: 100 }, (_, index) => String(index).padStart(60, "a"))
  for (const group of [`${name}.shown`, ...fillers, `${name}.listed`.padEnd(60, "-")]) {
    yield* Effect.provide(Layer.build(Layer.provide(ClusterRpc.layerServer(group, Served), handlers)), node)
  }
  return {
    addresses: Context.get(node, Cluster.Cluster).self.addresses.map(({ port }) => `127.0.0.1:${port}`),
    clientOf: (group) => Effect.provide(ClusterRpc.makeClients(group, Called), node)
  }
})

const call = Effect.fnUntraced(function* (node, group) {
  const { any } = yield* node.clientOf(group)
  return {
    put: yield* any.Put({ note: "tea" }, { headers: { tenant: "7" } }),
    rows: (yield* Stream.runCollect(any.Rows())).join()
  }
})

/** Makes the first call of a client with a request that has no room for the mark of its shape. */
const upload = Effect.fnUntraced(function* (node, group) {
  const { any } = yield* node.clientOf(group)
  for (let size = maxMessageSize; ; size--) {
    const result = yield* Effect.result(any.Upload(new Uint8Array(size)))
    if (result._tag === "Success") return result.success
    if (!result.failure.message.includes("maxMessageSize")) return yield* Effect.fail(result.failure)
  }
})

const program = Effect.gen(function* () {
  const newNode = yield* start(current, "new", [])
  const oldNode = yield* start(released, "old", newNode.addresses)
  const callBoth = (node, name) =>
    Effect.all({ shown: call(node, `${name}.shown`), listed: call(node, `${name}.listed`.padEnd(60, "-")) })
  return {
    fromOld: yield* callBoth(oldNode, "new"),
    fromNew: yield* callBoth(newNode, "old"),
    upload: yield* upload(oldNode, "new.shown")
  }
})

const results = await Effect.runPromise(Effect.provideService(Effect.scoped(program), Logger.LogToStderr, true))
console.log(`${JSON.stringify(results)}\ndone`)
