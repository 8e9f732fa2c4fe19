/** Several discoveries or transports in the layers of one node. */
import { Cluster, Discovery, Transport } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer } from "effect"
import { describe, expect, it } from "vitest"
import { cookie } from "./support/sockets.ts"

const node = Cluster.layer({ cluster: "parity", cookie })
const tcp = () => Tcp.layer({ host: "127.0.0.1", port: 0 })
const seeds = () => Static.layer([])
const run = (layer) => Effect.runPromise(Effect.scoped(Layer.build(layer)))

describe("a node", () => {
  it.each([
    ["two discoveries", [seeds(), seeds(), tcp()], "Discovery"],
    ["two transports", [seeds(), tcp(), tcp()], "Transport"],
    ["a merged discovery and another", [seeds(), Discovery.layerMerge(seeds(), seeds()), tcp()], "Discovery"],
    ["a merged transport and another", [seeds(), Transport.layerMerge(tcp()), tcp()], "Transport"],
    [
      "a discovery of its app and another",
      [seeds(), Discovery.layerEffect(Effect.succeed(Discovery.empty)), tcp()],
      "Discovery"
    ]
  ])("fails to start with %s side by side", async (_, layers, module) => {
    await expect(run(Layer.provide(node, layers))).rejects.toThrow(`combine them with ${module}.layerMerge`)
    await expect(run(Layer.provide(node, Layer.mergeAll(...layers)))).rejects.toThrow(`${module}.layerMerge`)
  })

  const shared = seeds()
  it.each([
    ["merged layers", Layer.provide(node, [Discovery.layerMerge(seeds(), seeds()), tcp()])],
    ["one layer that is listed twice", Layer.provide(node, [shared, shared, tcp()])],
    [
      "nearer layers that replace outer ones",
      node.pipe(Layer.provide([seeds(), tcp()]), Layer.provide([seeds(), tcp()]))
    ],
    [
      "a nearer layer that was first built elsewhere",
      node.pipe(
        Layer.provide([shared, tcp()]),
        Layer.provide(seeds()),
        Layer.provide(Layer.provide(Layer.empty, shared))
      )
    ]
  ])("starts with %s", async (_, layer) => {
    await expect(run(layer)).resolves.toBeDefined()
  })
})
