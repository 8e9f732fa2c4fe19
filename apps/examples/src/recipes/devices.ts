import { Cluster, Presence } from "@gc/core"
import * as ClusterRpc from "@gc/rpc"
import {
  Clock,
  Context,
  Effect,
  Latch,
  Layer,
  Schedule,
  Schema,
  Stream
} from "effect"
import { Rpc, RpcGroup } from "effect/rpc"

class Away extends Schema.TaggedError<Away>()("Away", {}) {}
const payload = {
  device: Schema.String,
  id: Schema.String,
  text: Schema.String
}
const group = RpcGroup.make(
  Rpc.make("Command", { payload, success: Schema.String, error: Away })
)
type Ask = (id: string, text: string) => Effect.Effect<string>

const make = Effect.gen(function* () {
  const { self } = yield* Cluster.Cluster
  const holders = yield* Presence.make("devices", Schema.Finite)
  const clients = yield* ClusterRpc.makeClients("devices", group)
  const held = new Map<string, { ask: Ask; closed: Latch.Latch }>()
  const close = (device: string) => held.get(device)?.closed.openUnsafe()
  const newest = Effect.fn(function* (device: string) {
    const all = [...(yield* holders.get(device))]
    return all.sort(
      (a, b) => b.value - a.value || (a.node < b.node ? -1 : 1)
    )[0]
  })

  yield* Stream.runForEach(holders.changes, ({ key }) =>
    Effect.map(newest(key), (entry) => entry?.node !== self.name && close(key))
  ).pipe(Effect.forkScoped)

  const handlers = group.toLayerHandler("Command", ({ device, id, text }) => {
    const connection = held.get(device)
    if (connection === undefined) return Effect.fail(new Away())
    const away = Effect.andThen(connection.closed.await, () => new Away())
    return Effect.raceFirst(connection.ask(id, text), away)
  })
  const server = ClusterRpc.layerServer("devices", group)
  yield* Layer.build(Layer.provide(server, handlers))

  const hold = Effect.fn(function* (device: string, ask: Ask) {
    // This outranks the known entries, even if this server's clock is behind.
    const next = ((yield* newest(device))?.value ?? 0) + 1
    const now = yield* Clock.currentTimeMillis
    yield* holders.publish(device, Math.max(now, next))
    const closed = yield* Effect.acquireRelease(Latch.make(), (latch) => {
      if (held.get(device)?.closed === latch) held.delete(device)
      return latch.open
    })
    close(device)
    held.set(device, { ask, closed })
    yield* closed.await
  }, Effect.scoped)

  // Each command waits for the earlier ones, which it could otherwise overtake.
  const queues = new Map<string, Array<Latch.Latch>>()
  const awaitTurn = Effect.fn(function* (device: string) {
    const turn = yield* Effect.acquireRelease(Latch.make(), (own) => {
      const rest = queues.get(device)?.filter((each) => each !== own) ?? []
      if (rest.length > 0) queues.set(device, rest)
      else queues.delete(device)
      return rest[0]?.open ?? Effect.void
    })
    const earlier = queues.get(device) ?? []
    queues.set(device, [...earlier, turn])
    if (earlier.length > 0) yield* turn.await
  })

  const send = Effect.fn(function* (device: string, text: string) {
    yield* awaitTurn(device)
    const input = { device, id: crypto.randomUUID(), text }
    const attempt = Effect.flatMap(newest(device), (entry) =>
      entry ? clients.to(entry.node).Command(input) : Effect.fail(new Away())
    )
    return yield* Effect.retry(attempt, {
      // Back off, so that many waiting commands don't keep the server busy.
      schedule: Schedule.min([
        Schedule.exponential("100 millis"),
        Schedule.spaced("1 second")
      ]),
      while: (error) => ClusterRpc.failureOf(error)?.permanent !== true
    })
  }, Effect.scoped)
  const command = (device: string, text: string) =>
    Effect.timeout(send(device, text), "15 seconds")

  return { hold, command }
})

export class Devices extends Context.Service<Devices>()("Devices", { make }) {
  static readonly layer = Layer.effect(Devices, make)
}
