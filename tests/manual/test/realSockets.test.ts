import { it } from "@effect/vitest"
import { Cluster, Peer } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import { Context, Effect, Layer, Redacted } from "effect"

const cookie = Redacted.make(`hex:${"5a".repeat(32)}`)
const start = (peers: Array<Peer.Peer>) =>
  Cluster.layer({ cluster: "test", cookie }).pipe(
    Layer.provide([Static.layer(peers), Tcp.layer({ host: "127.0.0.1", port: 0 })]),
    Layer.build,
    Effect.map(Context.get(Cluster.Cluster))
  )

it.live("two nodes meet", () =>
  Effect.gen(function* () {
    const a = yield* start([])
    yield* start(a.self.addresses.map(Peer.fromAddress))
    yield* a.awaitMembers(2)
  })
)
