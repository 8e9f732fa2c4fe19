import { Channel, Cluster, Leader } from "@gc/core"
import * as Procedures from "@gc/rpc/Procedures"
import { Effect, Layer, Schema, Stream } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { once } from "node:events"
import { beforeEach, describe, vi } from "vitest"
import { type Net, simulate } from "./support/simulated.ts"
import { type Api, type Code, logged, same } from "./support/situations.ts"

const row = "x".repeat(1_000)

const rows = Channel.make("rows", Schema.String)

/** Reads the channel, and pauses for `seconds` after every hundredth message. */
const read = (net: Net<string>, seconds: number, onRow: () => void): Code<unknown> => {
  let count = 0
  const isPause = (): boolean => (onRow(), ++count % 100 === 0)
  return {
    node: async (cluster) => {
      for await (const _ of cluster.channel("rows")) {
        if (isPause()) await (seconds === Infinity ? new Promise(() => {}) : net.sleep(seconds))
      }
    },
    effect: Effect.flatMap(rows, ({ messages }) =>
      Stream.runForEach(messages, () => (isPause() ? Effect.sleep(seconds * 1_000) : Effect.void))
    )
  }
}

/** Sends rows one after another, until there are `count` or a send fails. */
const send = (to: string, count: number, onAccepted: () => void) => ({
  node: async (cluster) => {
    for (let sent = 0; sent < count; sent++) await cluster.channel("rows").send(to, row).then(onAccepted)
  },
  effect: Effect.flatMap(Cluster.Cluster, (cluster) => cluster.openSender("rows")).pipe(
    Effect.flatMap((sender) => {
      let sent = 0
      const one = Effect.map(sender.send(to, Buffer.from(JSON.stringify(row))), () => (sent++, onAccepted()))
      return Effect.whileLoop({ while: () => sent < count, body: () => one, step: () => {} })
    })
  )
})

const leave: Code<void> = {
  node: (cluster) => cluster.leave(),
  effect: Cluster.Cluster.use((cluster) => cluster.leave)
}

const group = RpcGroup.make(Rpc.make("hang"))

const serverOf = (handler: Effect.Effect<void>) =>
  Layer.provide(Procedures.layerServer(group), group.toLayer({ hang: () => handler }))

const callHang: Code<unknown> = {
  node: (cluster) => cluster.call("hang"),
  effect: Effect.flatMap(Procedures.makeClients(group), (clients) => clients.any.hang())
}

const withReader = async (api: Api, seconds: number, reader: "a" | "b" = "b") => {
  const net = await simulate(api, ["a", "b"])
  const counts = { accepted: 0, read: 0 }
  await net.start(
    reader,
    read(net, seconds, () => counts.read++)
  )
  return { net, counts, sending: (count: number) => send(`node@${reader}`, count, () => counts.accepted++) }
}

