/** The calls of the benchmark as a group of effect/rpc, with its client for any protocol. */
import * as Effect from "effect/Effect"
import * as Rpc from "effect/rpc/Rpc"
import type * as RpcClient from "effect/rpc/RpcClient"
import type { RpcClientError } from "effect/rpc/RpcClientError"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import { calling } from "./calling.ts"
import { type Client, type Sink, messagesOf, numbered } from "./sink.ts"

export const Calls = RpcGroup.make(
  Rpc.make("Push", { payload: { bytes: Schema.Uint8Array } }),
  Rpc.make("Echo", { payload: { bytes: Schema.Uint8Array }, success: Schema.Uint8Array })
)

export const handlers = (sink: Sink) =>
  Calls.toLayer({
    Push: ({ bytes }) => Effect.sync(() => sink.count(bytes.length)),
    Echo: ({ bytes }) => Effect.succeed(bytes)
  })

/** The number of calls in flight when messages are sent one way. */
const maxInFlight = 256

export const clientOf = (
  calls: RpcClient.FromGroup<typeof Calls, RpcClientError>,
  run: <A>(effect: Effect.Effect<A, RpcClientError>) => Promise<A>
): Client => {
  let next = 0
  const flood = (size: number, count: number) => {
    const messages = messagesOf(size)
    let begun = 0
    const worker = Effect.gen(function* () {
      while (begun < count) {
        yield* calls.Push({ bytes: messages[begun++ & 15] as Uint8Array<ArrayBuffer> }, { discard: true })
      }
    })
    return Effect.all(
      Array.from({ length: maxInFlight }, () => worker),
      { concurrency: "unbounded", discard: true }
    )
  }
  const { pings, requests } = calling((size) => Effect.suspend(() => calls.Echo({ bytes: numbered(size, next++) })))
  return {
    flood: (size, count) => run(flood(size, count)),
    ping: (size, count) => run(pings(size, count)),
    request: (size, count, concurrency) => run(requests(size, count, concurrency))
  }
}
