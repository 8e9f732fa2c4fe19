/** Runs the discoveries of docs/guides/write-a-discovery.md, in each of the ways that it shows. */
import { afterAll, assert, describe, it } from "@effect/vitest"
import { Discovery, Peer } from "@gc/core"
import { node } from "@gc/harness/Child"
import { freePort } from "@gc/harness/ports"
import { folder, start } from "@gc/harness/start"
import { Effect, Layer, Stream } from "effect"
import { FetchHttpClient, type HttpClient } from "effect/http"
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { serveHttp } from "@gc/harness/http"
import { meetWithLayers, sharedCookie, startProject } from "./support/project.ts"
import { codeOf, root } from "@gc/harness/markdown"

/** A folder next to src, where imports find the packages. */
const place = fileURLToPath(new URL("../.plugins", import.meta.url))
afterAll(() => rmSync(place, { recursive: true, force: true }))

/** The guide's example that contains all of these strings. */
const example = (language: string, ...parts: ReadonlyArray<string>): string => {
  const code = codeOf("docs/guides/write-a-discovery.md", language).find((one) =>
    parts.every((part) => one.includes(part))
  )
  assert(code !== undefined, `no example contains ${parts.join(" and ")}`)
  return code
}

describe("the guide's layer for a cloud API", () => {
  it.live("lists the cluster's IPv4 and IPv6 servers, and reports an HTTP error as a failure", () =>
    Effect.gen(function* () {
      const url = yield* serveHttp((request, response) => {
        if (request.url === "/servers?tag=shop") response.end('[{ "ip": "127.0.0.1" }, { "ip": "::1" }]')
        else response.writeHead(503).end("[]")
      })
      const module = join(place, "poll.ts")
      mkdirSync(place, { recursive: true })
      writeFileSync(module, example("ts", "Discovery.poll"))
      type Exports = { layer: (url: string) => Layer.Layer<Discovery.Discovery, never, HttpClient.HttpClient> }
      const { layer } = yield* Effect.promise(() => import(module) as Promise<Exports>)
      const source = yield* Effect.provide(Discovery.Discovery, Layer.provide(layer(url), FetchHttpClient.layer))
      const lookUp = (cluster: string) =>
        source.looks({ self: { cluster } } as Discovery.DiscoveryContext).pipe(
          Stream.map((lookup) => (lookup._tag === "Peers" ? lookup.peers.map(Peer.format).join(" ") : "failed")),
          Stream.take(1),
          Stream.runCollect
        )
      assert.deepStrictEqual(yield* lookUp("shop"), ["tcp://127.0.0.1:4370 tcp://[::1]:4370"])
      assert.deepStrictEqual(yield* lookUp("blog"), ["failed"])
    })
  )

  it.live.each(["tcp", "ws"])("connects two nodes over %s, and asks the API with the app's own client", (transport) =>
    Effect.gen(function* () {
      const tokens = new Set<string | undefined>()
      const url = yield* serveHttp((request, response) => {
        tokens.add(request.headers.authorization)
        response.end('[{ "ip": "127.0.0.1" }]')
      })
      const listed = yield* Effect.promise(freePort)
      const files = (port: number) => ({
        "cloud.ts": example("ts", "Discovery.poll").replace("4370", `${listed}`),
        "cluster.ts": `
          import { Cluster } from "@gc/core"
          import * as Transport from "@gc/transport-${transport}"
          import { Effect, Layer } from "effect"
          import { FetchHttpClient, HttpClient, HttpClientRequest } from "effect/http"
          import { layer } from "./cloud.ts"
          const client = Effect.map(HttpClient.HttpClient, HttpClient.mapRequest(HttpClientRequest.bearerToken("sesame")))
          const ClientLive = Layer.provide(Layer.effect(HttpClient.HttpClient, client), FetchHttpClient.layer)
          export const ClusterLive = Layer.provide(Cluster.layer({ cluster: "shop" }), [
            Layer.provide(layer("${url}"), ClientLive),
            Transport.layer({ host: "127.0.0.1", port: ${port} })
          ])`,
        "main.ts": meetWithLayers
      })
      const apps = yield* Effect.forEach([listed, 0], (port) => startProject(files(port), sharedCookie))
      for (const app of apps) yield* app.matched(/^met$/m)
      assert.deepStrictEqual([...tokens], ["Bearer sesame"])
    })
  )
})

describe("the guide's discovery for a shared folder", () => {
  it.live("connects an Effect app, a plain Node app and gcluster", () =>
    Effect.gen(function* () {
      const files = {
        "folder.ts": example("ts", 'key: "folder"'),
        "gc.json": example("json", "./folder.ts").replace('"port": 0', '"host": "127.0.0.1", "port": 0'),
        "effect.ts": `${example("typescript", "./folder.ts", "ClusterLive").replace("port: 0", 'host: "127.0.0.1", port: 0')}
          import { Program } from "@gc/core"
          import { Effect } from "effect"
          const program = Cluster.Cluster.use((cluster) => cluster.awaitMembers(3)).pipe(
            Effect.andThen(Effect.log("all have met")),
            Effect.andThen(Effect.never)
          )
          Program.run(Effect.provide(program, ClusterLive))`,
        "plain.ts": `${example("typescript", "./folder.ts", "join(").replace("port: 0", 'host: "127.0.0.1", port: 0')}
          await cluster.awaitMembers(3)
          console.log("all have met")`
      }
      mkdirSync(place, { recursive: true })
      for (const [name, code] of Object.entries(files)) writeFileSync(join(place, name), code)
      const home = yield* folder
      writeFileSync(join(home, ".gc.cookie"), `hex:${"5a".repeat(32)}`, { mode: 0o600 })

      const options = { cwd: place, env: { HOME: home } }
      const gcluster = join(root, "packages/cli/src/bin.ts")
      // No node has created the folder yet, which must not fail the lookup.
      yield* (yield* start(node(gcluster, "doctor"), options)).said("nothing failed")
      // Neither must an empty file, which a power failure can leave behind.
      mkdirSync(join(place, "nodes/cluster-shop"), { recursive: true })
      writeFileSync(join(place, "nodes/cluster-shop/empty.json"), "")
      yield* start(node(gcluster, "start"), options)
      const apps = yield* Effect.forEach(["effect.ts", "plain.ts"], (file) => start(node(file), options))
      for (const app of apps) yield* app.said("all have met")
    })
  )
})

describe("the guide's discovery that watches", () => {
  it.live("lets an app of @gc/node exit once it has closed its server after SIGTERM", () =>
    Effect.gen(function* () {
      const watched = Promise.withResolvers<void>()
      const url = yield* serveHttp((request, response) => {
        if (request.url?.includes("since=")) watched.resolve()
        else response.end('{ "version": 1, "ips": [] }')
      })
      const main = `
        import { join } from "@gc/node"
        import { createServer } from "node:http"
        import { plugin } from "./fleet.ts"
        const transport = { tcp: { host: "127.0.0.1", port: 0 } }
        const discovery = { fleet: { url: "${url}", timeout: "1 hour" } }
        await join({ cluster: "shop", transport, discovery }, { plugins: [plugin] })
        const server = createServer().listen(0, "127.0.0.1", () => console.log("ready"))
        process.once("SIGTERM", () => server.close())
        process.on("exit", () => console.log("exited"))`
      const app = yield* startProject({ "fleet.ts": example("ts", "Discovery.make"), "main.ts": main }, sharedCookie)
      yield* app.said("ready")
      yield* Effect.promise(() => watched.promise)
      app.child.signal("SIGTERM")
      yield* app.said("exited")
    })
  )
})
