/** A node of each API, which find and reach each other with the discovery and the transport from the guides. */
import { Discovery } from "@gc/core"
import { Effect, Layer } from "effect"
import assert from "node:assert/strict"
import * as Folder from "./plugins/folder.ts"
import * as Lab from "./plugins/lab.ts"
import { reportSuccess } from "./support/checks.ts"
import { joinAs, runQuietly, startAs } from "./support/nodes.ts"

declare module "@gc/node" {
  interface DiscoverySettings {
    folder?: { path: string }
  }
  interface TransportSettings {
    lab?: { host: string }
  }
}

const [folder, lab] = [{ path: "nodes" }, { host: "127.0.0.1" }]

const a = await joinAs("a", { discovery: { folder }, transport: { lab } }, { plugins: [Folder.plugin, Lab.plugin] })

await runQuietly(
  Effect.gen(function* () {
    const b = yield* startAs("b", Layer.merge(Discovery.layerRegistry(Folder.plugin, folder), Lab.layer(lab)))
    yield* b.awaitMembers(2)
    yield* Effect.promise(() => a.awaitMembers(2))
    assert.match(a.members[1]?.addresses[0] ?? "", /^labs:\/\/127\.0\.0\.1:/)
  })
)
await a.leave()
reportSuccess()
