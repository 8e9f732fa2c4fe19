// The app of the README. The first argument is "node", "effect", "released" for the Effect API of the last release, or "old"
// for this commit with the capabilities of gc 0.6.0. The others are seeds.
import { releasedFolder } from "@gc/harness/lastRelease"
import { registerHooks } from "node:module"
import { pathToFileURL } from "node:url"

const [api, ...seeds] = process.argv.slice(2)
const tcp = { host: "127.0.0.1", port: 0 }

// Stands for a framework that ends the process without asking gc.
process.on("SIGUSR2", () => process.exit(143))

if (api === "node") {
  const { join } = await import("@gc/node")
  const { self } = await join({ cluster: "parity", transport: { tcp }, discovery: { static: { nodes: seeds } } })
  console.log(`listening at ${self.addresses[0]}`)
} else {
  if (api === "released") {
    const parentURL = pathToFileURL(`${releasedFolder}/index.js`).href
    registerHooks({
      resolve: (specifier, context, next) =>
        next(specifier, specifier.startsWith("@gc/") ? { ...context, parentURL } : context)
    })
  }
  if (api === "old") {
    registerHooks({
      load: (url, context, next) => {
        const loaded = next(url, context)
        if (!url.endsWith("/wire/identity.ts")) return loaded
        return { ...loaded, source: String(loaded.source).replace(/(?<=baseline = )\w+/, "0x1_fbfen") }
      }
    })
  }
  const { Address, Cluster, Program } = await import("@gc/core")
  const [Static, Tcp] = [await import("@gc/discovery-static"), await import("@gc/transport-tcp")]
  const [Effect, Layer] = [await import("effect/Effect"), await import("effect/Layer")]
  const ClusterLive = Layer.provide(Cluster.layer({ cluster: "parity" }), [Static.layer(seeds), Tcp.layer(tcp)])
  const report = Cluster.Cluster.useSync(({ self }) => console.log(`listening at ${Address.format(self.addresses[0])}`))
  Program.run(Effect.provide(Effect.andThen(report, Effect.never), ClusterLive))
}
