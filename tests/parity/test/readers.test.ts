/** What the readers of channels and topics can rely on at a gap, and when their node stops. */
import { Channel, Cluster, Topics } from "@gc/core"
import { survivors } from "@gc/harness/survivors"
import { make as wrap } from "@gc/node/effect"
import { testCluster } from "@gc/node/testing"
import { Effect, Layer, Schedule, Schema, Stream } from "effect"
import { once } from "node:events"
import { beforeEach, describe, expect, it, vi } from "vitest"
import { type Net, simulate } from "./support/simulated.ts"
import { type Code, logged, same } from "./support/situations.ts"

class Jobs extends Channel.Service<Jobs>()("Jobs", { name: "jobs", schema: Schema.Int }) {}
class News extends Topics.Service<News>()("News", { name: "news", schema: Schema.Int }) {}

type Seen = Array<number | string>

/** Reads the jobs, and needs `seconds` for each. */
const read = (net: Net<string>, seconds: number, seen: Seen): Code<unknown> => ({
  node: (cluster) =>
    void (async () => {
      for await (const { message } of cluster.channel<number>("jobs")) {
        await (seconds === Infinity ? new Promise(() => {}) : net.sleep(seconds))
        seen.push(message)
      }
    })(),
  effect: Layer.build(
    Layer.provide(
      Jobs.layerHandler(({ message }) => Effect.map(Effect.sleep(seconds * 1_000), () => seen.push(message))),
      Jobs.layer
    )
  )
})

const watchGaps = (seen: Seen): Code<unknown> => ({
  node: (cluster) => void cluster.on("missed", () => seen.push("gap")).on("recovered", () => seen.push("recovered")),
  effect: Cluster.Cluster.use(({ messageGaps }) =>
    Effect.forkScoped(Stream.runForEach(messageGaps, () => Effect.sync(() => seen.push("gap"))))
  )
})

const withoutRecovered = (seen: Seen): Seen => seen.filter((each) => each !== "recovered")

const send = (to: string, ...numbers: ReadonlyArray<number>): Code<unknown> => ({
  node: async (cluster) => {
    for (const number of numbers) await cluster.channel("jobs").send(to, number)
  },
  effect: Effect.provide(
    Jobs.use((jobs) => Effect.forEach(numbers, (number) => jobs.send(to, number))),
    Jobs.layer
  )
})

/** Sends a job every 20 ms, until that fails. */
const feed = (net: Net<string>, to: string, accepted: Seen): Code<unknown> => ({
  node: async (cluster) => {
    for (; ; await net.sleep(0.02)) {
      await cluster.channel("jobs").send(to, accepted.length)
      accepted.push(accepted.length)
    }
  },
  effect: Effect.provide(
    Jobs.use((jobs) =>
      Effect.suspend(() => jobs.send(to, accepted.length)).pipe(
        Effect.map(() => accepted.push(accepted.length)),
        Effect.andThen(Effect.sleep(20)),
        Effect.forever
      )
    ),
    Jobs.layer
  )
})

// A node also gives up once `drainTimeout` has passed in real time, which a busy machine can need for a few virtual seconds.
beforeEach(() => {
  const now = vi.spyOn(performance, "now").mockReturnValue(performance.now())
  return () => now.mockRestore()
})

