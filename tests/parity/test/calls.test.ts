import { Cluster } from "@gc/core"
import type { CallError, CallOptions } from "@gc/node"
import { make as bridge } from "@gc/node/effect"
import { livePage } from "@gc/node/page"
import * as ClusterRpc from "@gc/rpc"
import * as Procedures from "@gc/rpc/Procedures"
import * as Ui from "@gc/ui"
import { Effect, Layer, Metric, Schema } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { AsyncLocalStorage } from "node:async_hooks"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { describe, expect, it, onTestFinished } from "vitest"
import { type Net, simulate } from "./support/simulated.ts"
import { type Api, apis, type Code, differs, logged, same } from "./support/situations.ts"
import { start } from "./support/sockets.ts"

const group = RpcGroup.make(
  Rpc.make("price", { success: Schema.String }),
  Rpc.make("stock", { success: Schema.String }).annotate(ClusterRpc.Repeatable, true)
)

/** The Effect API has two ways to serve and call a group. */
const formats = ["a group", "procedures"] as const

type Format = (typeof formats)[number]

type Handler = () => string | Promise<string>

const handlersOf = (handle: Handler) => {
  const handler = () =>
    Effect.suspend(() => {
      const result = handle()
      return typeof result === "string" ? Effect.succeed(result) : Effect.promise(() => result)
    })
  return group.toLayer({ price: handler, stock: handler })
}

const serverOf = (handle: Handler, name = "price") =>
  Layer.provide(ClusterRpc.layerServer(name, group), handlersOf(handle))

const serve = (handle: Handler, format: Format = "a group"): Code<unknown> => ({
  node: (cluster) => cluster.serve("price", handle),
  effect: Layer.build(
    format === "a group" ? serverOf(handle) : Layer.provide(Procedures.layerServer(group), handlersOf(handle))
  )
})

const hang = (): Promise<never> => new Promise(() => {})

const clients = ClusterRpc.makeClients("price", group)

/** Calls each of `options` in turn. A call that fails gives its reason, and whether it is worth repeating. */
const call = (
  options: ReadonlyArray<Pick<CallOptions, "key" | "repeatable"> & { timeout?: number }> = [{}],
  format: Format = "a group"
): Code<ReadonlyArray<unknown>> => ({
  node: async (cluster) => {
    const results: Array<unknown> = []
    const onError = ({ code, retryable }: CallError) => (code === "timeout" ? code : { reason: code, retryable })
    for (const each of options) results.push(await cluster.call("price", null, each).catch(onError))
    return results
  },
  effect: Effect.flatMap(format === "a group" ? clients : Procedures.makeClients(group), (prices) =>
    Effect.forEach(options, ({ key, repeatable, timeout = Infinity }) => {
      const client = key === undefined ? prices.any : prices.for(key)
      return (repeatable === true ? client.stock() : client.price()).pipe(
        Effect.catch((error) => {
          const { reason, retryable } = ClusterRpc.failureOf(error) ?? {}
          return Effect.succeed({ reason, retryable })
        }),
        Effect.timeoutOrElse({ duration: timeout, orElse: () => Effect.succeed("timeout") })
      )
    })
  )
})

/** The metrics of the node `web`, by name and event. */
const metrics: Code<Record<string, unknown>> = {
  node: (cluster) =>
    Object.fromEntries(cluster.metrics("json").map(({ labels, name, value }) => [labels["event"] ?? name, value])),
  effect: Effect.map(Metric.snapshot, (all) =>
    Object.fromEntries(
      all
        .filter(({ attributes }) => attributes?.["node"] === "node@web")
        .map(({ attributes, id, state }) => [
          attributes?.["event"] ?? id,
          "value" in state ? state.value : "count" in state && state.count
        ])
    )
  )
}

/** Starts a caller, and a server for each handler. */
const withServers = async <Host extends string>(
  api: Api,
  handlers: Record<Host, Handler>,
  format?: Format
): Promise<Net<Host | "web">> => {
  const hosts = Object.keys(handlers) as Array<Host>
  const net = await simulate<Host | "web">(api, [...hosts, "web"])
  for (const host of hosts) await net.on(host, serve(handlers[host], format))
  await net.advance(1)
  return net
}

