import { assert, describe, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import { TestNodes } from "@gc/testkit"
import * as Cause from "effect/Cause"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcClient from "effect/rpc/RpcClient"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as ClusterRpc from "../src/index.ts"
import { makeProtocols } from "../src/unstable/Protocols.ts"
import { chunksOf } from "../src/internal/parts.ts"

const Row = Schema.Struct({ id: Schema.Int, text: Schema.String })
type Row = typeof Row.Type

const Table = RpcGroup.make(
  Rpc.make("Rows", { success: Row, error: Schema.String, stream: true }),
  Rpc.make("Die", { success: Schema.Void })
)

const ids = (count: number): Array<number> => Array.from({ length: count }, (_, index) => index + 1)

/** A stream whose chunks have one row each. */
const singly = (count: number, rowOf = (id: number): Row => ({ id, text: "" })): Stream.Stream<Row> =>
  Stream.mapEffect(Stream.range(1, count), (id) => Effect.sync(() => rowOf(id)))

/** Serves a stream on a simulated network with a round-trip time of 1 ms. */
const serve = Effect.fnUntraced(function* (rows: Stream.Stream<Row, string>, disableFatalDefects = true) {
  const { nodes, run } = yield* TestNodes.make(["a", "b"], { network: { latency: "500 micros" } })
  const handlers = Table.toLayer({ Rows: () => rows, Die: () => Effect.die("fatal") })
  const server = Layer.provide(ClusterRpc.layerServer("table", Table, { disableFatalDefects }), handlers)
  yield* run(nodes.a.build(Layer.provide(server, Logger.layer([]))))
  const onCaller = Effect.provideService(Cluster.Cluster, nodes.b.cluster)
  const { any: client } = yield* onCaller(ClusterRpc.makeClients("table", Table))
  yield* run(Effect.sleep("100 millis"))
  /** Returns the ids of the rows that arrive, and how the stream ends. */
  const read = Effect.gen(function* () {
    const received: Array<number> = []
    const exit = yield* run(
      Effect.exit(Stream.runForEach(client.Rows(), ({ id }) => Effect.sync(() => received.push(id))))
    )
    return { exit, received }
  })
  return { client, onCaller, read, run, serverName: nodes.a.cluster.self.name }
})

describe("a stream of single rows", () => {
  it.effect("needs far fewer round trips than rows", () =>
    Effect.gen(function* () {
      const { read } = yield* serve(singly(2_000))
      const [time, { received }] = yield* Effect.timed(read)
      assert.deepStrictEqual(received, ids(2_000))
      assert.isAtMost(Duration.toMillis(time), 100)
    })
  )

  it.effect("delivers each row as it was when the handler emitted it", () =>
    Effect.gen(function* () {
      const reused = { id: 0, text: "" }
      const { read } = yield* serve(singly(200, (id) => Object.assign(reused, { id })))
      assert.deepStrictEqual((yield* read).received, ids(200))
    })
  )

  it.effect.each([
    { end: "an error", last: Stream.fail("broken"), expected: /broken/ },
    { end: "an interruption", last: Stream.fromEffect(Effect.interrupt), expected: /interrupt/i },
    { end: "a row that can't be encoded", last: Stream.make({ id: 0.5, text: "" }), expected: /Failed to encode/ }
  ])("delivers all rows that precede $end", ({ expected, last }) =>
    Effect.gen(function* () {
      const { read } = yield* serve(Stream.concat(singly(100), last as Stream.Stream<Row, string>))
      const { exit, received } = yield* read
      assert.deepStrictEqual(received, ids(100))
      assert.match(Exit.isFailure(exit) ? Cause.pretty(exit.cause) : "", expected)
    })
  )

  it.effect("delivers all rows that precede one that the caller's schema rejects, even to a slow reader", () =>
    Effect.gen(function* () {
      const { onCaller, run } = yield* serve(singly(200))
      const Strict = Schema.Struct({ ...Row.fields, id: Schema.Int.check(Schema.isLessThanOrEqualTo(100)) })
      const group = RpcGroup.make(Rpc.make("Rows", { success: Strict, error: Schema.String, stream: true }))
      const { any: client } = yield* onCaller(ClusterRpc.makeClients("table", group))
      const received: Array<number> = []
      const reading = Stream.runForEach(client.Rows(undefined, { streamBufferSize: 1 }), ({ id }) =>
        Effect.map(Effect.sleep("1 millis"), () => received.push(id))
      )
      const exit = yield* run(Effect.exit(reading))
      assert.deepStrictEqual(received, ids(100))
      assert.isTrue(Exit.hasDies(exit))
    })
  )

  it.effect("keeps its order when small and large rows alternate", () =>
    Effect.gen(function* () {
      const { read } = yield* serve(singly(100, (id) => ({ id, text: "x".repeat(id % 20 === 0 ? 100_000 : 200) })))
      assert.deepStrictEqual((yield* read).received, ids(100))
    })
  )

  it.effect.each([
    { size: 0, taken: 3_000, lead: 2 * 1_024 },
    { size: 10_000, taken: 100, lead: 2 * 7 }
  ])("stops its handler at most $lead rows of $size bytes ahead of a caller that pauses", ({ lead, size, taken }) =>
    Effect.gen(function* () {
      let made = 0
      const { client, run } = yield* serve(singly(100_000, (id) => ({ id: (made = id), text: "x".repeat(size) })))
      const reading = Stream.runForEach(client.Rows(undefined, { streamBufferSize: 1 }), ({ id }) =>
        id === taken ? Effect.never : Effect.void
      )
      yield* run(Effect.timeoutOption(reading, "1 second"))
      // One batch of rows is buffered by the caller, and another by the server.
      assert.isAtMost(made, taken + 1 + lead)
      assert.isAbove(made, taken + lead / 2)
    })
  )

  it.effect("stops its handler when a fatal defect in another call has ended it", () =>
    Effect.gen(function* () {
      let made = 0
      const { client, run } = yield* serve(
        singly(20_000, (id) => ({ id: (made = id), text: "" })),
        false
      )
      const die = Effect.delay(client.Die(), "12 millis")
      yield* run(Effect.all([Effect.exit(Stream.runDrain(client.Rows())), Effect.exit(die)], { concurrency: 2 }))
      yield* run(Effect.sleep("100 millis"))
      assert.isBelow(made, 2_000)
    })
  )

  it.effect("reaches a caller that can only read one chunk per message, as Effect's own client does", () =>
    Effect.gen(function* () {
      const { onCaller, run, serverName } = yield* serve(singly(50))
      const protocols = yield* onCaller(makeProtocols("table"))
      const protocol = yield* protocols.to(serverName)
      const client = yield* Effect.provideService(RpcClient.make(Table), RpcClient.Protocol, protocol)
      const rows = yield* run(Stream.runCollect(client.Rows()))
      assert.deepStrictEqual(
        rows.map(({ id }) => id),
        ids(50)
      )
    })
  )
})

describe("chunksOf", () => {
  const lengthsIn = (part: Uint8Array): Array<number> => chunksOf(part).map(({ length }) => length)

  it("returns a truncated or malformed remainder as the last chunk, for the decoder to reject", () => {
    assert.deepStrictEqual(lengthsIn(Uint8Array.of(1, 7, 9, 7)), [2, 2])
    assert.deepStrictEqual(lengthsIn(new Uint8Array(9).fill(0xff)), [9])
    assert.deepStrictEqual(lengthsIn(new Uint8Array()), [0])
  })

  it("returns at most 1,025 chunks, however many the message contains", () => {
    assert.lengthOf(chunksOf(new Uint8Array(100_000)), 1_025)
  })
})
