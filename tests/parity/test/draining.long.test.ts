import { Cluster, Readiness } from "@gc/core"
import { Child, node } from "@gc/harness/Child"
import { survivors } from "@gc/harness/survivors"
import { Effect, Fiber, Layer } from "effect"
import { once } from "node:events"
import { describe, expect, it, onTestFinished, vi } from "vitest"
import { type Code, same } from "./support/situations.ts"
import { cookie, start } from "./support/sockets.ts"

describe.each(["node", "effect", "wrapped"])("an app with its own shutdown (%s)", (api) => {
  it.each(["SIGINT", "SIGTERM"] as const)(
    "begins to drain on %s, but not on a SIGHUP that it handles",
    async (signal) => {
      const child = new Child(node(new URL("programs/draining.mjs", import.meta.url), api), {
        env: { GC_COOKIE: cookie }
      })
      onTestFinished(async () => void (await child.kill()))
      await child.said("started")
      child.signal("SIGHUP")
      await child.said("reloaded")
      expect(child.stdout).not.toContain("draining")
      child.signal(signal)
      await child.said("draining, and not ready")
    }
  )
})

/** Returns a function that waits for the drain as a stream would. It returns the function with which the client disconnects. */
const listening: Code<(onDraining: () => void) => () => unknown> = {
  node: (cluster) => (onDraining) => {
    const closed = new AbortController()
    once(cluster.draining, "abort", { signal: closed.signal }).then(onDraining, () => {})
    return () => closed.abort()
  },
  effect: Effect.gen(function* () {
    const server = Layer.effectContext(Effect.context<Readiness.Readiness>())
    const run = Effect.runForkWith(yield* Layer.build(Readiness.around(server, { drainDelay: 0 })))
    return (onDraining) => {
      const fiber = run(Effect.map(Readiness.draining, onDraining))
      return () => Effect.runPromise(Fiber.interrupt(fiber))
    }
  })
}

same(
  "thousands of streams learn that the node leaves, and those that have ended are forgotten",
  { kept: 0, toldEarly: 0, told: 2_000, warnings: [] },
  async (api) => {
    const warnings: Array<Error> = []
    const onWarning = (warning: Error) => void warnings.push(warning)
    process.on("warning", onWarning)
    onTestFinished(() => void process.off("warning", onWarning))
    const app = await start(api)
    const listen = await app.on(listening)
    let told = 0
    for (let count = 0; count < 2_000; count++) listen(() => told++)
    const visit = async () => {
      const onDraining = () => told++
      await listen(onDraining)()
      return new WeakRef(onDraining)
    }
    const kept = await survivors(await Promise.all(Array.from({ length: 2_000 }, visit)))
    const toldEarly = told
    await app.on({ node: (cluster) => cluster.leave(), effect: Cluster.Cluster.use(({ leave }) => leave) })
    await vi.waitUntil(() => told > 0)
    return { kept, toldEarly, told, warnings }
  }
)
