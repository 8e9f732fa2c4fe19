import { Channel, Cluster, Leader, Topics } from "@gc/core"
import { Context, Effect, Layer, Schema } from "effect"
import { AsyncLocalStorage } from "node:async_hooks"
import { describe } from "vitest"
import { type Code, same } from "./support/situations.ts"
import { membersAfterDiscovery, start } from "./support/sockets.ts"

class Audit extends Channel.Service<Audit>()("Audit", { name: "audit", schema: Schema.String }) {}
class Feed extends Topics.Service<Feed>()("Feed", { name: "feed", schema: Schema.String }) {}

/** The code that makes gc call `report`, for each kind of background work. */
const kinds: Record<string, (report: () => void) => Code<unknown>> = {
  "the handler of a channel": (report) => ({
    node: (cluster) => cluster.channel("audit").on("message", report).send(cluster.self.name, ""),
    effect: Effect.gen(function* () {
      const services = yield* Layer.build(
        Layer.provideMerge(
          Audit.layerHandler(() => Effect.sync(report)),
          Audit.layer
        )
      )
      yield* Context.get(services, Audit).send((yield* Cluster.Cluster).self.name, "")
    })
  }),
  "the handler of a topic": (report) => ({
    node: async (cluster) => {
      const subscription = await cluster.topics("feed").subscribe("lobby")
      subscription.on("message", report)
      cluster.topics("feed").publish("lobby", "")
    },
    effect: Effect.gen(function* () {
      const services = yield* Layer.build(
        Layer.provideMerge(
          Feed.layerHandler("lobby", () => Effect.sync(report)),
          Feed.layer
        )
      )
      yield* Context.get(services, Feed).publish("lobby", "")
    })
  }),
  "the job of a leader": (report) => ({
    node: (cluster) => void cluster.leader("mail", { settle: 0 }).run(report),
    effect: Layer.build(Leader.layer("mail", Effect.sync(report), { settle: 0 }))
  })
}

describe("in an app that has started inside a request", () => {
  for (const [kind, codeOf] of Object.entries(kinds)) {
    same(`${kind} runs outside its AsyncLocalStorage`, "none", (api) => {
      const tenant = new AsyncLocalStorage<string>()
      return new Promise((resolve, reject) => {
        const code = codeOf(() => resolve(tenant.getStore() ?? "none"))
        tenant.run("the first request", async () => (await start(api)).on(code)).catch(reject)
      })
    })
  }

  same("admit runs outside its AsyncLocalStorage", new Set(["none"]), async (api) => {
    const [tenant, seen] = [new AsyncLocalStorage<string>(), new Set<string>()]
    const admit = (): boolean => seen.add(tenant.getStore() ?? "none").size > 0
    const seed = await tenant.run("the first request", () => start(api, [], { admit }))
    await (await start(api, [seed])).on(membersAfterDiscovery)
    return seen
  })
})
