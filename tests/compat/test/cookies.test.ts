import { assert, describe, it } from "@effect/vitest"
import { Cluster, Peer } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { folder } from "@gc/harness/start"
import * as Tcp from "@gc/transport-tcp"
import { Context, Effect, Layer, Logger } from "effect"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"

const start = (name: string, options: Partial<Cluster.Options>) =>
  Cluster.layer({ cluster: "shop", node: `${name}@127.0.0.1`, peerExchange: false, ...options }).pipe(
    Layer.provide([Static.layer([]), Tcp.layer({ host: "127.0.0.1", port: 0 }), Logger.layer([])]),
    Layer.build,
    Effect.map(Context.get(Cluster.Cluster))
  )

const at = ({ self }: Cluster.Service) => Peer.fromAddress(self.addresses[0]!)

describe("a stored cookie file with a list", () => {
  it.live("lets a node dial with its first cookie, and accept both", () =>
    Effect.gen(function* () {
      // Git doesn't keep the permissions that a cookie file needs.
      const cookieFile = join(yield* folder, "cookie")
      writeFileSync(cookieFile, readFileSync(new URL("../data/cookies.json", import.meta.url)), { mode: 0o600 })
      const node = yield* start("a", { cookieFile })
      const first = [{ label: "k1", cookie: `hex:${"2b".repeat(32)}` }]
      yield* node.connect(at(yield* start("b", { cookie: first })))
      for (const [name, cookie] of Object.entries({ c: first, d: 'zwölf "große" Vögel im Baum' })) {
        const dialer = yield* start(name, { cookie })
        assert.strictEqual((yield* dialer.connect(at(node))).name, node.self.name)
      }
    })
  )
})
