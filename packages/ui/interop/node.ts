import * as Cluster from "@gc/core/Cluster"
import * as Leader from "@gc/core/Leader"
import * as Presence from "@gc/core/Presence"
import * as Program from "@gc/core/Program"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Schema from "effect/Schema"
import type { NodeOptions } from "./processes.ts"

/** Runs the node that the argument describes, until the process is asked to end. */
const {
  advertise,
  cookie,
  job,
  name,
  peers,
  port,
  presences = {},
  schedule,
  version
} = JSON.parse(process.argv[2] ?? "") as NodeOptions

const ClusterLive = Cluster.layer({
  cluster: "orders",
  node: `${name}@127.0.0.1`,
  cookie,
  appVersion: version,
  metadata: { role: name.replace(/-\d+$/, "") }
}).pipe(
  Layer.provide([
    Static.layer(peers.map((peer) => `tcp://127.0.0.1:${peer}`)),
    Tcp.layer({ host: "127.0.0.1", port, ...(advertise !== undefined && { advertise }) })
  ])
)

const program = Effect.gen(function* () {
  for (const [each, keys] of Object.entries(presences)) {
    const presence = yield* Presence.make(each, Schema.String)
    for (const key of keys) yield* presence.publish(key, "personal data")
  }
  if (schedule !== undefined) {
    // The run of this year never ends.
    const options = {
      cron: "@yearly",
      catchUp: "400 days",
      settle: 0,
      lastRun: Effect.succeed(Date.now() - 366 * 86_400_000)
    } as const
    yield* Effect.forkScoped(Leader.schedule(schedule, options, () => Effect.never))
  }
  return yield* job === undefined ? Effect.never : Leader.run(job, Effect.never, { settle: 0 })
})

Program.run(Effect.provide(Effect.scoped(program), ClusterLive))
