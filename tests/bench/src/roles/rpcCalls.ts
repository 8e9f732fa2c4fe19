/** The calls of the benchmark as a group of effect/rpc, with its client for any protocol. */
import * as Effect from "effect/Effect"
import * as Rpc from "effect/rpc/Rpc"
import type * as RpcClient from "effect/rpc/RpcClient"
import type { RpcClientError } from "effect/rpc/RpcClientError"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { calling } from "./calling.ts"
import { type Client, type Sink, messagesOf, numbered } from "./sink.ts"

export const Calls = RpcGroup.make(
  Rpc.make("Push", { payload: { bytes: Schema.Uint8Array } }),
  Rpc.make("Echo", { payload: { bytes: Schema.Uint8Array }, success: Schema.Uint8Array }),
  Rpc.make("List", {
    payload: { size: Schema.Int, count: Schema.Int, together: Schema.Int },
    success: Schema.Uint8Array,
    stream: true
  })
)

export const handlers = (sink: Sink) =>
  Calls.toLayer({
    Push: ({ bytes }) =>
      sink.mode === "unread" ? Effect.promise(() => sink.untilRead()) : Effect.sync(() => sink.count(bytes.length)),
    Echo: ({ bytes }) => Effect.succeed(bytes),
    List: ({ count, size, together }) => {
      const messages = messagesOf(size)
      return Stream.range(1, count, together).pipe(
        Stream.map((index) => messages[index & 15] as Uint8Array<ArrayBuffer>)
      )
    }
  })

/** The number of calls in flight when messages are sent one way. */
const maxInFlight = 256

export const clientOf = (
  calls: RpcClient.FromGroup<typeof Calls, RpcClientError>,
  run: <A>(effect: Effect.Effect<A, RpcClientError>) => Promise<A>
): Client => {
  let next = 0
  const flood = (size: number, count: number, sent: (count: number) => void) => {
    const messages = messagesOf(size)
    let begun = 0
    let done = 0
    const worker = Effect.gen(function* () {
      while (begun < count) {
        yield* calls.Push({ bytes: messages[begun++ & 15] as Uint8Array<ArrayBuffer> }, { discard: true })
        sent(++done)
      }
    })
    return Effect.all(
      Array.from({ length: maxInFlight }, () => worker),
      { concurrency: "unbounded", discard: true }
    )
  }
  const { pings, requests } = calling((size) => Effect.suspend(() => calls.Echo({ bytes: numbered(size, next++) })))
  const stream = Effect.fnUntraced(function* (size: number, count: number, together: number) {
    const received = yield* Stream.runFold(
      calls.List({ size, count, together }),
      () => 0,
      (sum, element) => sum + element.length
    )
    if (received !== size * count) return yield* Effect.die(`received ${received} bytes instead of ${size * count}`)
  })
  return {
    flood: (size, count, sent) => run(flood(size, count, sent)),
    ping: (size, count) => run(pings(size, count)),
    request: (size, count, concurrency) => run(requests(size, count, concurrency)),
    stream: (size, count, together) => run(stream(size, count, together))
  }
}
