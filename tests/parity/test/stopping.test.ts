/** What a node does between its first signal and its goodbye, and what the other members see of that. */
import { Channel, Cluster, Leader } from "@gc/core"
import * as Procedures from "@gc/rpc/Procedures"
import { Deferred, Effect, Layer, Schema, Stream } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { beforeEach, describe, expect, it, vi } from "vitest"
// oxlint-disable-next-line no-restricted-imports -- a simulated node gets no signals, and the public API can only leave
import { ClusterEmitter } from "../../../packages/node/src/internal/clusterEmitter.ts"
import { type Net, simulate } from "./support/simulated.ts"
import { type Code, same } from "./support/situations.ts"

class Jobs extends Channel.Service<Jobs>()("Jobs", { name: "jobs", schema: Schema.Int }) {}
class Mails extends Channel.Service<Mails>()("Mails", { name: "mails", schema: Schema.Int }) {}

const services = { jobs: Jobs, mails: Mails as unknown as typeof Jobs }

type Name = keyof typeof services

/** Does what a signal does. */
const signal: Code<void> = {
  node: (cluster) => ClusterEmitter.partsOf(cluster)?.cluster.unstableInternals().shutdown.begin(),
  effect: Cluster.Cluster.useSync((cluster) => cluster.unstableInternals().shutdown.begin())
}

const handlerOf = (name: Name, seconds: number, done: Array<number>) =>
  services[name]
    .layerHandler(({ message }) => Effect.map(Effect.sleep(seconds * 1_000), () => done.push(message)))
    .pipe(Layer.provide(services[name].layer))

/** Reads channels side by side, and needs `seconds` for each message. */
const read = (net: Net<string>, seconds: number, done: Array<number>, ...names: Array<Name>): Code<unknown> => ({
  node: (cluster) =>
    names.map(async (name) => {
      for await (const { message } of cluster.channel<number>(name))
        await net.sleep(seconds).then(() => done.push(message))
    }),
  effect: Layer.build(Layer.mergeAll(Layer.empty, ...names.map((name) => handlerOf(name, seconds, done))))
})

/** Broadcasts every 20 ms, and records the messages that another node has accepted, and the number of all. */
const broadcast = (net: Net<string>, name: Name, accepted: Array<number>, sent = { count: 0 }): Code<unknown> => {
  const note = (number: number, receivers: ReadonlyArray<string>) =>
    void (receivers.length > 0 && accepted.push(number))
  return {
    node: async (cluster) => {
      for (; ; await net.sleep(0.02)) note(sent.count, await cluster.channel(name).broadcast(sent.count++))
    },
    effect: Effect.provide(
      services[name].use((channel) =>
        Effect.suspend(() => {
          const number = sent.count++
          return Effect.map(channel.broadcast(number), (receivers) => note(number, receivers))
        }).pipe(Effect.andThen(Effect.sleep(20)), Effect.forever)
      ),
      services[name].layer
    )
  }
}

const group = RpcGroup.make(Rpc.make("where", { success: Schema.String }))

const serve = (host: string): Code<unknown> => ({
  node: (cluster) => cluster.serve("where", () => host),
  effect: Layer.build(
    Layer.provide(Procedures.layerServer(group), group.toLayer({ where: () => Effect.succeed(host) }))
  )
})

/** Returns the hosts that answer 20 calls. */
const answering: Code<Array<unknown>> = {
  node: async (cluster) => [...new Set(await Promise.all(Array.from({ length: 20 }, () => cluster.call("where"))))],
  effect: Effect.flatMap(Procedures.makeClients(group), ({ any }) =>
    Effect.map(Effect.replicateEffect(any.where(), 20), (hosts) => [...new Set(hosts)])
  )
}

// A node also gives up once `drainTimeout` has passed in real time, which a busy machine can need for a few virtual seconds.
beforeEach(() => {
  const now = vi.spyOn(performance, "now").mockReturnValue(performance.now())
  return () => now.mockRestore()
})

