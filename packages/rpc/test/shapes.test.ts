import { assert, describe, it } from "@effect/vitest"
import { type Call, callsOf } from "@gc/core/unstable/Calls"
import * as Cluster from "@gc/core/Cluster"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { createHash } from "node:crypto"
import { deflateRawSync } from "node:zlib"
import * as ClusterRpc from "../src/index.ts"
import { codecFor } from "../src/internal/codecs.ts"
import { binary } from "../src/internal/serialization.ts"
import { Exchange } from "../src/internal/shapes/exchange.ts"
import { idAt } from "../src/internal/shapes/stamps.ts"
import { findShape } from "../src/internal/shapes/store.ts"
import { nodeOnSocket } from "./support/linked.ts"

const idOf = (deflated: Uint8Array): Buffer => createHash("sha256").update(deflated).digest().subarray(0, 8)

/** Writes the definition of a shape, as the protocol page describes it. */
const definitionOf = (deflated: Uint8Array, id = idOf(deflated)): Buffer => {
  const length = Buffer.alloc(4)
  length.writeUInt32BE(deflated.length)
  return Buffer.concat([Buffer.of(0, 2), id, length, deflated])
}

/** Returns what a reader of any JSON gets from a member that sends a frame with this shape, or else the error. */
const read = (shape: unknown, frame: Uint8Array = Buffer.of(1, 0x20)): unknown => {
  const deflated = deflateRawSync(JSON.stringify(shape))
  const value = new Exchange().receive(Buffer.concat([definitionOf(deflated), Buffer.of(0, 1), idOf(deflated), frame]))
  const exit = Schema.decodeUnknownExit(codecFor(Schema.Json))(value)
  assert.isFalse(Exit.hasDies(exit))
  return Exit.isSuccess(exit) ? exit.value : String(exit.cause)
}

/** Returns a shape in which each type is made from the index of the one before it. */
const chain = (length: number, make: (before: number) => unknown) => [
  ["string"],
  ...Array.from({ length }, (_, index) => make(index))
]

describe("a shape from a member", () => {
  it("is read as in the example of the protocol page", () => {
    const shape = [["integer"], ["string"], ["optional", [1]], ["struct", [0, 2], ["id", "note"]]]
    const Order = Schema.Struct({ id: Schema.Int, note: Schema.optionalKey(Schema.String) })
    assert.deepStrictEqual(read(shape, Schema.encodeSync(binary(Order))({ id: 7, note: "tea" })), {
      id: 7,
      note: "tea"
    })
  })

  it.for<readonly [string, unknown, string]>([
    ["inflates to over 1 MiB", [["literal", [], "a".repeat(2 ** 20)]], "longer than 1048576 bytes"],
    ["is too deep", chain(200, (before) => ["option", [before]]), "128 levels deep"],
    ["doubles at each level", chain(60, (before) => ["result", [before, before]]), "more than 65536 types"],
    ["is only itself", [["lazy", [0]]], "128 levels deep"],
    [
      "is a union of itself",
      [
        ["lazy", [1]],
        ["union", [0]]
      ],
      "128 levels deep"
    ],
    ["contains itself without a lazy type", [["option", [0]]], "a later type"],
    ["lacks a type", [["lazy", [7]]], "a missing type"],
    ["would register symbols", [["symbol"]], "has symbols"],
    ["has a huge symbol", [["symbolLiteral", [], "a".repeat(70_000)]], "too many symbols"],
    ["has an unknown kind", [["constructor"]], "doesn't know"],
    ["is no list", { length: 1 }, "not a list of types"]
  ])("is rejected if it %s", ([, shape, why]) => {
    assert.include(read(shape), why)
  })

  it("needs no translation if only its compression differs from the reader's", () => {
    // No translation could use this shape, because its symbol is too long.
    const key = "a".repeat(70_000)
    const Huge = Schema.UniqueSymbol(Symbol.for(key))
    const deflated = deflateRawSync(JSON.stringify([["symbolLiteral", [], key]]), { level: 0 })
    const value = [Buffer.of(0, 1), idOf(deflated), Schema.encodeSync(binary(Huge))(Symbol.for(key))]
    const received = new Exchange().receive(Buffer.concat([definitionOf(deflated), ...value]))
    assert.deepStrictEqual(Schema.decodeSync(codecFor(Huge))(received), Symbol.for(key))
  })

  it.for([
    ["string", "a", "a".repeat(100_000)],
    ["name of a field", "a".repeat(100_000), "a"]
  ] as const)("can't turn a small frame into a huge value by repeating a long %s", ([, name, text]) => {
    const exitOf = (success: Schema.Codec<unknown>) => codecFor(Schema.Exit(success, Schema.Never, Schema.Never))
    const [writer, reader] = [exitOf(Schema.Array(Schema.Struct({ [name]: Schema.String }))), exitOf(Schema.Json)]
    const send = (length: number) =>
      Schema.decodeExit(reader)(Schema.encodeSync(writer)(Exit.succeed(Array(length).fill({ [name]: text }))))
    assert.isTrue(Exit.isSuccess(send(3)))
    assert.include(String(Exit.match(send(400), { onFailure: String, onSuccess: () => "" })), "too large to translate")
  })

  it("is ignored if its ID is wrong", () => {
    const id = Buffer.from("12345678")
    new Exchange().receive(definitionOf(deflateRawSync("[]"), id))
    assert.isUndefined(findShape(id.toString("latin1")))
  })

  it("is only confirmed while the store has room, and otherwise makes way for later ones", () => {
    // The store belongs to the process, so put it back for the tests that follow.
    const store = Reflect.get(globalThis, Symbol.for("@gc/rpc/shapes"))
    const before = { ...store }
    Object.assign(store, { kept: new Map(), recent: new Map(), keptBytes: 0, recentBytes: 0 })
    try {
      const exchange = new Exchange()
      const shapes = Array.from({ length: 10 }, (_, index) => Buffer.alloc(600_000, index))
      for (const shape of shapes) exchange.receive(definitionOf(shape))
      const stored = shapes.flatMap((shape, index) => (findShape(idOf(shape).toString("latin1")) ? [index] : []))
      assert.deepStrictEqual(stored, [0, 1, 2, 7, 8, 9])
      const confirmations = shapes.slice(0, 3).flatMap((shape) => [0, 3, ...idOf(shape)])
      assert.deepStrictEqual([...exchange.send(new Uint8Array(), 1_000)], confirmations)
    } finally {
      Object.assign(store, before)
    }
  })
})

