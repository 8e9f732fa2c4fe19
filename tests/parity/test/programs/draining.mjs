// An app that says when it begins to drain. The argument is "node", "effect", or "wrapped" for `make` from `@gc/node/effect`.
// It never gets any further with its shutdown, so the signal has to come before anything closes.
const api = process.argv[2]
const tcp = { host: "127.0.0.1", port: 0 }
const report = (isReady) => console.log(`draining, and ${isReady ? "ready" : "not ready"}`)
const watch = (cluster) => cluster.draining.addEventListener("abort", () => report(cluster.isReady))

process.on("SIGHUP", () => setImmediate(() => console.log("reloaded")))

if (api === "node") {
  const { join } = await import("@gc/node")
  const cluster = await join({ cluster: "parity", transport: { tcp }, discovery: { static: { nodes: [] } } })
  watch(cluster)
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => setInterval(() => {}, 1_000))
  console.log("started")
} else {
  const { Cluster, Program, Readiness } = await import("@gc/core")
  const [Static, Tcp] = [await import("@gc/discovery-static"), await import("@gc/transport-tcp")]
  const [Effect, Layer] = [await import("effect/Effect"), await import("effect/Layer")]
  const watching =
    api === "effect"
      ? Effect.forkScoped(Effect.map(Effect.andThen(Readiness.draining, Readiness.isReady), report))
      : Effect.map((await import("@gc/node/effect")).make, watch)
  const AppLive = Readiness.around(Layer.effectDiscard(watching)).pipe(
    Layer.provide(Cluster.layer({ cluster: "parity" })),
    Layer.provide([Static.layer([]), Tcp.layer(tcp)])
  )
  const main = Effect.ensuring(Effect.andThen(Effect.log("started"), Effect.never), Effect.never)
  Program.run(Effect.provide(main, AppLive))
}
