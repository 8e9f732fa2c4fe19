import * as Channel from "@gc/core/Channel"
import * as Presence from "@gc/core/Presence"
import * as Topics from "@gc/core/Topics"
import * as Procedures from "@gc/rpc/Procedures"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { describe, expect, it, onTestFinished } from "vitest"
import type { Stage } from "../src/checks.ts"
import { EffectScene, type Step } from "../src/effectScene.ts"
import { lively } from "../src/lively.ts"
import { NodeScene } from "../src/nodeScene.ts"

type Send = (value: object) => unknown
type Arrive = (value: unknown) => void

const expectOneReading = async (scene: Stage, hasToJson: boolean, open: (arrive: Arrive) => Promise<Send>) => {
  onTestFinished(() => scene.close())
  const arrived: Array<unknown> = []
  const send = await open((value) => void arrived.push(value))
  await scene.advance(1_000)
  for (let seed = 1; seed <= 30; seed++) {
    expect(await scene.settle(() => send(lively(seed, hasToJson)))).toMatchObject({ hasFailed: false })
    await scene.until(() => arrived.length > 0)
    expect(arrived.splice(0), `seed ${seed}`).toEqual([JSON.parse(JSON.stringify(lively(seed, hasToJson)))])
  }
}

/** A path on which a handler sends the value. */
const answering =
  (wrap: (value: object) => unknown, read: (scene: NodeScene) => Promise<unknown>) =>
  (scene: NodeScene, arrive: Arrive): Send => {
    let next = {}
    scene.b.on("handlerError", () => {}).serve("get", () => wrap(next))
    return (value) => ((next = value), read(scene).then(arrive))
  }

const nodePaths: Readonly<Record<string, (scene: NodeScene, arrive: Arrive) => Send | Promise<Send>>> = {
  "a call": ({ a, b }, arrive) => (b.serve("put", arrive), (value) => a.call("put", value)),
  "a call to all": ({ a, b }, arrive) => (b.serve("put", arrive), (value) => a.callAll("put", value)),
  "an answer": answering(
    (value) => value,
    ({ a }) => a.call("get")
  ),
  "an item of a stream": answering(
    async function* (value) {
      yield value
    },
    async ({ a }) => {
      for await (const item of a.stream("get")) return item
      return undefined
    }
  ),
  "a channel": ({ a, b }, arrive) => {
    b.channel("news").on("message", ({ message }) => arrive(message))
    const channel = a.channel("news")
    return (value) => channel.broadcast(value)
  },
  "a topic": async ({ a, b, net }, arrive) => {
    const topics = a.topics("news")
    ;(await net.run(b.topics("news").subscribe("x"))).on("message", ({ message }) => arrive(message))
    return (value) => topics.publish("x", value)
  },
  "a presence": async ({ a, b, net }, arrive) => {
    const [from, to] = [await net.run(a.presence("news")), await net.run(b.presence("news"))]
    to.on("change", (changes) => changes.forEach(({ value }) => arrive(value)))
    let keys = 0
    return (value) => from.publish(`${keys++}`, value)
  }
}

describe("a message of @gc/node arrives as one call of JSON.stringify would have written it", () => {
  it.each(Object.entries(nodePaths))("in %s", async (_, path) => {
    const scene = await NodeScene.start(1, false)
    await expectOneReading(scene, true, async (arrive) => path(scene, arrive))
  })

  it("in a field of an error", async () => {
    const scene = await NodeScene.start(1, false)
    const path = answering(
      (details) => Promise.reject(Object.assign(new Error("no"), { details })),
      ({ a }) => a.call("get").catch(({ remote }: { remote: { details: unknown } }) => remote.details)
    )
    await expectOneReading(scene, false, async (arrive) => path(scene, arrive))
  })
})

type Data = Schema.Codec<{ readonly data: unknown }, unknown>
type EffectPath = (
  schema: Data,
  arrive: Arrive
) => { readonly a: Step<(data: unknown) => Step<unknown>>; readonly b: Step<unknown> }

const read = <A, E>(stream: Stream.Stream<A, E>, onItem: (item: A) => void) =>
  Effect.forkScoped(Stream.runForEach(stream, (item) => Effect.sync(() => onItem(item))))

const effectPaths: Readonly<Record<string, EffectPath>> = {
  "a channel": (schema, arrive) => ({
    a: Effect.map(
      Channel.make("news", schema),
      ({ broadcast }) =>
        (data) =>
          broadcast({ data })
    ),
    b: Effect.flatMap(Channel.make("news", schema), ({ messages }) =>
      read(messages, ({ message }) => arrive(message.data))
    )
  }),
  "a topic": (schema, arrive) => ({
    a: Effect.map(Topics.make("news", schema), (topics) => (data) => topics.publish("x", { data })),
    b: Effect.flatMap(Topics.make("news", schema), (topics) =>
      Effect.flatMap(topics.subscribe("x"), (events) =>
        read(events, (event) => "message" in event && arrive(event.message.data))
      )
    )
  }),
  "a presence": (schema, arrive) => {
    let keys = 0
    return {
      a: Effect.map(
        Presence.make("news", schema),
        ({ publish }) =>
          (data) =>
            publish(`${keys++}`, { data })
      ),
      b: Effect.flatMap(Presence.make("news", schema), ({ changes }) =>
        read(changes, ({ value }) => arrive(value.data))
      )
    }
  },
  "a procedure": (schema, arrive) => {
    const Put = RpcGroup.make(Rpc.make("put", { payload: schema }))
    const handlers = Put.toLayer({ put: ({ data }) => Effect.sync(() => arrive(data)) })
    return {
      a: Effect.map(
        Procedures.makeClients(Put),
        ({ any }) =>
          (data) =>
            any.put({ data })
      ),
      b: Layer.build(Layer.provide(Procedures.layerServer(Put), handlers))
    }
  }
}

const Tree: Schema.Codec<unknown> = Schema.Union([
  Schema.Finite,
  Schema.String,
  Schema.Boolean,
  Schema.Null,
  Schema.Array(Schema.suspend(() => Tree)),
  Schema.Record(
    Schema.String,
    Schema.suspend(() => Tree)
  )
])

const at = Schema.optionalKey(Schema.Date)

describe("a message of the Effect API arrives as one call of JSON.stringify would have written it", () => {
  // Where Effect's JSON codec meets `Schema.Unknown`, it reads the value to check it, before gc gets it. A channel only uses that codec for
  // a message with a date or the like.
  it.each([
    ...Object.keys(effectPaths).map(
      (path) => [path, "a schema for every part", Schema.Struct({ data: Tree }), false] as const
    ),
    ["a channel", "Schema.Unknown", Schema.Struct({ data: Schema.Unknown }), true] as const,
    ["a channel", "Schema.Unknown beside an optional date", Schema.Struct({ data: Schema.Unknown, at }), false] as const
  ])("in %s with %s", async (path, _, schema, hasToJson) => {
    const scene = await EffectScene.start(1)
    await expectOneReading(scene, hasToJson, async (arrive) => {
      const { a, b } = (effectPaths[path] as EffectPath)(schema, arrive)
      await scene.open("b", b)
      const send = await scene.open("a", a)
      return (value) => scene.on("a", send(value))
    })
  })
})