const carry = (writer: Schema.Codec<unknown>, reader: Schema.Codec<unknown>, value: unknown): unknown =>
  Schema.decodeSync(codecFor(reader))(Schema.encodeSync(codecFor(writer))(value))

describe("a translation", () => {
  const Fields = Schema.Record(Schema.String, Schema.Unknown)
  const Tree: Schema.Codec<unknown> = Schema.Union([
    Schema.suspend(() => Schema.Record(Schema.String, Tree)),
    Schema.Uint8Array
  ])

  it.for<readonly [string, Schema.Codec<unknown>, unknown]>([
    ["bytes beside a record", Schema.Union([Fields, Schema.Uint8Array]), Uint8Array.of(137, 80)],
    ["a date beside a union with a record", Schema.Union([Schema.NullOr(Fields), Schema.Date]), new Date(7)],
    ["bytes in a recursive union", Tree, { logo: Uint8Array.of(137, 80) }],
    ["a list of items without bytes", Schema.Array(Schema.Void), [undefined, undefined]]
  ])("keeps %s when an optional field is added", ([, body, value]) => {
    const [before, after] = [Schema.Struct({ body }), Schema.Struct({ body, owner: Schema.optionalKey(Schema.String) })]
    assert.deepStrictEqual(carry(before, after, { body: value }), { body: value })
    assert.deepStrictEqual(carry(after, before, { body: value }), { body: value })
  })

  it.for([
    ["is compiled once for two shapes, however large the schemas are", 20, 1],
    ["is dropped if members send too many other shapes for one schema", 33, 2]
  ] as const)("%s", ([, shapes, compilations]) => {
    const Country = Schema.Literals(Array.from({ length: 250 }, (_, index) => `C${shapes}.${index}`))
    const route = Schema.optionalKey(Schema.Tuple(Array.from({ length: 20 }, () => Country)))
    const readers = [Schema.Struct({ route }), Schema.Struct({ route })].map((schema) => codecFor(schema))
    // Only compiling reads the text of a shape.
    let reads = 0
    const values = Array.from({ length: shapes }, (_, index) => {
      const writer = Schema.Struct({ route, [`note${index}`]: Schema.optionalKey(Schema.String) })
      const value = Schema.encodeSync(codecFor(writer))({}) as Uint8Array
      const shape = findShape(idAt(value, 0))!
      const { deflated } = shape
      Object.defineProperty(shape, "deflated", { get: () => (reads++, deflated) })
      return value
    })
    for (const reader of readers)
      for (const value of values) assert.deepStrictEqual(Schema.decodeSync(reader)(value), {})
    assert.strictEqual(reads, compilations * shapes)
  })
})

