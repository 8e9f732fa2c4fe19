import { assert, describe, it } from "@effect/vitest"
import * as Channel from "@gc/core/Channel"
import * as Presence from "@gc/core/Presence"
import * as Topics from "@gc/core/Topics"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as References from "effect/References"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import * as ClusterRpc from "../src/index.ts"
import * as Procedures from "../src/Procedures.ts"
import { makeNodesWith } from "./support/nodes.ts"

type Plain = Schema.Codec<unknown, unknown>

const formats = ["a group", "procedures"] as const

const exitOf = Effect.fnUntraced(function* <A, E, R>(effect: Effect.Effect<A, E, R>) {
  const fiber = yield* Effect.forkChild(Effect.exit(effect))
  yield* TestClock.adjust("1 second")
  return yield* Fiber.join(fiber)
})

const errorOf = (exit: Exit.Exit<unknown, unknown>): unknown => (Exit.isFailure(exit) ? Cause.squash(exit.cause) : exit)

/** Serves calls that take, give, stream or throw a value. */
const start = Effect.fnUntraced(function* (format: (typeof formats)[number], schema: Plain, value: unknown) {
  const { a, b } = yield* makeNodesWith("lan", "a", "b")
  const group = RpcGroup.make(
    Rpc.make("take", { payload: { value: schema } }),
    Rpc.make("give", { success: schema }),
    Rpc.make("list", { payload: { value: Schema.optionalKey(schema) }, success: schema, stream: true }),
    Rpc.make("die")
  )
  const handlers = group.toLayer({
    take: () => Effect.void,
    give: () => Effect.succeed(value),
    list: () => Stream.make(value),
    die: () => Effect.die(value)
  })
  const isGroup = format === "a group"
  const server = isGroup ? ClusterRpc.layerServer("values", group) : Procedures.layerServer(group)
  yield* b
    .run(Layer.build(Layer.provide(server, handlers)))
    .pipe(Effect.provideService(References.MinimumLogLevel, "None"))
  return yield* a.run(isGroup ? ClusterRpc.makeClients("values", group) : Procedures.makeClients(group))
})

class Row extends Schema.Class<Row>("Row")({ data: Schema.Unknown }) {}

const Tree: Plain = Schema.Struct({ data: Schema.Any, below: Schema.Array(Schema.suspend(() => Tree)) })

/** Schemas that accept any value somewhere, and how to put a value there. */
const openSchemas: ReadonlyArray<readonly [string, Plain, (data: object) => unknown]> = [
  ["Unknown", Schema.Unknown, (data) => ({ data })],
  ["Any", Schema.Any, (data) => ({ data })],
  ["ObjectKeyword", Schema.ObjectKeyword, (data) => data],
  ["an optional Unknown", Schema.Struct({ data: Schema.optional(Schema.Unknown) }), (data) => ({ data })],
  ["Unknown in a record", Schema.Record(Schema.String, Schema.Unknown), (data) => ({ first: 1, data })],
  ["Unknown in a tuple", Schema.Tuple([Schema.String, Schema.Unknown]), (data) => ["a", data]],
  ["Unknown in a class", Row, (data) => new Row({ data })],
  ["Unknown in a map", Schema.ReadonlyMap(Schema.String, Schema.Unknown), (data) => new Map([["a", data]])],
  ["Any in a recursive schema", Tree, (data) => ({ data: 1, below: [{ data, below: [] }] })]
]

const samples = [
  [{ a: [1] }, true],
  [new Set([1]), false],
  [{ a: Number.NaN }, false],
  [new Uint8Array(1), false]
] as const

