import { Channel, Cluster, Presence, Topics } from "@gc/core"
import type { StandardSchema } from "@gc/node"
import { Context, Effect, Layer, Schema, Stream } from "effect"
import { describe, expect, it } from "vitest"
import { type Net, simulate } from "./support/simulated.ts"
import { type Api, type Code, differs, logged, same } from "./support/situations.ts"
import { start } from "./support/sockets.ts"

class Audit extends Channel.Service<Audit>()("Audit", { name: "audit", schema: Schema.String }) {}
class Feed extends Topics.Service<Feed>()("Feed", { name: "feed", schema: Schema.String }) {}
class Online extends Presence.Service<Online>()("Online", { name: "online", schema: Schema.String }) {}

const text: StandardSchema<string> = Schema.toStandardSchemaV1(Schema.String)

/** Sends messages of any type from `a` to `b`. */
const send = (net: Net<"a" | "b">, ...messages: ReadonlyArray<number | string>): Promise<void> =>
  net.on("a", {
    node: async (cluster) => {
      for (const message of messages) await cluster.channel("audit").send("node@b", message)
    },
    effect: Effect.scoped(
      Effect.flatMap(Channel.make("audit", Schema.Union([Schema.String, Schema.Finite])), (audit) =>
        Effect.forEach(messages, (message) => audit.send("node@b", message), { discard: true })
      )
    )
  })

const listen = (handle: (message: string) => unknown): Code<unknown> => ({
  node: (cluster) => cluster.channel("audit", { schema: text }).on("message", ({ message }) => handle(message)),
  effect: Layer.build(
    Layer.provide(
      Audit.layerHandler(({ message }) => Effect.sync(() => handle(message))),
      Audit.layer
    )
  )
})

const leave: Code<void> = {
  node: (cluster) => cluster.leave(),
  effect: Cluster.Cluster.use((cluster) => cluster.leave)
}

it("an Effect fiber that keeps sending to its own node lets the event loop turn, also after it has had to wait", async () => {
  const app = await start("effect")
  let [sent, sentInOneTurn] = [0, 0]
  const effect = Effect.gen(function* () {
    const channel = yield* Channel.bytes("own")
    const one = Effect.map(channel.send(app.name, new Uint8Array(10_000)), () => sent++)
    const sender = yield* Effect.forkChild(Effect.replicateEffect(one, 20_000, { discard: true }))
    while (sent < 26) yield* Effect.yieldNow
    yield* Effect.forkChild(Effect.forever(channel.receive))
    while (sender.pollUnsafe() === undefined) {
      const before = sent
      yield* Effect.yieldNow
      sentInOneTurn = Math.max(sentInOneTurn, sent - before)
    }
  })
  await app.on({ node: () => {}, effect: Effect.scoped(effect) })
  expect([sent, sentInOneTurn < 5_000]).toEqual([20_000, true])
})

describe("a channel", () => {
  /** Sends 4 MB to a node that has opened the channel, but doesn't read it. */
  const unread = async (api: Api, opening: Code<unknown>["effect"]): Promise<unknown> => {
    const net = await simulate(api, ["a", "b"])
    await net.on("b", { node: (cluster) => cluster.channel("audit"), effect: opening })
    const messages = Array.from({ length: 40 }, () => "x".repeat(100_000))
    const sending = await net.start("a", {
      node: async (cluster) => {
        for (const message of messages) await cluster.channel("audit").broadcast(message)
        return "sent"
      },
      effect: Audit.use((audit) => Effect.forEach(messages, (message) => audit.broadcast(message))).pipe(
        Effect.as("sent"),
        Effect.provide(Audit.layer)
      )
    })
    await net.advance(65)
    return { outcome: sending.outcome, logs: net.logs }
  }
  const dropped = { outcome: "sent", logs: logged(/^dropped incoming messages/) }

  same("drops its messages with a warning if nothing reads it", dropped, (api) => unread(api, Layer.build(Audit.layer)))

  same("drops its messages if it comes from Channel.make and nothing reads it", dropped, (api) =>
    unread(api, Channel.make("audit", Schema.String))
  )

  same(
    "skips an invalid message with a warning",
    { received: ["next"], logs: logged(/^skipped a message/) },
    async (api) => {
      const net = await simulate(api, ["a", "b"])
      const received: Array<string> = []
      await net.on(
        "b",
        listen((message) => received.push(message))
      )
      await send(net, 7, "next")
      await net.advance(1)
      return { received, logs: net.logs }
    }
  )

  differs(
    "the report of a handler that fails",
    {
      node: { received: ["bad", "next"], uncaught: ["a mistake"], logs: [] },
      effect: { received: ["bad", "next"], uncaught: [], logs: logged(/a mistake/) },
      because: "an error in a listener is an uncaught exception everywhere in Node.js"
    },
    async (api) => {
      const net = await simulate(api, ["a", "b"])
      const [received, uncaught]: [Array<string>, Array<string>] = [[], []]
      const handle = (message: string): void => {
        if (received.push(message) === 1) throw new Error("a mistake")
      }
      await net.on("b", listen(handle))
      process.setUncaughtExceptionCaptureCallback((error) => uncaught.push((error as Error).message))
      try {
        await send(net, "bad", "next")
        await net.advance(1)
      } finally {
        process.setUncaughtExceptionCaptureCallback(null)
      }
      return { received, uncaught, logs: net.logs }
    }
  )

  differs(
    "whether its reader ends after the node has left",
    {
      node: "ended",
      effect: "pending",
      because: "the stream belongs to a scope, and released apps expect it to last as long"
    },
    async (api) => {
      const net = await simulate(api, ["a", "b"])
      const reading = await net.start("a", {
        node: async (cluster) => {
          for await (const { message } of cluster.channel("audit")) return message
          return "ended"
        },
        effect: Effect.provide(
          Audit.use(({ messages }) => Effect.as(Stream.runDrain(messages), "ended")),
          Audit.layer
        )
      })
      await net.advance(1)
      await net.on("a", leave)
      await net.advance(10)
      return reading.outcome
    }
  )

  same("reports the member whose messages may be lost when a link breaks", "node@a", async (api) => {
    const net = await simulate(api, ["a", "b"])
    const missed = await net.start("b", {
      node: (cluster) => new Promise((resolve) => cluster.once("missed", ({ name }) => resolve(name))),
      effect: Cluster.Cluster.use(({ messageGaps }) =>
        Effect.map(Stream.runCollect(Stream.take(messageGaps, 1)), ([gap]) => gap?.member)
      )
    })
    await net.cut("a", "b")
    await net.advance(10)
    return missed.outcome
  })
})

