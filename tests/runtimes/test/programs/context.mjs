// Joins inside a request, and prints the user that two handlers see. The argument says how the app loads gc: at its start ("node" or
// "effect"), or inside the request ("import" or "require").
import { AsyncLocalStorage } from "node:async_hooks"
import { createRequire } from "node:module"

const way = process.argv[2]
const user = new AsyncLocalStorage()
const seen = []
const handler = () => {
  seen.push(user.getStore() ?? "nobody")
  user.enterWith("an earlier handler")
}

const withPromises = async ({ join }) => {
  const cluster = await join(undefined, { environment: false })
  cluster.serve("user", handler)
  await cluster.call("user")
  await cluster.call("user")
  await cluster.leave()
}

const withEffect = ([Cluster, Discovery, Leader, Tcp, Effect, Layer]) => {
  const job = (name) =>
    Layer.build(Leader.layer(name, Effect.sync(handler), { settle: 0 })).pipe(
      Effect.andThen(Effect.repeat(Effect.sleep(5), { until: () => seen.length === Number(name) }))
    )
  const transport = Tcp.layer({ host: "127.0.0.1", port: 0 })
  const discovery = Layer.succeed(Discovery.Discovery, Discovery.empty)
  const cluster = Layer.provide(Cluster.layer({ cluster: "context", security: "plain" }), [transport, discovery])
  return Effect.runPromise(Effect.andThen(job("1"), job("2")).pipe(Effect.scoped, Effect.provide(cluster)))
}

if (way === "effect") {
  const modules = [
    "@gc/core/Cluster",
    "@gc/core/Discovery",
    "@gc/core/Leader",
    "@gc/transport-tcp",
    "effect/Effect",
    "effect/Layer"
  ]
  await user.run("alice", withEffect, await Promise.all(modules.map((name) => import(name))))
} else {
  if (way === "node") await import("@gc/node")
  const load = way === "require" ? createRequire(import.meta.url) : (name) => import(name)
  await user.run("alice", async () => withPromises(await load("@gc/node")))
}
process.stdout.write(`the handlers see ${seen.join(" and ")}.\n`)