describe("a node that has had a signal", () => {
  same("is shown as stopping, with an event, until it has left", ["updated stopping", "left alive"], async (api) => {
    const net = await simulate(api, ["a", "b"])
    const seen: Array<string> = []
    await net.on<unknown>("a", {
      node: (cluster) =>
        (["updated", "left"] as const).map((name) => cluster.on(name, ({ state }) => seen.push(`${name} ${state}`))),
      effect: Cluster.Cluster.use(({ events }) =>
        Stream.filter(events, ({ _tag }) => _tag === "Updated" || _tag === "Left").pipe(
          Stream.runForEach(({ _tag, member }) =>
            Effect.sync(() => seen.push(`${_tag.toLowerCase()} ${member.state}`))
          ),
          Effect.forkScoped
        )
      )
    })
    await net.on("b", signal)
    await net.advance(1)
    await net.stop("b")
    await net.advance(1)
    return [...seen]
  })

  same("gets calls only if no other server is left", [["b"], ["c"]], async (api) => {
    const net = await simulate(api, ["a", "b", "c"])
    for (const host of ["b", "c"] as const) await net.on(host, serve(host))
    await net.on("c", signal)
    await net.advance(1)
    const before = await net.on("a", answering)
    await net.stop("b")
    return [before, await net.on("a", answering)]
  })

  same(
    "keeps reading for as long as its app runs, and then still has all of drainTimeout",
    [true, [], []],
    async (api) => {
      const net = await simulate(api, ["a", "b"])
      const [accepted, done]: [Array<number>, Array<number>] = [[], []]
      await net.on("b", read(net, 0.05, done, "jobs"))
      await net.on("b", signal)
      await net.advance(120)
      await net.start("a", broadcast(net, "jobs", accepted))
      await net.advance(1.2)
      const hasBacklog = accepted.length - done.length > 30
      await net.stop("b")
      return [hasBacklog, accepted.slice(done.length), net.logs]
    }
  )

  same("holds up no broadcast while its reader finishes", true, async (api) => {
    const net = await simulate(api, ["a", "b"])
    const sent = { count: 0 }
    await net.on("b", read(net, 0.05, [], "jobs"))
    await net.start("a", broadcast(net, "jobs", [], sent))
    await net.advance(1)
    await net.on("b", signal)
    const before = sent.count
    const seconds = await net.stop("b")
    return seconds >= 1 && sent.count - before >= (seconds - 0.5) * 50
  })

  same("finishes two readers that are both fed faster than they read", [0, []], async (api) => {
    const net = await simulate(api, ["a", "b"])
    const [accepted, done]: [Array<number>, Array<number>] = [[], []]
    await net.on("b", read(net, 0.06, done, "jobs", "mails"))
    for (const name of ["jobs", "mails"] as const) await net.start("a", broadcast(net, name, accepted))
    await net.advance(0.3)
    await net.on("b", signal)
    await net.stop("b")
    return [accepted.length - done.length, net.logs]
  })
})

describe("a leaving node", () => {
  it("lets a reader call a procedure that only this node serves", async () => {
    const net = await simulate("node", ["a"])
    const answers: Array<unknown> = []
    await net.on("a", serve("a"))
    await net.on("a", {
      node: async (cluster) => {
        for (const number of [1, 2, 3]) await cluster.channel("jobs").send(cluster.self.name, number)
        void (async () => {
          for await (const _ of cluster.channel("jobs"))
            answers.push(await net.sleep(0.3).then(() => cluster.call("where")))
        })()
      },
      effect: Effect.die("the generated deploys cover Effect")
    })
    await net.stop("a")
    expect([answers, net.logs]).toEqual([["a", "a", "a"], []])
  })

  it.for(["leave", "layers"])("doesn't let the reader of a job wait for that job, when it stops by %s", async (how) => {
    const net = await simulate("effect", ["a"])
    const started = Deferred.makeUnsafe<void>()
    const job = Effect.andThen(Layer.build(handlerOf("jobs", 0, [])), Deferred.succeed(started, undefined))
    const only = <A>(effect: Code<A>["effect"]): Code<A> => ({
      node: () => expect.unreachable("a job has no layers"),
      effect
    })
    await net.on("a", only(Effect.andThen(Layer.build(Leader.layer("indexer", job)), Deferred.await(started))))
    await net.on("a", signal)
    if (how === "leave") await net.start("a", only(Cluster.Cluster.use(({ leave }) => leave)))
    expect([await net.stop("a"), net.logs]).toEqual([0, []])
  })
})

describe("a reader that is a fiber of an app with a slow finalizer", () => {
  it("gets no further broadcast once it has missed one", async () => {
    const net = await simulate("effect", ["a", "b"])
    const only = <A>(effect: Code<A>["effect"]): Code<A> => ({
      node: () => expect.unreachable("it has no fibers"),
      effect
    })
    const done: Array<number> = []
    const reading = Effect.gen(function* () {
      const { messages } = yield* Channel.make("jobs", Schema.Int)
      const handle = ({ message }: { message: number }) => Effect.map(Effect.sleep(25), () => done.push(message))
      yield* Effect.forkScoped(Stream.runForEach(messages, handle))
    })
    await net.on("b", only(reading))
    await net.start("a", broadcast(net, "jobs", []))
    await net.advance(1)
    await net.on("b", signal)
    await net.on("b", only(Cluster.Cluster.use((cluster) => cluster.unstableInternals().shutdown.beforeInterruption)))
    await net.advance(3)
    expect(done.length).toBeGreaterThan(30)
    expect(done).toEqual(done.map((_, index) => index))
  })
})

describe("closing a channel after the answer to a call", () => {
  it.for(["listener", "loop"])("delivers every message that was sent before the answer to a %s", async (form) => {
    const net = await simulate("node", ["a", "b"])
    const unused = Effect.die("an Effect app reads a channel until its scope closes")
    let rows = 0
    await net.on("b", {
      node: (cluster) =>
        void cluster.serve("export", async (_, { from }) => {
          for (let id = 0; id < 3_000; id++) await cluster.channel("rows").send(from, "x".repeat(1_000))
        }),
      effect: unused
    })
    await net.on("a", {
      node: async (cluster) => {
        const channel = cluster.channel("rows")
        const loop = async () => {
          for await (const _ of channel) if (++rows % 50 === 0) await net.sleep(0.01)
        }
        const reading = form === "loop" ? loop() : void channel.on("message", () => rows++)
        await net.sleep(0.1)
        await cluster.call("export")
        await channel.close()
        await reading
      },
      effect: unused
    })
    expect([rows, net.logs]).toEqual([3_000, []])
  })
})
