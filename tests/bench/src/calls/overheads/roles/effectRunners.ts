/** Entities on Effect's own runners, with their default sockets and binary serialization. */
import * as NodeClusterSocket from "@effect/platform-node/NodeClusterSocket"
import { freePort } from "@gc/harness/ports"
import * as RunnerAddress from "effect/cluster/RunnerAddress"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Option from "effect/Option"
import { serveEntityTurns, shardingConfig } from "./entityTurns.ts"

const build = (runnerAddress: Option.Option<RunnerAddress.RunnerAddress>) =>
  Layer.build(
    Layer.fresh(
      NodeClusterSocket.layer({
        clientOnly: Option.isNone(runnerAddress),
        shardingConfig: { ...shardingConfig, runnerAddress }
      })
    )
  )

serveEntityTurns(
  Effect.flatMap(
    Effect.promise(() => freePort()),
    (port) => Effect.all([build(Option.some(RunnerAddress.make("127.0.0.1", port))), build(Option.none())])
  )
)