describe.each(formats)("a call, which the Effect app makes to %s,", (format) => {
  same(
    "avoids a server that hangs",
    expect.toSatisfy((timeouts: number) => timeouts > 0 && timeouts <= 8),
    async (api) => {
      const net = await withServers(api, { a: () => "a", b: () => "b", c: hang }, format)
      const results = await net.on(
        "web",
        call(
          Array.from({ length: 90 }, () => ({ timeout: 100 })),
          format
        )
      )
      return results.filter((result) => result === "timeout").length
    }
  )

  same(
    "can call its own node from a handler while that node stops",
    { answers: ["a", "a"], seconds: 1 },
    async (api) => {
      const net = await simulate(api, ["a", "web"])
      const orders = RpcGroup.make(Rpc.make("order", { payload: Schema.Boolean, success: Schema.String }))
      const isGroup = format === "a group"
      const handlers = orders.toLayer(
        Effect.map(isGroup ? clients : Procedures.makeClients(group), ({ any, to }) => ({
          order: (byName: boolean) => Effect.delay(Effect.orDie((byName ? to("node@a") : any).price()), "2 seconds")
        }))
      )
      const servers = isGroup
        ? Layer.merge(ClusterRpc.layerServer("price", group), ClusterRpc.layerServer("order", orders))
        : Layer.merge(Procedures.layerServer(group), Procedures.layerServer(orders))
      await net.on<unknown>("a", {
        node: (cluster) => [
          cluster.serve("price", () => "a"),
          cluster.serve("order", async (byName) => {
            await net.sleep(2)
            return cluster.call("price", null, byName === true ? { node: "node@a" } : {})
          })
        ],
        effect: Layer.build(Layer.provide(servers, [handlers, handlersOf(() => "a")]))
      })
      await net.advance(1)
      const order = (byName: boolean) =>
        net.start("web", {
          node: (cluster) => cluster.call("order", byName),
          effect: Effect.flatMap(
            isGroup ? ClusterRpc.makeClients("order", orders) : Procedures.makeClients(orders),
            ({ any }) => any.order(byName)
          )
        })
      const calls = [await order(false), await order(true)]
      await net.advance(1)
      const seconds = await net.stop("a")
      await net.advance(1)
      return { answers: calls.map(({ outcome }) => outcome), seconds }
    }
  )

  same("never runs its handler in the AsyncLocalStorage of a request", ["none", "none", "none"], async (api) => {
    const tenant = new AsyncLocalStorage<string>()
    const server = await tenant.run("the first request", () => start(api))
    await tenant.run("the first request", () => server.on(serve(() => tenant.getStore() ?? "none", format)))
    const calls = [server, server, await start(api, [server])].map((app, index) =>
      tenant.run(`request ${index}`, () => app.on(call([{}], format)))
    )
    return (await Promise.all(calls)).flat()
  })
})

describe("a call", () => {
  differs(
    "its default timeout",
    {
      node: ["timeout"],
      effect: "pending",
      because: "Effect.timeout is the idiom, and a default would break long calls"
    },
    async (api) => {
      const net = await withServers(api, { a: hang })
      const calling = await net.start("web", call())
      await net.advance(60)
      return calling.outcome
    }
  )

  differs(
    "the metric of its timeout",
    { node: 1, effect: 0, because: "gc can't tell Effect.timeout from any other interruption" },
    async (api) => {
      const net = await withServers(api, { a: hang })
      await net.on("web", call([{ timeout: 100 }]))
      await net.advance(5)
      return (await net.on("web", metrics))["calls_timeout"]
    }
  )

  differs(
    "the report of a handler that throws",
    {
      node: { caller: expect.stringContaining("a mistake"), events: ["Error: a mistake"], logs: [] },
      effect: { caller: expect.stringContaining("a mistake"), events: [], logs: logged(/a mistake/) },
      because: "throwing is how JavaScript returns an expected error, whereas in Effect it is a defect"
    },
    async (api) => {
      const net = await withServers(api, { a: () => Promise.reject(new Error("a mistake")) })
      const events: Array<string> = []
      await net.on<unknown>("a", {
        node: (cluster) => cluster.on("handlerError", (error) => events.push(String(error))),
        effect: Effect.void
      })
      const calling = net.on<unknown>("web", {
        node: (cluster) => cluster.call("price"),
        effect: Effect.flatMap(clients, (prices) => prices.any.price())
      })
      return { caller: await calling.catch(String), events, logs: net.logs }
    }
  )

  same("goes to the same server for the same key", "bbaabbacacab".split(""), async (api) => {
    const net = await withServers(api, { a: () => "a", b: () => "b", c: () => "c" })
    return net.on("web", call(Array.from({ length: 12 }, (_, index) => ({ key: `room:${index}` }))))
  })

  same(
    "is only repeated after a crash if it is repeatable",
    [[{ reason: "down", retryable: false }], ["a"]],
    async (api) => {
      const net = await withServers(api, { a: () => "a", b: hang })
      const key = "room:0"
      const calls = [await net.start("web", call([{ key }])), await net.start("web", call([{ key, repeatable: true }]))]
      await net.advance(1)
      await net.kill("b")
      await net.advance(15)
      return calls.map(({ outcome }) => outcome)
    }
  )

  same("fails with a retryable error if no member serves it", [{ reason: "notServed", retryable: true }], async (api) =>
    (await simulate(api, ["web"])).on("web", call())
  )

  same("is answered by a server that is stopping", ["a"], async (api) => {
    const net: Net<"a" | "web"> = await withServers(api, { a: () => net.sleep(2).then(() => "a") })
    const calling = await net.start("web", call())
    await net.advance(0.5)
    await net.stop("a")
    await net.advance(1)
    return calling.outcome
  })
})