describe("a subscription to a topic", () => {
  same(
    "gets messages, then a gap when the publisher dies, and ends when the node leaves",
    ["hello", "gap"],
    async (api) => {
      const net = await simulate(api, ["a", "b"])
      const reading = await net.start("b", {
        node: async (cluster) => {
          const events: Array<unknown> = []
          for await (const event of await cluster.topics("feed").subscribe("lobby")) {
            events.push(event.type === "gap" ? "gap" : event.message)
          }
          return events
        },
        effect: Feed.use((feed) => feed.subscribe("lobby")).pipe(
          Stream.unwrap,
          Stream.map((event) => (event._tag === "Gap" ? "gap" : event.message)),
          Stream.runCollect,
          Effect.provide(Feed.layer)
        )
      })
      await net.advance(1)
      await net.on<unknown>("a", {
        node: (cluster) => cluster.topics("feed").publish("lobby", "hello"),
        effect: Effect.flatMap(Layer.build(Feed.layer), (services) =>
          Context.get(services, Feed).publish("lobby", "hello")
        )
      })
      await net.advance(1)
      await net.kill("a")
      await net.advance(15)
      await net.on("b", leave)
      await net.advance(1)
      return reading.outcome
    }
  )
})

describe("a presence", () => {
  /** Returns whether two parts of an app get the same presence, or the error. */
  const openedTwice = async (api: Api, effect: Code<unknown>["effect"]): Promise<unknown> =>
    (await simulate(api, ["a"]))
      .on("a", {
        node: async (cluster) => new Set(await Promise.all([1, 2].map(() => cluster.presence("online")))).size,
        effect
      })
      .catch(String)

  same("is shared by two parts of an app", 1, (api) => {
    const seen = new Set<unknown>()
    const part = () => Layer.provide(Layer.effectDiscard(Online.useSync((online) => seen.add(online))), Online.layer)
    return openedTwice(
      api,
      Effect.map(Layer.build(Layer.merge(part(), part())), () => seen.size)
    )
  })

  differs(
    "opening it twice with Presence.make",
    { node: 1, effect: expect.stringMatching(/already open/), because: "each call ties it to a scope of its own" },
    (api) => openedTwice(api, Effect.replicateEffect(Presence.make("online", Schema.String), 2))
  )

  same(
    "reports that it is full",
    { error: "PresenceFull", logs: logged(/^new entries and values in the presence online stay invisible/) },
    async (api) => {
      const net = await simulate(api, ["a"])
      const [keys, value] = [Array.from({ length: 4_300 }, (_, index) => `user ${index}`), "x".repeat(4_000)]
      const error = await net.on<unknown>("a", {
        node: async (cluster) => {
          const online = await cluster.presence("online")
          return keys.map((key) => online.publish(key, value)).at(-1)?.error?.code
        },
        effect: Online.use((online) => Effect.flip(Effect.forEach(keys, (key) => online.publish(key, value)))).pipe(
          Effect.map(({ reason }) => reason._tag),
          Effect.provide(Online.layer)
        )
      })
      return { error, logs: net.logs }
    }
  )
})
