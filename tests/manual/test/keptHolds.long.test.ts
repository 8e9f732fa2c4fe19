/** Sends SIGTERM to a real process of each API while it has a hold with `keepOnShutdown`, and calls that key meanwhile. */
import { assert, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { saveProject } from "./support/project.ts"
import { makeCluster } from "@gc/examples/test/support/recipes.ts"

const opening = `
  import { join } from "@gc/node"
  const cluster = await join({ cluster: "shop", transport: { tcp: { host: "127.0.0.1", port: 0 } }, discovery: { epmd: {} } })
  const runs = await cluster.registry("runs")`

/** The server's node leaves without any time for work, so only the wait of `closeOnShutdown` can keep the key. */
const files = {
  "server.mjs": `${opening.replace('cluster: "shop"', 'cluster: "shop", drainTimeout: 200')}
    import { createServer } from "node:http"
    cluster.closeOnShutdown(createServer().listen(0, "127.0.0.1"), { drainDelay: 0, closeTimeout: "1 minute" })
    const held = runs.hold("run", (input) => (input === "stop" && held.close(), input), { keepOnShutdown: true })`,
  "server.ts": `
    import { Cluster, Program } from "@gc/core"
    import * as Epmd from "@gc/discovery-epmd"
    import * as Registry from "@gc/registry"
    import * as Tcp from "@gc/transport-tcp"
    import { Effect, Layer, Scope } from "effect"
    const program = Effect.gen(function* () {
      const runs = yield* Registry.make("runs")
      const handler = (input) => Effect.as(input === "stop" ? held.close : Effect.void, input)
      const held = yield* Scope.provide(runs.hold("run", handler, { keepOnShutdown: true }), yield* Scope.make())
      yield* Effect.never
    })
    const ClusterLive = Cluster.layer({ cluster: "shop", drainTimeout: "1 minute" }).pipe(
      Layer.provide([Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
    )
    Program.run(Effect.provide(Effect.scoped(program), ClusterLive))`,
  "caller.mjs": `${opening}
    import { once } from "node:events"
    import { setTimeout as sleep } from "node:timers/promises"
    const told = once(process, "SIGHUP")
    console.log(await runs.call("run", "running", { timeout: "2 minutes" }))
    await told
    await sleep(1_000)
    console.log(await runs.call("run", "stop", { wait: false }))`
}

it.live.each(["server.mjs", "server.ts"])("a kept hold of %s answers during the shutdown, which ends with it", (file) =>
  Effect.gen(function* () {
    const [{ start }, project] = [yield* makeCluster, yield* saveProject(files)]
    const server = yield* start(pathToFileURL(join(project, file)).href)
    const caller = yield* start(pathToFileURL(join(project, "caller.mjs")).href)
    yield* caller.said("running")
    server.child.signal("SIGTERM")
    caller.child.signal("SIGHUP")
    yield* caller.matched(/^stop$/m)
    const { stderr, stdout } = yield* server.ended
    assert.notMatch(stdout + stderr, /stopped waiting/)
  })
)