describe("three busy servers on one node", () => {
  const names = ["one", "two", "three"] as const
  const [one, two, three] = [serverOf(hang, "one"), serverOf(hang, "two"), serverOf(hang, "three")]
  const secondsToStop = async (api: Api, servers: typeof one): Promise<number> => {
    const net = await simulate(api, ["a", "web"])
    await net.on<unknown>("a", {
      node: (cluster) => names.map((name) => cluster.serve(name, hang)),
      effect: Layer.build(servers)
    })
    for (const name of names) {
      await net.start("web", {
        node: (cluster) => cluster.call(name),
        effect: Effect.flatMap(ClusterRpc.makeClients(name, group), ({ any }) => any.price())
      })
    }
    await net.advance(1)
    return net.stop("a")
  }

  same("stop together", 3, (api) => secondsToStop(api, Layer.mergeAll(one, two, three)))

  differs(
    "the time to stop if their layers are chained",
    { node: 3, effect: 9, because: "Effect closes a layer before those that it depends on" },
    (api) => secondsToStop(api, one.pipe(Layer.provide(two), Layer.provide(three)))
  )
})

describe("a call to the other API", () => {
  const other = (api: Api): Api => (api === "node" ? "effect" : "node")

  same("works with procedures", ["answered"], async (api) => {
    const server = await start(other(api))
    await server.on(serve(() => "answered", "procedures"))
    return (await start(api, [server])).on(call([{}], "procedures"))
  })

  same(
    "names the member and the fix if the formats don't match",
    expect.stringMatching(/node@a.*Procedures/),
    async (api) => {
      // Only this network can run both APIs, through the bridge of @gc/node/effect.
      const net = await simulate("effect", ["a", "web"])
      const inEither = (chosen: Api, { effect, node }: Code<unknown>): Code<unknown> => ({
        node,
        effect:
          chosen === "effect" ? effect : Effect.flatMap(bridge, (cluster) => Effect.promise(async () => node(cluster)))
      })
      await net.on(
        "a",
        inEither(
          other(api),
          serve(() => "answered")
        )
      )
      await net.advance(1)
      const calling = inEither(api, {
        node: (cluster) => cluster.call("price"),
        effect: Effect.flatMap(clients, ({ any }) => any.price())
      })
      return net.on("web", calling).catch(String)
    }
  )
})

describe("monitoring", () => {
  it("has the same metrics with both APIs", async () => {
    const metricsOf = async (api: Api): Promise<Record<string, unknown>> => {
      const net = await simulate(api, ["a", "web"])
      await net.on("web", call())
      await net.advance(5)
      return net.on("web", metrics)
    }
    const [node, effect] = [await metricsOf("node"), await metricsOf("effect")]
    expect(Object.keys(effect).toSorted()).toEqual(Object.keys(node).toSorted())
    expect([node, effect]).toMatchObject(apis.map(() => ({ gc_links: 1, calls_notServed: 1 })))
  })

  same("has the live page, which needs its token", [200, 401, 200], async (api) => {
    const app = await start(api)
    const { handler, token } = await app.on({
      node: (cluster) => livePage(cluster),
      effect: Cluster.Cluster.use(Ui.fromCluster)
    })
    const server = createServer(handler).listen(0, "127.0.0.1")
    onTestFinished(() => server.close().closeAllConnections())
    await once(server, "listening")
    const status = async (path: string, headers = {}): Promise<number> =>
      (await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${path}`, { headers })).status
    return [
      await status(""),
      await status("presences"),
      await status("presences", { authorization: `Bearer ${token}` })
    ]
  })
})