describe.each(openSchemas)("with %s, only a value that JSON keeps", (_, schema, wrap) => {
  it.effect.each(formats)("travels in %s", (format) =>
    Effect.forEach(samples, ([data, isKept]) =>
      Effect.gen(function* () {
        const value = wrap(data)
        const { any } = yield* start(format, schema, value)
        const calls = [any.take({ value }), any.give(), Stream.runDrain(any.list({}))]
        for (const call of calls) assert.strictEqual(Exit.isSuccess(yield* exitOf(Effect.asVoid(call))), isKept)
        if (isKept) assert.deepStrictEqual(yield* exitOf(any.give()), Exit.succeed(value))
      }).pipe(Effect.scoped)
    )
  )

  it.effect("travels in a channel, a topic and a presence", () =>
    Effect.gen(function* () {
      const { a, b } = yield* makeNodesWith("lan", "a", "b")
      const channel = yield* a.run(Channel.make("values", schema))
      const topics = yield* a.run(Topics.make("values", schema))
      const presence = yield* yield* exitOf(a.run(Presence.make("values", schema)))
      for (const [data, isKept] of samples) {
        const value = wrap(data)
        const sends = [channel.send(b.name, value), topics.publish("x", value), presence.publish("x", value)]
        for (const send of sends) assert.strictEqual(Exit.isSuccess(yield* exitOf(Effect.asVoid(send))), isKept)
      }
    })
  )
})

describe("a Date in a union that starts with ObjectKeyword", () => {
  it.effect("makes a channel and a topic fail, instead of arriving empty", () =>
    Effect.gen(function* () {
      const { a, b } = yield* makeNodesWith("lan", "a", "b")
      const schema = Schema.Union([Schema.ObjectKeyword, Schema.Date])
      const channel = yield* a.run(Channel.make("values", schema))
      const topics = yield* a.run(Topics.make("values", schema))
      for (const send of [channel.send(b.name, new Date(0)), topics.publish("x", new Date(0))]) {
        const { reason } = yield* yield* exitOf(Effect.flip(Effect.asVoid(send)))
        assert.include(reason.message, "JSON would turn this Date into {}")
      }
    })
  )
})

const Nested: Plain = Schema.Array(Schema.suspend(() => Nested))

describe.each(formats)("in %s", (format) => {
  it.effect.each([
    ["a recursive schema", Nested],
    ["Schema.Unknown", Schema.Unknown],
    ["Schema.Any", Schema.Any]
  ] as const)("a request that is very deep for %s is answered, or ends with EncodeFailed", ([, schema]) =>
    Effect.gen(function* () {
      const value: unknown = JSON.parse(`${"[".repeat(100_000)}${"]".repeat(100_000)}`)
      const { any } = yield* start(format, schema, [])
      for (const call of [any.take({ value }), Stream.runDrain(any.list({ value }))]) {
        const exit = yield* exitOf(call)
        // In a group, only `JSON.stringify` walks such a value, and it needs no stack for that.
        if (format === "a group" && schema !== Nested) {
          assert.isTrue(Exit.isSuccess(exit))
          continue
        }
        const error = errorOf(exit)
        assert.instanceOf(error, Channel.EncodeFailed)
        assert.include(error.message, "nested too deeply")
      }
    })
  )

  it.effect("a call for an undefined key or node runs nowhere", () =>
    Effect.gen(function* () {
      const clients = yield* start(format, Schema.Int, 1)
      for (const client of [
        clients.for(undefined as never),
        clients.for(null as never),
        clients.to(undefined as never)
      ]) {
        for (const call of [Effect.asVoid(client.give()), Stream.runDrain(client.list({}))]) {
          const error = yield* yield* exitOf(Effect.flip(call))
          assert.strictEqual(ClusterRpc.failureOf(error)?.reason, "notSent")
          assert.match(ClusterRpc.failureOf(error)?.message ?? "", /its (key|node) is (undefined|null); pass /)
        }
      }
    })
  )
})

describe("a plain object that the handler of a procedure throws", () => {
  it.effect.each([{ message: "duplicate key" }, {}])("keeps its code, and its fields stay out of the message", (more) =>
    Effect.gen(function* () {
      const { any } = yield* start("procedures", Schema.Int, { code: "23505", details: "ada@example.org", ...more })
      const error = errorOf(yield* exitOf(any.die())) as Error & { readonly code?: string }
      assert.strictEqual(error.code, "23505")
      assert.notInclude(`${error.message} ${error.stack}`, "ada@")
    })
  )
})