describe("a node that stops", () => {
  for (const [sender, from] of [
    ["another node", "a"],
    ["its own app", "b"]
  ] as const) {
    same(`stops a steady sender on ${sender}, and finishes its backlog`, [true, [], [], []], async (api) => {
      const net = await simulate(api, ["a", "b"])
      const [accepted, done, gaps]: [Seen, Seen, Seen] = [[], [], []]
      await net.on("a", watchGaps(gaps))
      await net.on("b", read(net, 0.05, done))
      await net.start(from, feed(net, "node@b", accepted))
      await net.advance(1)
      const hasBacklog = accepted.length - done.length > 20
      await net.start("b", { node: (cluster) => cluster.leave(), effect: Cluster.Cluster.use(({ leave }) => leave) })
      await net.advance(2.5)
      return [hasBacklog, accepted.slice(done.length), gaps, net.logs]
    })
  }

  same("finishes the messages that are still on their way", [1, 2, 3], async (api) => {
    const net = await simulate(api, ["a", "b"])
    const done: Seen = []
    await net.on("b", read(net, 0.1, done))
    await net.on("a", send("node@b", 1, 2, 3))
    await net.stop("b")
    return [...done]
  })

  same("gives the sender a gap if its reader doesn't finish", [["gap"], logged(/has not finished/)], async (api) => {
    const net = await simulate(api, ["a", "b"])
    const gaps: Seen = []
    await net.on("a", watchGaps(gaps))
    await net.on("b", read(net, Infinity, []))
    await net.on("a", send("node@b", 1, 2))
    await net.advance(1)
    await net.stop("b")
    await net.advance(1)
    return [gaps, net.logs]
  })

  same("gives a paused sender a gap for a message that it has missed", ["gap"], async (api) => {
    const net = await simulate(api, ["a", "b"])
    const gaps: Seen = []
    await net.on("a", watchGaps(gaps))
    await net.on("b", read(net, 0.1, []))
    await net.on("a", send("node@b", 0))
    await net.advance(6)
    await net.freeze("a")
    await net.on("a", send("node@b", 1))
    await net.start("b", { node: (cluster) => cluster.leave(), effect: Cluster.Cluster.use(({ leave }) => leave) })
    await net.advance(0.5)
    await net.resume("a")
    await net.advance(2)
    return gaps
  })

  same("finishes the backlog of a subscription", [1, 2, 3], async (api) => {
    const net = await simulate(api, ["a", "b"])
    const done: Seen = []
    await net.on<unknown>("b", {
      node: async (cluster) =>
        // oxlint-disable-next-line typescript/no-misused-promises -- a leaving node waits for an async listener
        (await cluster.topics<number>("news").subscribe("x")).on("message", async ({ message }) => {
          await net.sleep(message / 2)
          done.push(message)
        }),
      effect: Layer.build(
        Layer.provide(
          News.layerHandler("x", (event) =>
            Effect.map(Effect.sleep(500), () => "message" in event && done.push(event.message))
          ),
          News.layer
        )
      )
    })
    await net.on<unknown>("a", { node: (cluster) => cluster.topics("news"), effect: Layer.build(News.layer) })
    await net.advance(1)
    await net.on<unknown>("a", {
      node: (cluster) => [1, 2, 3].map((number) => cluster.topics("news").publish("x", number)),
      effect: Effect.provide(
        News.use((news) => Effect.forEach([1, 2, 3], (number) => news.publish("x", number))),
        News.layer
      )
    })
    await net.stop("b")
    return [...done]
  })

  it("lets a busy reader get its replies on another channel, when one owner stops both", async () => {
    const net = await simulate("effect", ["a", "b"])
    const done: Seen = []
    await net.on("a", {
      node: () => expect.unreachable("only Effect stops its readers before its node"),
      effect: Effect.map(wrap, (cluster) => {
        const replies = cluster.channel("replies")
        cluster.channel("questions").on("message", ({ from, message }) => void replies.send(from, message))
      })
    })
    await net.on("b", {
      node: () => expect.unreachable("only Effect stops its readers before its node"),
      effect: Effect.map(wrap, (cluster) => {
        const replies = cluster.channel("replies").on("message", () => {})
        void (async () => {
          for await (const { message } of cluster.channel<number>("jobs")) {
            await net.sleep(0.2)
            await Promise.all([once(replies, "message"), cluster.channel("questions").send("node@a", message)])
            done.push(message)
          }
        })()
      })
    })
    await net.on("a", send("node@b", 1, 2, 3))
    await net.advance(0.1)
    await net.stop("b")
    expect([done, net.logs]).toEqual([[1, 2, 3], []])
  })

  it.for(["channel", "subscription"])("doesn't wait for the listener of a %s that awaits leave()", async (kind) => {
    await using net = await testCluster(["a"])
    const { a } = net.nodes
    const seen: Seen = []
    const work = Promise.withResolvers<void>()
    const listener = async ({ message }: { readonly message: unknown }): Promise<void> => {
      await (message === "stop" ? a.leave() : work.promise)
      seen.push(String(message))
    }
    const [channel, subscription] = [a.channel("jobs"), await net.run(a.topics("news").subscribe("x"))]
    const source: NodeJS.EventEmitter = kind === "channel" ? channel : subscription
    // oxlint-disable-next-line typescript/no-misused-promises -- a leaving node waits for an async listener
    source.on("message", listener)
    for (const message of ["work", "stop", "stop"]) {
      if (kind === "channel") void channel.send(a.self.name, message)
      else a.topics("news").publish("x", message)
    }
    await net.advance(500)
    work.resolve()
    await net.advance(500)
    expect(seen).toEqual(["work", "stop", "stop"])
  })

  same("leaves at once if its reader is idle", 0, async (api) => {
    const net = await simulate(api, ["a", "b"])
    await net.on("b", read(net, 0.1, []))
    await net.on("a", send("node@b", 1))
    await net.advance(1)
    return net.stop("b")
  })
})