const unsentIn = (logs: ReadonlyArray<string>): number =>
  Number(/dropped unsent messages \((\d+)/.exec(logs.join())?.[1])

// A node also gives up once `drainTimeout` has passed in real time, which a busy machine can need for a few virtual seconds.
beforeEach(() => {
  const now = vi.spyOn(performance, "now").mockReturnValue(performance.now())
  return () => now.mockRestore()
})

describe("a node that leaves", () => {
  same("first sends a slow reader everything that it has accepted", { read: 900, logs: [] }, async (api) => {
    const { counts, net, sending } = await withReader(api, 0.1)
    await net.on("a", sending(900))
    await net.stop("a")
    await net.advance(2)
    return { read: counts.read, logs: net.logs }
  })

  same(
    "stops accepting messages, so that a busy sender loses none",
    { lost: 0, isEarly: true, logs: [] },
    async (api) => {
      const { counts, net, sending } = await withReader(api, 0.1)
      await net.start("a", sending(Infinity))
      await net.advance(1)
      const leaving = await net.start("a", leave)
      await net.advance(2)
      const isEarly = leaving.outcome !== "pending"
      await net.advance(5)
      return { lost: Math.max(0, counts.accepted - counts.read), isEarly, logs: net.logs }
    }
  )

  same("gives up on its reader after drainTimeout, and says how many messages it has dropped", [3, 0], async (api) => {
    const { counts, net, sending } = await withReader(api, 10)
    await net.start("a", sending(Infinity))
    await net.advance(1)
    const seconds = await net.stop("a")
    await net.advance(100)
    return [seconds, counts.accepted - counts.read - unsentIn(net.logs)]
  })

  same(
    "only fails a sender once it has left, so that a crash from that error loses nothing",
    ["pending", "failed"],
    async (api) => {
      const { net, sending } = await withReader(api, Infinity)
      await net.start("a", sending(600))
      await net.advance(1)
      await net.start("a", leave)
      await net.advance(0.5)
      const late = await net.start("a", sending(1))
      await net.advance(0.5)
      const before = late.outcome
      await net.advance(5)
      return [before, late.outcome instanceof Error && "failed"]
    }
  )

  same("keeps its other channels working while it waits for a reader", ["sent", "pending"], async (api) => {
    const { net, sending } = await withReader(api, Infinity)
    await net.start("a", sending(Infinity))
    await net.advance(1)
    const leaving = await net.start("a", leave)
    await net.advance(1)
    const other = await net.start("a", {
      node: (cluster) =>
        cluster
          .channel("other")
          .send("node@b", row)
          .then(() => "sent"),
      effect: Effect.flatMap(Channel.make("other", Schema.String), ({ send }) => Effect.as(send("node@b", row), "sent"))
    })
    await net.advance(0.1)
    return [other.outcome, leaving.outcome]
  })

  same("sends what it accepts from a handler whose time is up", [true, 0], async (api) => {
    const { counts, net, sending } = await withReader(api, 0.01)
    await net.on<unknown>("a", {
      node: (cluster) =>
        cluster.serve("hang", (_, { signal }) => {
          signal.addEventListener("abort", () => {
            for (let sent = 0; sent < 400; sent++) void sending(1).node(cluster)
          })
          return new Promise(() => {})
        }),
      effect: Effect.flatMap(Cluster.Cluster, (cluster) => {
        const last = Effect.orDie(Effect.provideService(sending(400).effect, Cluster.Cluster, cluster))
        return Layer.build(serverOf(Effect.ensuring(Effect.never, last)))
      })
    })
    await net.start("b", callHang)
    await net.advance(1)
    await net.on("a", leave)
    await net.advance(1)
    // That is more than the credit of a channel.
    return [counts.accepted > 246, counts.accepted - counts.read]
  })

  same("sends the rest to a suspected member that comes back", { read: 900, logs: [] }, async (api) => {
    const { counts, net, sending } = await withReader(api, 0.1)
    await net.on("a", sending(900))
    await net.freeze("b")
    await net.advance(4)
    await net.start("a", leave)
    await net.advance(0.5)
    await net.resume("b")
    await net.advance(3)
    return { read: counts.read, logs: net.logs.filter((line) => line.startsWith("dropped")) }
  })

  for (const fate of ["stays silent", "is killed", "leaves too"]) {
    const logs = fate === "leaves too" ? [] : logged(/dropped unsent.*not responding/)
    same(`stops waiting for a member that ${fate}`, { before: "pending", hasLeft: true, logs }, async (api) => {
      const { net, sending } = await withReader(api, Infinity)
      await net.start("a", sending(Infinity))
      await net.advance(1)
      if (fate === "stays silent") await net.partition("a", "b")
      await net.advance(3)
      // It first waits for its own reader.
      if (fate === "leaves too") await net.start("b", leave)
      await net.advance(2)
      const leaving = await net.start("a", leave)
      await net.advance(0.1)
      const before = leaving.outcome
      if (fate === "is killed") await net.kill("b")
      await net.advance(2.4)
      return {
        before,
        hasLeft: leaving.outcome !== "pending",
        logs: net.logs.filter((line) => line.includes("unsent"))
      }
    })
  }

  same("gives up on its own reader after drainTimeout", 3, async (api) => {
    const { net, sending } = await withReader(api, Infinity, "a")
    await net.start("a", sending(Infinity))
    await net.advance(1)
    const leaving = await net.start("a", leave)
    let seconds = 0
    for (await net.advance(0.5); leaving.outcome === "pending"; await net.advance(1)) seconds++
    return seconds
  })

  same("sends what a job sends while it stops", { read: 400, logs: [] }, async (api) => {
    const { counts, net, sending } = await withReader(api, 0.1)
    await net.start("a", {
      node: (cluster) =>
        cluster.leader("export").run(({ signal }) => once(signal, "abort").then(() => sending(400).node(cluster))),
      effect: Leader.run("export", Effect.ensuring(Effect.never, Effect.orDie(sending(400).effect)))
    })
    await net.advance(5)
    await net.on("a", leave)
    await net.advance(2)
    return { read: counts.read, logs: net.logs }
  })

  same("has one drainTimeout for a call that hangs and a reader that is stuck", 3, async (api) => {
    const { net, sending } = await withReader(api, Infinity)
    await net.on<unknown>("a", {
      node: (cluster) => cluster.serve("hang", () => new Promise(() => {})),
      effect: Layer.build(serverOf(Effect.never))
    })
    await net.start("b", callHang)
    await net.start("a", sending(Infinity))
    await net.advance(1)
    // A signal does this.
    await net.on("a", {
      node: () => {},
      effect: Cluster.Cluster.useSync((node) => node.unstableInternals().shutdown.begin())
    })
    return net.stop("a")
  })
})

describe("the warning about a reader that is stuck", () => {
  same("doesn't claim that the channel has none", logged(/its reader has stopped or is stuck/), async (api) => {
    const { net, sending } = await withReader(api, Infinity)
    await net.start("a", sending(Infinity))
    await net.advance(65)
    return net.logs
  })
})
