import { assert, describe, it } from "@effect/vitest"
import { Channel, Topics } from "@gc/core"
import * as Wrapper from "@gc/node/effect"
import { TestNodes } from "@gc/testkit"
import { Cause, Effect, Layer, Logger, References, Schema, Stream } from "effect"

const name = "ada\n\u001b\u009b\u2028\u202e"
const escaped = String.raw`ada\u000a\u001b\u009b\u2028\u202e`
const error = new Error(`no such user ${name}`)

class Chat extends Topics.Service()("Chat", { name: "chat", schema: Schema.String }) {}
class Orders extends Channel.Service()("Orders", { name, schema: Schema.String }) {}

/** Builds a layer on one node, lets another send to its topic and channel, and returns the log lines that contain `text`. */
const linesOf = (layer, message: unknown, text: string) => {
  const lines = []
  const logger = Logger.make(({ cause, fiber, message }) => {
    const line = [message, ...Object.values(fiber.getRef(References.CurrentLogAnnotations))].join(" ")
    lines.push({ line, cause })
  })
  return Effect.gen(function* () {
    const { nodes, run } = yield* TestNodes.make(["a", "b"])
    yield* nodes.a.build(layer)
    const send = Effect.gen(function* () {
      const channel = yield* Channel.make(name, Schema.Json)
      yield* Effect.sleep("1 second")
      yield* Chat.use((chat) => chat.publish(name, "hello"))
      for (let count = 0; count < 3; count++) yield* channel.broadcast(message)
    })
    yield* nodes.b.build(Layer.provide(Layer.effectDiscard(send), Chat.layer))
    yield* run(Effect.sleep("12 seconds"))
    for (const { line } of lines) assert.notMatch(line, /[\p{Cc}\u2028\u202e]/u)
    const found = lines.filter(({ line }) => line.includes(text))
    assert.isNotEmpty(found, lines.map(({ line }) => line).join("\n"))
    for (const { line } of found) assert.include(line, escaped)
    return found
  }).pipe(Effect.scoped, Effect.provide(Logger.layer([logger])))
}

describe("a name that a user has typed is escaped for Effect's logger", () => {
  const fail = () => Effect.fail(error)
  const OrdersLive = Layer.provide(Orders.layerHandler(fail), Orders.layer)

  it.effect.each([
    ["topic", Layer.provide(Chat.layerHandler(name, fail), Chat.layer)],
    ["channel", OrdersLive]
  ] as const)("if the handler of a %s fails, whose error stays as it is", ([kind, layer]) =>
    Effect.map(linesOf(layer, "hello", `the handler for the ${kind}`), ([{ cause }]) =>
      assert.strictEqual(Cause.squash(cause), error)
    )
  )

  it.effect("if a channel skips a message", () => linesOf(OrdersLive, 7, "skipped a message"))

  it.effect("if a channel's reader leaves messages behind", () => {
    const readOne = Orders.use(({ messages }) => Effect.forkScoped(Stream.runHead(messages)))
    return linesOf(Layer.provide(Layer.effectDiscard(readOne), Orders.layer), "hello", "dropped 2")
  })

  it.effect("if a schema of @gc/node/effect rejects a key", () => {
    const schema = Schema.toStandardSchemaV1(Schema.Record(Schema.String, Schema.String))
    const listen = Effect.map(Wrapper.make, (cluster) => cluster.channel(name, { schema }).on("message", () => {}))
    return linesOf(Layer.effectDiscard(listen), { [name]: 7 }, "skipped a message")
  })

  it.effect("if a listener of @gc/node/effect leaves messages behind", () => {
    const readOne = Effect.map(Wrapper.make, (cluster) => cluster.channel(name).once("message", () => {}))
    return linesOf(Layer.effectDiscard(readOne), "hello", "dropped 2")
  })
})