describe("the exchange of shapes", () => {
  it("defines a shape in every message until a confirmation has arrived", () => {
    const [writer, reader] = [new Exchange(), new Exchange()]
    const value = Schema.encodeSync(codecFor(Schema.String))("tea") as Uint8Array
    const isDefined = () => writer.send(value, 1_000).length > value.length
    const reply = () => reader.send(new Uint8Array(), 1_000)
    assert.deepStrictEqual([...reader.receive(writer.send(value, 1_000))], [...value])
    // This reply is lost.
    reply()
    assert.isTrue(isDefined())
    reader.receive(writer.send(value, 1_000))
    writer.receive(reply())
    assert.isFalse(isDefined())
  })
})

const groupOf = (note: Schema.Codec<string | undefined>) => {
  const Order = Schema.Struct({ note, data: Schema.Uint8Array })
  return RpcGroup.make(
    Rpc.make("Put", { payload: Order, success: Schema.String }),
    Rpc.make("Rows", { success: Order, stream: true })
  )
}
const [Old, New] = [groupOf(Schema.String), groupOf(Schema.UndefinedOr(Schema.String))]
const order = { note: "tea", data: new Uint8Array() }

/** Serves the old group on one node, after `others` more names, and returns a client of another node. */
const deploy = Effect.fnUntraced(function* (group: typeof Old, others = 0) {
  const options = { maxMessageSize: 2 ** 16 }
  const server = yield* nodeOnSocket("server", [], options)
  const calls = yield* callsOf(server)
  for (let index = 0; index < others; index++) yield* calls.serve(`call.${String(index).padStart(50, "a")}`, () => {})
  const handlers = Old.toLayer({
    Put: ({ note }) => Effect.succeed(`${note}`),
    Rows: () => Stream.rechunk(Stream.make(order, order, order), 1)
  })
  yield* Layer.build(Layer.provide(ClusterRpc.layerServer("orders", Old), handlers)).pipe(
    Effect.provideService(Cluster.Cluster, server)
  )
  const caller = yield* nodeOnSocket("caller", [server], options)
  const { any } = yield* Effect.provideService(ClusterRpc.makeClients("orders", group), Cluster.Cluster, caller)
  return { any, caller, server }
})

const sized = (size: number) => ({ ...order, data: new Uint8Array(size) })
const overhead = Schema.encodeSync(binary(Old.requests.get("Put")!.payloadSchema))(sized(60_000)).length - 60_000
/** The size of the largest `data` that fits into a request. */
const largest = 2 ** 16 - 14 - "rpc.orders".length - 6 - "Put".length - overhead

describe("calls between different schemas", () => {
  it.live("use shapes if the group's name is only in the server's separate list", () =>
    Effect.gen(function* () {
      const { any, caller } = yield* deploy(New, 100)
      assert.strictEqual(yield* any.Put(order), "tea")
      assert.isFalse((yield* caller.members).some(({ metadata }) => "rpc.orders" in metadata))
    })
  )

  it.live("define the shape of a stream only in its first part", () =>
    Effect.gen(function* () {
      const { any, caller } = yield* deploy(New)
      const calls = yield* callsOf(caller)
      const [{ start }, kinds] = [calls, [] as Array<number | undefined>]
      const watched = (call: Call): void => {
        const onPart = call.onPart?.bind(call)
        call.onPart = (part) => (kinds.push(part[1]), onPart?.(part))
        start(call)
      }
      Object.assign(calls, { start: watched })
      assert.deepStrictEqual(yield* Stream.runCollect(any.Rows()), [order, order, order])
      assert.deepStrictEqual(kinds, [2, 1, 1])
    })
  )

  it.live("give the answer a shape even if the request had no room for one", () =>
    Effect.gen(function* () {
      const { caller } = yield* deploy(Old)
      const { payloadSchema } = Old.requests.get("Put")!
      const Wider = RpcGroup.make(
        Rpc.make("Put", { payload: payloadSchema, success: Schema.UndefinedOr(Schema.String) })
      )
      const { any } = yield* Effect.provideService(ClusterRpc.makeClients("orders", Wider), Cluster.Cluster, caller)
      assert.strictEqual(yield* any.Put(sized(largest)), "tea")
    })
  )

  it.live("leave as much room for a value as there is without shapes", () =>
    Effect.gen(function* () {
      const { any } = yield* deploy(Old)
      for (const size of [largest - 10, largest - 9, largest]) assert.strictEqual(yield* any.Put(sized(size)), "tea")
      assert.strictEqual(ClusterRpc.failureOf(yield* Effect.flip(any.Put(sized(largest + 1))))?.reason, "notSent")
    })
  )
})