describe("a gap on a channel", () => {
  const breakLink = async (net: Net<"a" | "b">): Promise<void> => {
    await net.advance(0.1)
    await net.cut("a", "b")
    await net.advance(1.5)
  }

  same("follows the older messages of a slow reader, and precedes the newer ones", [1, 2, 3, "gap", 4], async (api) => {
    const net = await simulate(api, ["a", "b"])
    const seen: Seen = []
    await net.on("b", watchGaps(seen))
    await net.on("b", read(net, 1, seen))
    await net.on("a", send("node@b", 1, 2, 3))
    await breakLink(net)
    await net.on("a", send("node@b", 4))
    await net.advance(5)
    return withoutRecovered(seen)
  })

  same("is reported early, and again in its place, if the reader stalls", ["gap", 1, "gap"], async (api) => {
    const net = await simulate(api, ["a", "b"])
    const seen: Seen = []
    await net.on("b", watchGaps(seen))
    await net.on("b", read(net, 20, seen))
    await net.on("a", send("node@b", 1))
    await breakLink(net)
    await net.advance(20)
    return withoutRecovered(seen)
  })

  // Such a process can lose its last write, and never connects again.
  same("is repeated if the sender exits right after the reconnection, but not later", [2, 1], async (api) => {
    const gapsAfter = async (seconds: number): Promise<number> => {
      const net = await simulate(api, ["a", "b"])
      const seen: Seen = []
      await net.on("b", watchGaps(seen))
      await net.cut("a", "b")
      while (!seen.includes("gap")) await net.advance(0.05)
      await net.advance(seconds)
      await net.kill("a")
      await net.advance(10)
      return withoutRecovered(seen).length
    }
    return [await gapsAfter(0), await gapsAfter(2)]
  })

  same("tells a late reader of the messages that were dropped", [[], ["gap", 2]], async (api) => {
    const net = await simulate(api, ["a", "b"])
    const seen: Seen = []
    await net.on("b", watchGaps(seen))
    await net.on("a", send("node@b", 1))
    await net.advance(7)
    const before = [...seen]
    await net.on("b", read(net, 0.1, seen))
    await net.on("a", send("node@b", 2))
    await net.advance(1)
    return [before, seen]
  })
})

describe("a subscription", () => {
  it.for([
    [10, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]],
    [1_000, expect.arrayContaining([3, "gap", 1_000])]
  ] as const)("continues or reports a gap after Stream.retry, with %i messages waiting", async ([count, expected]) => {
    const net = await simulate("effect", ["a"])
    const seen: Seen = []
    const handle = (event: Topics.Event<number>) =>
      Effect.suspend(() =>
        seen.push(event._tag === "Gap" ? "gap" : event.message) === 3 ? Effect.fail("busy") : Effect.void
      )
    await net.on("a", {
      node: () => expect.unreachable("only Effect has streams"),
      effect: Effect.gen(function* () {
        const news = yield* Topics.make("news", Schema.Int)
        const events = yield* news.subscribe("x")
        for (let number = 1; number <= count; number++) yield* news.publish("x", number)
        yield* Effect.sleep("1 second")
        yield* events.pipe(Stream.tap(handle), Stream.retry(Schedule.spaced(10)), Stream.runDrain, Effect.forkScoped)
      })
    })
    await net.advance(1)
    expect(seen).toEqual(expected)
  })

  it.for([
    [4, [1, 2, 3]],
    [6, ["gap", 3]]
  ] as const)("that has had no listener for %i seconds gives the next one %j", async ([seconds, expected]) => {
    await using net = await testCluster(["a"])
    const news = net.nodes.a.topics<number>("news")
    const subscription = await net.run(news.subscribe("x"))
    const seen: Seen = []
    const listener = ({ message }: { readonly message: number }): void => void seen.push(message)
    subscription
      .on("gap", () => seen.push("gap"))
      .on("message", listener)
      .off("message", listener)
    news.publish("x", 1)
    await net.advance(seconds * 1_000)
    news.publish("x", 2)
    await net.advance(100)
    subscription.on("message", listener)
    news.publish("x", 3)
    await net.advance(100)
    expect(seen).toEqual(expected)
  })

  it("is freed if the app removes its listener and forgets it", async () => {
    await using net = await testCluster(["a"])
    const visit = async (): Promise<WeakRef<object>> => {
      const subscription = await net.run(net.nodes.a.topics("news").subscribe("x"))
      return new WeakRef(subscription.on("message", () => {}).removeAllListeners())
    }
    const forgotten = await Promise.all(Array.from({ length: 50 }, visit))
    await net.advance("6 seconds")
    expect(await survivors(forgotten)).toBeLessThan(5)
  })
})
